import { createLazyCache } from '../../../i18n';

/** In the built site, `src/build/thumbnails-plugin.ts` replaces these imports with pictures that are already drawn. */
export const PART_THUMBNAILS = createLazyCache(async (language, key = '') =>
  (await import('./load-thumbnail')).loadThumbnail(language, key),
);

export const PART_CLOSE_UPS = createLazyCache(async (language, key = '') =>
  (await import('./load-thumbnail')).loadCloseUp(language, key),
);

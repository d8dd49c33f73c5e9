import type { siteSearchTexts } from './en/site/search';
import { lazyTextBundle } from './text-bundle-loader';

export const SEARCH_TEXTS = lazyTextBundle(
  import.meta.glob<typeof siteSearchTexts>('./*/site/search.ts', { import: 'siteSearchTexts' }),
);

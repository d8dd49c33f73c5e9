import { renderToStaticMarkup } from 'react-dom/server';
import type { Language } from '../i18n';
import type { FigureImage } from '../site/article/figure-props';
import { loadFigure } from '../site/article/load-figure';

/**
 * Caches rendered figures. This module doesn't import the article, so the cache survives edits to it in development.
 */
const stills = new Map<string, string>();

/** The HTML that a figure shows until the reader uses it. */
export async function renderStill(images: readonly FigureImage[], language: Language): Promise<string> {
  const key = JSON.stringify([images, language]);
  const still = stills.get(key) ?? renderToStaticMarkup(await loadFigure(images, language));
  stills.set(key, still);
  return still;
}

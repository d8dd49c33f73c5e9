const FONTS = ['1em "Source Sans 3"', '1em "Source Serif 4"'];

/** Fonts that come later than this after the text, in milliseconds, would break the lines anew that somebody reads. */
const SOON = 1000;

// The build draws the page without a browser, and so without fonts.
const fonts = () => ('fonts' in document ? FONTS : []);

/**
 * Loads the fonts, the last of all that a page needs. Its text is laid out anew once they are here, and not before. On
 * a slow connection they wait for the next page.
 *
 * @param since when the text appeared
 */
export function showFonts(since = performance.now()): void {
  Promise.allSettled(fonts().map((font) => document.fonts.load(font))).then(() => {
    if (performance.now() - since < SOON) document.documentElement.dataset.fonts = '';
  });
}

/** Shows them on another page, whose text is laid out anyway. */
export function showLoadedFonts(): void {
  if (fonts().every((font) => document.fonts.check(font))) document.documentElement.dataset.fonts = '';
}

/** `figure.js` renders `<raftarium-figure>` elements and fenced blocks as figures, including any added later. */
import '../../ui/preact-tabindex';
import { BLOCK_CSS, showFencedBlocks } from './fenced-blocks';
import { defineFigureElement } from './figure-element';

function showBlocks(): void {
  // React re-renders the page if it finds our elements during hydration. Docusaurus signals when that's done.
  if (document.documentElement.dataset.hasHydrated !== 'false') showFencedBlocks(document);
}

if (typeof customElements !== 'undefined' && customElements.get('raftarium-figure') === undefined) {
  const script = document.currentScript as HTMLScriptElement | null;
  const beside = new URL('.', script?.src || document.baseURI).href;
  defineFigureElement({
    base: script?.dataset.base ?? (import.meta.env.RAFTARIUM_SITE || undefined),
    likelyBase: beside,
  });
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(BLOCK_CSS);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  showBlocks();
  // If the script is in the page's `<head>`, the observer sees each code block before it's first painted.
  new MutationObserver(showBlocks).observe(document, {
    childList: true,
    characterData: true,
    subtree: true,
    attributeFilter: ['class', 'data-language', 'data-has-hydrated'],
  });
}

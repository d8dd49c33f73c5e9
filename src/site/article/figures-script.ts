/** `book.js`, which brings a figure to life. `page-script.ts` loads it on first use. */
import { hydrateRoot } from 'react-dom/client';
import { loadFigure } from './load-figure';

declare global {
  interface Window {
    hydrateFigure(figure: HTMLElement): Promise<void>;
  }
}

window.hydrateFigure = async (figure) => {
  const { source = '', caption = '' } = figure.dataset;
  hydrateRoot(figure, await loadFigure(source, caption, document.documentElement.lang));
};

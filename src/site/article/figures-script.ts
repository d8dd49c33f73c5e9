/** The entry point of `book.js`, which hydrates figures. `page-script.ts` loads it after the text has painted. */
import '../../ui/preact-tabindex';
import { hydrateRoot } from 'react-dom/client';
import { loadFigure } from './load-figure';

declare global {
  interface Window {
    hydrateFigure(figure: HTMLElement): Promise<void>;
  }
}

window.hydrateFigure = async (figure) => {
  hydrateRoot(figure, await loadFigure(JSON.parse(figure.dataset.images ?? ''), document.documentElement.lang));
};

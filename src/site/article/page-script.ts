/** The article's inline script. It applies the theme, tracks the current section, and loads figures on demand. */
import { loadSettings } from '../../store/settings-storage';
import { followReader } from './contents';
import { deferLayout } from './deferred-layout';
import { unfoldNotesWhenNeeded } from './notes';

const { theme } = loadSettings();
if (theme !== 'auto') document.documentElement.dataset.theme = theme === 'light' ? 'light' : 'dark';
document.documentElement.classList.add('has-script');

deferLayout();
unfoldNotesWhenNeeded();
document.addEventListener('DOMContentLoaded', followReader);

let engine: Promise<unknown> | undefined;

function loadEngine(): Promise<unknown> {
  engine ??= new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement('script'), { src: 'book.js', onload, onerror }));
  });
  return engine;
}

const hydrations = new Map<HTMLElement, Promise<void>>();

/** Hydrates a figure, and never rejects. A failure only shows if the reader is waiting, and the next use retries. */
function hydrate(figure: HTMLElement): Promise<void> {
  const start = async () => {
    try {
      await loadEngine();
      await window.hydrateFigure(figure);
      figure.dataset.state = 'ready';
    } catch {
      engine = undefined;
      hydrations.delete(figure);
      if (figure.dataset.state === 'loading') figure.dataset.state = 'failed';
    }
  };
  const hydration = hydrations.get(figure) ?? start();
  hydrations.set(figure, hydration);
  return hydration;
}

/** If the reader uses a figure before it's hydrated, this repeats the event once it is. */
async function activate({ type, target }: Event): Promise<void> {
  const used = (target as Element).closest(CONTROLS[type]);
  const figure = used?.closest('figure');
  if (!used || !figure || ['loading', 'ready'].includes(figure.dataset.state ?? '')) return;
  figure.dataset.state = 'loading';
  await hydrate(figure);
  if (hydrations.has(figure)) used.dispatchEvent(new Event(type, { bubbles: true }));
}

const CONTROLS: Readonly<Record<string, string>> = {
  click: 'button, .article__cluster [data-server]',
  input: 'input',
  change: 'select',
};
for (const type of Object.keys(CONTROLS)) document.addEventListener(type, activate);

document.addEventListener('click', ({ target }) => {
  const figure = (target as Element).closest('.article__stage')?.closest('figure');
  figure?.querySelector<HTMLElement>('[data-play]')?.click();
});

// Hydrate figures as they come into view, which also starts the live cluster. With Save-Data, wait for an interaction.
window.addEventListener('load', () => {
  if ((navigator as { connection?: { saveData?: boolean } }).connection?.saveData) return;
  const observer = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) if (isIntersecting) void hydrate(target as HTMLElement);
  });
  for (const figure of document.querySelectorAll('figure')) observer.observe(figure);
});

// Someone who arrives here directly should be able to read the article offline, too.
if (import.meta.env.PROD)
  window.addEventListener('load', () => {
    const { serviceWorker } = navigator;
    if (serviceWorker?.controller) serviceWorker.controller.postMessage('here');
    else serviceWorker?.register('./book-sw.js', { scope: './book' }).catch(() => null);
  });

/** The article's inline script. It applies the theme, tracks the current section, and loads figures on demand. */
import { browserAnimationFrames } from '../../steps/animation-clock';
import { browserStorage } from '../../store/browser-storage';
import { loadSettings } from '../../store/settings-storage';

const { theme } = loadSettings({ storage: browserStorage('localStorage') });
if (theme !== 'auto') document.documentElement.dataset.theme = theme === 'light' ? 'light' : 'dark';
document.documentElement.classList.add('has-script');

// The first frame lays out only the introduction, so that a slow phone doesn't wait for the whole article.
if (location.hash === '') {
  const showAll = () => document.documentElement.classList.remove('is-opening');
  document.documentElement.classList.add('is-opening');
  browserAnimationFrames().requestFrame(() => setTimeout(showAll));
  // The browser needs the full height before it can restore a scroll position.
  document.addEventListener('DOMContentLoaded', showAll);
}

let engine: Promise<unknown> | undefined;

function loadEngine(): Promise<unknown> {
  engine ??= new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement('script'), { src: 'book.js', onload, onerror }));
  });
  return engine;
}

const hydrations = new Map<HTMLElement, Promise<void>>();

/** Never rejects. A failure shows only if the reader is waiting for the figure, and the next use tries again. */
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

document.addEventListener('DOMContentLoaded', () => {
  const otherLanguages = document.querySelectorAll<HTMLAnchorElement>('a[hreflang]');
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { target, isIntersecting } of entries) {
        document.querySelector(`nav a[href="#${target.id}"]`)?.setAttribute('aria-current', String(isIntersecting));
        if (isIntersecting) for (const link of otherLanguages) link.hash = target.id;
      }
    },
    { rootMargin: '-30% 0px -70%' },
  );
  for (const section of document.querySelectorAll('section')) observer.observe(section);
});

// Someone who arrives here directly should be able to read the article offline, too.
if (import.meta.env.PROD)
  window.addEventListener('load', () => {
    const { serviceWorker } = navigator;
    if (serviceWorker?.controller) serviceWorker.controller.postMessage('here');
    else serviceWorker?.register('./book-sw.js', { scope: './book' }).catch(() => null);
  });

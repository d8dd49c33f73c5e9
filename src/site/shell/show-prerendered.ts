/**
 * An inline script at the top of `index.html`. It shows the HTML that the build prerendered for this URL, language, and
 * window size, until React has rendered the page itself.
 */
import { negotiateLanguage, preferredLanguages } from '../../i18n/language';
import { type HtmlRootAttributes, prerenderedFileOf, showPrerendered } from '../../store/loading/prerendered';
import { parseRoute } from '../../store/route';
import { loadSettings } from '../../store/settings-storage';
import { bufferEarlyDrops } from '../../tools/files/buffer-early-drops';
import { layoutClassNames, pageLayoutFor } from '../../views/layout/window-layout';

/** Inserted by the build: the URL hashes that it has prerendered, such as `#play`. */
declare const PRERENDERED: readonly string[];

const formAt = (width: number) => (pageLayoutFor(width, window.innerHeight).form === 'narrow' ? 'narrow' : 'wide');

const parsed = new Promise((done) => document.addEventListener('readystatechange', done));

bufferEarlyDrops();
// Ignore errors, because the page still opens without the prerendered HTML.
start().catch(() => undefined);

async function start(): Promise<void> {
  const { theme, scale, drawers, language: choice } = loadSettings();
  const language = negotiateLanguage(choice, preferredLanguages());
  const route = parseRoute(window.location.hash);
  if (theme === 'projector' || scale !== 1) return;
  const isHome = route?.page === 'home' && route.run === null;
  const hasDrawers = drawers.length > 0 && route?.page === 'play';
  const own = isHome || hasDrawers ? undefined : await fetchHtml(language);
  const html = own ?? (await homeHtml(language));
  if (html !== undefined) show(html, { language, theme }, own === undefined && !isHome);
}

async function homeHtml(language: string): Promise<string | undefined> {
  await parsed;
  return document.querySelector(`script[lang="${language}"][data-form="${formAt(window.innerWidth)}"]`)?.innerHTML;
}

/** Fetches the prerendered HTML for a page other than the home page. Those are only prerendered for phones. */
async function fetchHtml(language: string): Promise<string | undefined> {
  const address = window.location.hash;
  // This early, a phone may not have fitted its window to its screen yet.
  const isNarrow = formAt(Math.min(window.innerWidth, screen.width)) === 'narrow';
  if (!PRERENDERED.includes(address) || !isNarrow || window.origin === 'null') return undefined;
  // With a service worker, the real page loads from its cache sooner.
  if (navigator.serviceWorker?.controller != null) return undefined;
  const response = await fetch(prerenderedFileOf(address, language));
  const [html] = await Promise.all([response.text(), parsed]);
  return response.ok && formAt(window.innerWidth) === 'narrow' ? html : undefined;
}

/** @param isFrame whether to show only the header. Pages that aren't prerendered borrow the home page's header. */
function show(html: string, look: HtmlRootAttributes, isFrame: boolean): void {
  const template = document.createElement('template');
  template.innerHTML = html;
  if (isFrame) template.content.querySelector('main')?.remove();
  const layout = pageLayoutFor(window.innerWidth, window.innerHeight);
  // The HTML was prerendered at a fixed size, so add the layout classes for this window's actual size.
  for (const page of template.content.querySelectorAll('[data-page]')) {
    page.className = `${page.className} ${layoutClassNames(layout).replaceAll('page', page.getAttribute('data-page') ?? '')}`;
  }
  showPrerendered(document.getElementById('root') as HTMLElement, template.content, look);
}

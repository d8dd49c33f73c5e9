/**
 * Runs at the top of the HTML, so that files travel while the rest is read. Asks for all files that the page needs, which
 * would otherwise name one another in turns, and shows how the page will look. The build has drawn that, in each
 * language, for narrow and wide windows. React replaces it with the page itself.
 */
import { negotiateLanguage, preferredLanguages } from '../i18n/language';
import { showFonts } from '../ui/show-fonts';
import { nextTask } from '../ui/turns';
import { routeOf } from './route';
import { OTHERS } from './shared/address-book';
import { askFor } from './shared/ask-for';
import { fileOfDrawing, type RootLook, showDrawn } from './shared/drawn';
import { keepDrops } from './shared/early-drop';
import { classOf, layoutFor } from './shared/window-layout';
import { browserStorage } from './store/environment';
import { loadSettings } from './store/settings';

/** Inserted by the build: the files of each page, and of fields in the sandbox's address, by language. */
declare const FILES: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;

/** Inserted, too: what addresses that are drawn begin with. */
declare const DRAWN: readonly string[];

const FONTS = ['1em var(--font-ui)', '600 1em var(--font-ui)', '1em var(--font-voice)'];

const formAt = (width: number) => (layoutFor(width, window.innerHeight).form === 'narrow' ? 'narrow' : 'wide');

const parsed = new Promise((done) => document.addEventListener('readystatechange', done));

keepDrops();
// The task that begins the document is long already.
void nextTask().then(start);

async function start(): Promise<void> {
  const { theme, scale, allTools, language: choice } = loadSettings({ storage: browserStorage('localStorage') });
  const language = negotiateLanguage(choice, preferredLanguages());
  // On later visits, the service worker has all files. In a sandbox without an origin, asking for it throws.
  const isKnown = window.origin !== 'null' && navigator.serviceWorker?.controller != null;
  if (isKnown) document.documentElement.dataset.fonts = '';
  const route = routeOf(window.location.hash);
  const files = filesOf(route?.page ?? 'home', FILES[language]);
  const isUsual = theme !== 'projector' && scale === 1 && !(allTools && route?.page === 'play');

  if (isUsual && route?.page === 'home' && route.run === null) {
    // Its drawing is at the end of the HTML, which other files would hold up.
    await parsed.then(nextTask);
    askFor(files);
    const drawn = document.querySelector(`script[lang="${language}"][data-form="${formAt(window.innerWidth)}"]`);
    if (drawn !== null) show(fragmentOf(drawn.innerHTML), { language, theme });
    return;
  }

  // The drawing of another page is a file. It is asked for first.
  const [address, kind] = /^#(\w+)(?:=[\w/-]+)?$/.exec(window.location.hash) ?? ['', ''];
  // This early, a phone may not have fitted its window to its screen yet.
  const isNarrow = formAt(Math.min(window.innerWidth, screen.width)) === 'narrow';
  const isDrawn = DRAWN.includes(kind) && isUsual && isNarrow && !isKnown && window.origin !== 'null';
  const drawing = isDrawn ? fetch(fileOfDrawing(address, language)) : null;
  const sheets = askFor(files).filter(({ rel }) => rel === 'preload');
  drawing?.then((answer) => showWhenHere(answer, sheets, { language, theme })).catch(() => undefined);
  await parsed;
  if (isDrawn) for (const font of FONTS) setTimeout(() => warmUp(font));
}

function filesOf(page: string, all: (typeof FILES)[string]): readonly string[] {
  const { hash } = window.location;
  const fields = [...new URLSearchParams(hash.slice(1)).keys(), OTHERS.test(hash) ? 'protocol' : ''];
  const wanted = page === 'play' ? [page, ...fields] : [page];
  return [...new Set(Object.keys(all).flatMap((name) => (wanted.includes(name) ? all[name] : [])))];
}

function fragmentOf(html: string): DocumentFragment {
  const template = document.createElement('template');
  template.innerHTML = html;
  return template.content;
}

function show(drawn: DocumentFragment, look: RootLook): void {
  const root = document.getElementById('root') as HTMLElement;
  const layout = layoutFor(window.innerWidth, window.innerHeight);
  // The drawing is for one size of each form.
  for (const page of drawn.querySelectorAll('[data-page]')) {
    page.className = `${page.className} ${classOf(layout).replaceAll('page', page.getAttribute('data-page') ?? '')}`;
  }
  const since = performance.now();
  showDrawn(root, drawn, look, () => showFonts(since));
  // Styles now, the layout in the next frame: together they are a long task.
  getComputedStyle(root).getPropertyValue('opacity');
}

async function showWhenHere(answer: Response, asked: readonly HTMLLinkElement[], look: RootLook): Promise<void> {
  const [html] = await Promise.all([answer.text(), parsed]);
  if (!answer.ok || formAt(window.innerWidth) !== 'narrow') return;
  const drawn = fragmentOf(html);
  // New links: one that changes its kind and then its place may ask for its file again.
  const sheets = asked.map((link) => link.cloneNode() as HTMLLinkElement);
  // What only this drawing needs.
  const own = [...drawn.querySelectorAll('link')];
  const styled = [...sheets, ...own.filter(({ rel }) => rel === 'stylesheet')].map((link) => {
    link.rel = 'stylesheet';
    return new Promise((done) => {
      link.onload = done;
    });
  });
  // After the styles within the HTML, which they override.
  document.head.append(...sheets, ...own);
  await Promise.all(styled);
  show(drawn, look);
}

/** The first text in each font is slow to lay out. That can be done while the drawing is on its way. */
function warmUp(font: string): void {
  const probe = document.createElement('p');
  probe.style.cssText = `position: absolute; font: ${font}`;
  probe.textContent = 'Raft S1';
  document.body.append(probe);
  probe.getBoundingClientRect();
  probe.remove();
}

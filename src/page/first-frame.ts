/**
 * Runs within the HTML, before anything is loaded. Asks for all files that the page needs, which would otherwise name
 * one another in turns, and shows how the page will look. The build has drawn that, in each language, for narrow and
 * wide windows. React replaces it with the page itself.
 */
import { negotiateLanguage, preferredLanguages } from '../i18n/language';
import { showFonts } from '../ui/show-fonts';
import { routeOf } from './route';
import { askFor } from './shared/ask-for';
import { showDrawn } from './shared/drawn';
import { keepDrops } from './shared/early-drop';
import { classOf, layoutFor } from './shared/window-layout';
import { browserStorage } from './store/environment';
import { loadSettings } from './store/settings';

/** Inserted by the build: the files of each page, by language. */
declare const FILES: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;

/** Inserted, too: what addresses that are drawn begin with. */
declare const DRAWN: readonly string[];

const { theme, scale, allTools, language: choice } = loadSettings({ storage: browserStorage('localStorage') });
const language = negotiateLanguage(choice, preferredLanguages());
const layout = layoutFor(window.innerWidth, window.innerHeight);

const FONTS = ['1em var(--font-ui)', '600 1em var(--font-ui)', '1em var(--font-voice)'];

const root = document.getElementById('root') as HTMLElement;

keepDrops();

function show(drawn: DocumentFragment): void {
  // The drawing is for one size of each form.
  for (const page of drawn.querySelectorAll('[data-page]')) {
    page.className = `${page.className} ${classOf(layout).replaceAll('page', page.getAttribute('data-page') ?? '')}`;
  }
  const since = performance.now();
  showDrawn(root, drawn, { language, theme }, () => showFonts(since));
}

/** On later visits, the service worker has all files. In a sandbox without an origin, asking for it throws. */
const isKnown = window.origin !== 'null' && navigator.serviceWorker?.controller != null;
if (isKnown) document.documentElement.dataset.fonts = '';

const route = routeOf(window.location.hash);
const form = layout.form === 'narrow' ? 'narrow' : 'wide';
const isUsual = theme !== 'projector' && scale === 1 && !(allTools && route?.page === 'play');

/** The drawing of another page than the first is a file. It is asked for first. */
const [address, kind] = /^#(\w+)(?:=[\w-]+)?$/.exec(window.location.hash) ?? ['', ''];
const isDrawn = DRAWN.includes(kind) && isUsual && form === 'narrow' && !isKnown && window.origin !== 'null';
const drawing = isDrawn ? fetch(`first/${address.slice(1).replace('=', '-')}.${language}.html`) : null;

const sheets = askFor(FILES[language][route?.page ?? 'home'] ?? [], 'preload').filter(({ rel }) => rel === 'preload');

async function showWhenHere(answer: Response): Promise<void> {
  if (!answer.ok) return;
  const drawn = document.createElement('template');
  drawn.innerHTML = await answer.text();
  // What only this drawing needs.
  const own = [...drawn.content.querySelectorAll('link')];
  const styled = [...sheets, ...own.filter(({ rel }) => rel === 'stylesheet')].map((link) => {
    link.rel = 'stylesheet';
    return new Promise((done) => {
      link.onload = done;
    });
  });
  document.head.append(...own);
  await Promise.all(styled);
  show(drawn.content);
  // Styles now, the layout in the next frame: together they are a long task.
  getComputedStyle(root).getPropertyValue('opacity');
}

/** The first text in each font is slow to lay out. That can be done while the drawing is on its way. */
function warmUp(font: string): void {
  const probe = document.createElement('p');
  probe.style.cssText = `position: absolute; font: ${font}`;
  probe.textContent = 'Raft S1';
  root.after(probe);
  probe.getBoundingClientRect();
  probe.remove();
}

if (isUsual && route?.page === 'home' && route.run === null) {
  const drawn = document.querySelector<HTMLTemplateElement>(`template[lang="${language}"][data-form="${form}"]`);
  if (drawn !== null) show(drawn.content);
}
if (isDrawn) for (const font of FONTS) setTimeout(() => warmUp(font));
drawing?.then(showWhenHere).catch(() => undefined);

/** A classic script that runs first in `embed.html`. It loads the embed and shows a prerendered placeholder. */
import './old-browser-warning';
import { negotiateLanguage } from '../../../i18n/language';
import { type PrerenderedEmbeds, showPrerendered } from '../../../store/loading/prerendered';
import { cspMetaTag, embedCsp } from './content-security-policy';
import { loadEmbedChunk, requireEmbedChunk } from './module-loader';

/** Inserted by the build: the prerendered markup of new clusters. */
declare const PRERENDERED: PrerenderedEmbeds | null;

/** The parameters that are compatible with a prerendered placeholder. Any other could change the first render. */
const PRERENDER_SAFE_PARAMETERS =
  'scenario servers seed lang theme allow autoplay hotkeys load motion origin speed'.split(' ');

/**
 * The placeholder only fits frames that are narrower than this width and at least this tall. Others use a different
 * layout.
 */
const FRAME = { width: 520, height: 480 };

/** The prerendered markup for these options; undefined if there is none. */
function prerenderedFor(options: URLSearchParams, language: string): string | undefined {
  const isUsual = window.innerWidth < FRAME.width && window.innerHeight >= FRAME.height;
  if (PRERENDERED === null || !isUsual || [...options.keys()].some((name) => !PRERENDER_SAFE_PARAMETERS.includes(name)))
    return undefined;
  const scenario = options.get('scenario');
  const servers = scenario === null ? Number(options.get('servers') ?? 5) : PRERENDERED.scenarios[scenario];
  return options.get('theme') === 'projector' ? undefined : PRERENDERED.html[language][servers];
}

function show(html: string, language: string, theme: string | null): void {
  const drawn = document.createElement('template');
  drawn.innerHTML = html;
  for (const element of drawn.content.querySelectorAll<HTMLElement>('[data-style]')) {
    element.style.cssText = element.dataset.style ?? '';
  }
  // The root element is parsed after this script, so wait for it.
  new MutationObserver((_, observer) => {
    const root = document.getElementById('root');
    if (root === null) return;
    observer.disconnect();
    showPrerendered(root, drawn.content, { language, theme });
  }).observe(document, { childList: true, subtree: true });
}

const { origin, protocol, search, hash } = window.location;
const options = new URLSearchParams(`${search.slice(1)}&${hash.slice(1)}`);
const language = negotiateLanguage('auto', [options.get('lang') ?? '', ...navigator.languages]);

// On file://, and in Safari's sandboxed frames, the source 'self' of a Content-Security-Policy matches nothing. So this
// writes a policy that names the site, and comments out the one that follows in the HTML.
if (protocol === 'file:') document.write(`${cspMetaTag(embedCsp(protocol))}<!--`);
else if (window.origin === 'null' && origin !== 'null') document.write(`${cspMetaTag(embedCsp(origin))}<!--`);
else {
  const html = prerenderedFor(options, language);
  if (html !== undefined) show(html, language, options.get('theme'));
}

/** The module that starts the embed. The development server loads it by itself. */
const entry = document.querySelector('link[as=script]')?.getAttribute('href');
if (typeof entry === 'string') {
  const parsed = new Promise((done) => document.addEventListener('DOMContentLoaded', done));
  Promise.all([loadEmbedChunk(entry), parsed]).then(() => requireEmbedChunk(entry));
}

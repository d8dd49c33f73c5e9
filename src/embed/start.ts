/** Runs first in `embed.html`, as a classic script: loads the embed, and shows how it will look. */
import { USUAL_PROTOCOL } from '../engine/protocols/usual';
import '../page/old-browser';
import { folderOf, negotiateLanguage } from '../i18n/language';
import { type DrawnEmbeds, showDrawn } from '../page/shared/drawn';
import { type EarlyFiles, load, type RunsIn, run } from './modules';
import { embedPolicy, metaOf } from './policy';

/** Inserted by the build, by the folder of a language. */
declare const FILES: EarlyFiles;

declare const RUNS: RunsIn;

/** Inserted, too: how new clusters look. */
declare const DRAWN: DrawnEmbeds | null;

/** Whoever sets something else may see another picture at first. */
const SAME = 'scenario servers seed lang theme allow autoplay hotkeys load motion origin speed'.split(' ');

/** Wider frames have the caption beside the cluster; lower ones fold the views. */
const FRAME = { width: 520, height: 480 };

/** How the embed will look; undefined if the build has not drawn that. */
function drawingFor(options: URLSearchParams, language: string): string | undefined {
  const isUsual = window.innerWidth < FRAME.width && window.innerHeight >= FRAME.height;
  if (DRAWN === null || !isUsual || [...options.keys()].some((name) => !SAME.includes(name))) return undefined;
  const scenario = options.get('scenario');
  const servers = scenario === null ? Number(options.get('servers') ?? 5) : DRAWN.scenarios[scenario];
  return options.get('theme') === 'projector' ? undefined : DRAWN.html[language][servers];
}

function show(html: string, language: string, theme: string | null): void {
  const drawn = document.createElement('template');
  drawn.innerHTML = html;
  for (const element of drawn.content.querySelectorAll<HTMLElement>('[data-style]')) {
    element.style.cssText = element.dataset.style ?? '';
  }
  // The page itself comes after this script.
  new MutationObserver((_, observer) => {
    const root = document.getElementById('root');
    if (root === null) return;
    observer.disconnect();
    showDrawn(root, drawn.content, { language, theme }, () => loadFor((name) => name === 'soon'));
  }).observe(document, { childList: true, subtree: true });
}

const { origin, protocol, search, hash } = window.location;
const options = new URLSearchParams(`${search.slice(1)}&${hash.slice(1)}`);
const language = negotiateLanguage('auto', [options.get('lang') ?? '', ...navigator.languages]);

// In a folder, and for Safari in a sandbox, 'self' is nobody. There a policy that names the site replaces the next one.
if (protocol === 'file:') document.write(`${metaOf(embedPolicy(protocol))}<!--`);
else if (window.origin === 'null' && origin !== 'null') document.write(`${metaOf(embedPolicy(origin))}<!--`);
else {
  const html = drawingFor(options, language);
  if (html !== undefined) show(html, language, options.get('theme'));
}

/** All files at once, also those that others need. What fails is asked for again by what needs it. */
function loadFor(isWanted: (name: string) => boolean): void {
  const files = FILES[folderOf(language)];
  for (const name of Object.keys(files).filter(isWanted)) {
    for (const file of files[name]) load(file).catch(() => undefined);
  }
}

/** Some scenarios of Raft. If there is one with this id, it is among them. */
function embedRuns(id: string): Promise<object> {
  const [, file] = RUNS.findLast(([first]) => first <= id) ?? RUNS[0];
  return load(file).then(() => run(file));
}
Object.assign(window, { embedRuns });

/** The module that starts the embed. The development server loads it by itself. */
const entry = document.querySelector('link[as=script]')?.getAttribute('href');
if (typeof entry === 'string') {
  const parsed = new Promise((done) => document.addEventListener('DOMContentLoaded', done));
  Promise.all([load(entry), parsed]).then(() => run(entry));
  const isUsual = [null, USUAL_PROTOCOL].includes(options.get('protocol'));
  const others = [...options.keys()].filter((name) => name !== 'protocol');
  const wanted = ['first', isUsual ? 'usual' : 'protocol', ...others];
  loadFor((name) => wanted.includes(name));
  const scenario = options.get('scenario');
  if (isUsual && scenario !== null) embedRuns(scenario).catch(() => undefined);
}

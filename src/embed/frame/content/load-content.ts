/** Loads the run and the starting time that an embed's options specify. */

import { loadScenario } from '../../../content/load-scenario';
import { DEFAULT_PROTOCOL } from '../../../engine/protocols/default-protocol';
import { loadProtocol, protocolIdOf } from '../../../engine/protocols/kit-registry';
import { qualifiedScenarioName } from '../../../engine/protocols/scenario-name';
import { type EmbedOptions, timeOfBound } from '../../../engine/share/embed-options';
import { type Language, negotiateLanguage } from '../../../i18n';
import type { Story } from '../../../steps/step';
import {
  type AppStore,
  browserEnvironment,
  createAppStoreWithEnvironment,
  importLinkCodec,
  SERVER_COUNT_RANGE,
  type StoreEnvironment,
} from '../../../store';
import type { EmbedVisibility } from '../playback/visibility';
import type { EmbedContent, EmbedContentOptions } from './embed-content-types';
import { stepsInRange } from './step-range';

export const shownLanguage = (): Language =>
  negotiateLanguage('auto', [globalThis.document?.documentElement.lang ?? 'en']);

/** Loads what the options name. Rejects if a download fails. Options that name nothing valid set `fault` instead. */
export async function fetchEmbedContent(what: EmbedContentOptions, language = shownLanguage()): Promise<EmbedContent> {
  const content = await withBookmarkSteps(trimmed(await find(what, language)));
  await loadProtocol(protocolIdOf(content.run ?? content));
  return content;
}

/**
 * Adds steps to content from the `run` option, using the run's bookmarks or the steps of its scenario text. A scenario
 * may open as a puzzle or a story instead.
 */
async function withBookmarkSteps(content: EmbedContent): Promise<EmbedContent> {
  const { what, run, from, until } = content;
  if (what.run === null || run === null || (run.bookmarks ?? run.text) === undefined) return content;
  const [{ stepsOfBookmarks, createBookmarkPlayer }, { tellBookmarks }] = await Promise.all([
    import('../playback/bookmark-player'),
    import('../playback/tell-bookmarks'),
    import('../views/EmbedBookmarkCaption'),
  ]);
  const lessons = run.bookmarks ? null : await import('../../../activities/chapter/typed-lesson');
  const puzzle = what.story === null ? lessons?.puzzleTextOf(run) : undefined;
  if (puzzle !== undefined)
    return (await import('./load-challenge')).withPuzzle(content, { puzzle: 'own', run: what.run }, puzzle);
  const story = lessons?.storyOfRun(run) ?? null;
  if (story !== null && (what.story === 'own' || needsReader(story))) {
    const [{ withStory }, { encodeRun }] = await Promise.all([import('./load-story'), importLinkCodec()]);
    const scene = [...new Set(story.steps.map((step) => step.run))].find((one) => encodeRun(one) === what.run);
    const first = story.steps.findIndex((step) => step.run === scene && step.time >= content.time);
    return withStory(first < 0 ? { ...content, time: 0 } : content, story, '', Math.max(0, first));
  }
  const told = story?.steps.some(({ id }) => id !== '0') ? story.steps : [];
  const all = [...stepsOfBookmarks(run), ...told.map((step) => ({ ...step, run }))];
  if (all.length === 0) return content;
  const range = stepsInRange(all, what);
  if (range === null) return { ...content, fault: 'step' };
  const steps = range.filter(({ time }) => time >= from && time <= (until ?? time));
  if (steps.length === 0) return content;
  const named = steps.find(({ id }) => what.t.type === 'cue' && id === what.t.id);
  const bookmarks = { steps, createPlayer: createBookmarkPlayer, tell: tellBookmarks };
  const start = range[0] === all[0] ? from : steps[0].time;
  const end = typeof what.to === 'string' ? steps[steps.length - 1].time : until;
  const part = { ...content, bookmarks, from: start, until: end, time: Math.max(start, content.time) };
  return named === undefined ? part : { ...part, time: named.time, fault: null };
}

/**
 * Whether the run has to be shown as a story instead of as bookmarks. Bookmarks can't handle several scenes, translated
 * values, invitations to act, or a language that we have no texts for.
 */
const needsReader = ({ steps }: Story): boolean =>
  steps.some(
    ({ run, picture, invites, voice }) => run !== steps[0].run || picture?.words || invites || voice?.isForeign,
  );

/** Applies the times in `from` and `to`. Chapters and challenges ignore them. */
function trimmed(content: EmbedContent): EmbedContent {
  const { what, time, story, challenge, fault } = content;
  const [start, end] = [what.from, what.to].map(timeOfBound);
  if (story !== null || challenge !== null || (fault ?? 'step') !== 'step' || (start ?? end) === null) return content;
  const from = start ?? 0;
  const until = end ?? (content.until !== null && content.until > from ? content.until : null);
  const isNamed = what.t.type === 'time' && what.t.at > 0;
  const first = isNamed || start === null ? time : from;
  return { ...content, from, until, time: first >= from && first <= (until ?? first) ? first : from };
}

async function find(what: EmbedContentOptions, language: Language): Promise<EmbedContent> {
  const time = what.t.type === 'time' ? what.t.at : 0;
  const stepId = what.t.type === 'cue' ? what.t.id : null;
  // Content that cannot be opened falls back to a new cluster.
  const plain: EmbedContent = {
    what,
    protocol: what.protocol ?? DEFAULT_PROTOCOL,
    run: null,
    time,
    scenario: null,
    from: 0,
    until: null,
    story: null,
    bookmarks: null,
    challenge: null,
    fault: null,
  };
  if (what.run === null) await loadProtocol(plain.protocol);
  else {
    await (await import('../../../engine/protocols/load-detected-protocol')).loadDetectedProtocol(`#run=${what.run}`);
    const run = (await importLinkCodec()).decodeRun(what.run);
    if (!run.ok) return { ...plain, fault: 'run' };
    // An embed never runs code that comes with a run. That takes a click on the full page.
    if (run.value.config.code !== undefined) return { ...plain, fault: 'code' };
    return { ...plain, run: run.value, fault: stepId === null ? null : 'step' };
  }
  if (what.challenge !== null)
    return (await import('./load-challenge')).fetchEmbedChallenge(plain, what.challenge, what);
  if (what.story !== null) return (await import('./load-story')).fetchEmbedStory(plain, what.story, language);
  const fault = stepId !== null || [what.from, what.to].some((at) => typeof at === 'string') ? 'step' : null;
  const name = qualifiedScenarioName(what.protocol, what.scenario);
  // If only a protocol is given, it opens with its first scenario, unless `servers` or `seed` asks for a new cluster.
  const isNew = what.scenario === null && (what.servers !== null || what.seed !== null);
  if (name === '' || isNew) return { ...plain, fault };
  const found = await loadScenario(name);
  if (found === null) return { ...plain, fault: 'scenario' };
  const { id, run, start, until } = found;
  return { ...plain, run, time: time || start, scenario: id, until, fault };
}

/** Creates a store that runs only while the embed is visible, saves nothing, and never changes the URL. */
export function createEmbedStore(visibility: EmbedVisibility, options: EmbedOptions, content: EmbedContent): AppStore {
  const base = browserEnvironment();
  const environment: StoreEnvironment = {
    ...base,
    findScenario: (id) => (id === content.scenario && content.run !== null ? { run: content.run, climax: null } : null),
    isHidden: () => !visibility.isVisible(),
    onVisibility: visibility.onChange,
    // The first render needs neither of these, so they wait until the embed is visible.
    loadLinks: () => whenVisible(visibility).then(base.loadLinks),
    loadMonitor: (kit) => whenVisible(visibility).then(() => base.loadMonitor(kit)),
  };
  const store = createAppStoreWithEnvironment(environment, undefined, protocolIdOf(content.run ?? content));
  const { theme, lang: language, motion, scale, hotkeys } = options;
  store.setSettings({ theme, language, motion, scale, shortcuts: hotkeys === 'focus' });
  showEmbedContent(store, options, content);
  return store;
}

/**
 * Whether the options leave the run, the number of servers, and the seed unspecified. The embed then gets a new cluster
 * whose clients don't write automatically.
 */
export const isUnnamedCluster = (
  { servers, seed }: Pick<EmbedOptions, 'servers' | 'seed'>,
  { run, what }: EmbedContent,
): boolean => (run ?? what.servers ?? servers ?? what.seed ?? seed) === null;

/** Shows the content, paused at its starting time. */
export function showEmbedContent(
  store: AppStore,
  { servers, seed, speed, loop }: EmbedOptions,
  content: EmbedContent,
): void {
  if (content.run === null) {
    const { what, protocol } = content;
    store.newCluster(what.servers ?? servers ?? SERVER_COUNT_RANGE.usual, what.seed ?? seed, {
      protocol,
      isQuiet: isUnnamedCluster({ servers, seed }, content),
    });
    store.pause();
    store.dismissNotice();
    if (content.time > 0) store.seek(content.time);
  } else {
    store.openRun(content.run, content.time, content.scenario);
  }
  if (speed === 'auto') store.setAuto(true);
  else store.setRate(speed);
  if (loop !== null && content.challenge === null) store.setLoop(loop.from, loop.to);
}

/** Resolves shortly after the embed becomes visible, which leaves time for the first render. */
function whenVisible(visibility: EmbedVisibility): Promise<void> {
  return new Promise((done) => {
    const rest = () => setTimeout(done, 100);
    if (visibility.isVisible()) {
      rest();
      return;
    }
    const stop = visibility.onChange(() => {
      if (!visibility.isVisible()) return;
      stop();
      rest();
    });
  });
}

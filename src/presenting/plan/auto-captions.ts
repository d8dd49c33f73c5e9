import { findProtocolViolations } from '../../engine/protocols/find-violations';
import { protocolIdOf, protocolKitOf } from '../../engine/protocols/kit-registry';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { type AnyRun, type Microseconds, moveAt, PREVIEW_EVENTS, withBookmarks } from '../../engine/sim';
import { isNarratedInRounds } from '../../engine/trace/explain/protocol-rounds';
import { frameAt } from '../../engine/trace/frame-at';
import { transitionByNumber, transitionsBetween } from '../../engine/trace/trace-operations';
import type { KeyMoment, Trace } from '../../engine/trace/trace-types';
import { extendInSlices } from '../../engine/trace/within-budget';
import {
  DRAFT_TEXTS,
  EMBED_TEXTS,
  formatInstant,
  type Language,
  type LazyCache,
  loadTexts,
  NOTICE_TEXTS,
  withProtocolTextOverrides,
} from '../../i18n';
import { protocolTextAdapterOf } from '../../picture/texts/protocol-text-adapter';
import { traceOfStep } from '../../steps/step-stage';
import { nextTurn } from '../../store/next-turn';
import { violationSentence } from '../../store/texts/violation-text';
import { loadNarrator } from '../../views/explain/load-narrator';
import { distinctNamedInstants, type NamedInstant } from './lecture-plan';

const loadDrafts = (language: Language) =>
  Promise.all([import('../../steps/drafts/run-steps'), DRAFT_TEXTS.load(language)]);

/** Drafting simulates a run without a pause, so it covers only as much as the page can wait for. */
const draftedUntil = (trace: Trace, time: Microseconds): Microseconds =>
  Math.min(time, transitionByNumber(trace, PREVIEW_EVENTS / 4)?.at ?? time);

/**
 * The captions for some times in a run. Where the run has no captioned step, they're the sandbox's headline. Rejects
 * when loading fails.
 */
export async function loadAutoCaptions(
  run: AnyRun,
  times: readonly Microseconds[],
  language: Language,
): Promise<readonly string[]> {
  const trace = traceOfStep({ run });
  const captions: string[] = [];
  for (const time of times) {
    const isWithinBudget = (await extendInSlices(trace, time, nextTurn)) === null;
    captions.push(isWithinBudget ? await loadCaption(run, time, language) : '');
  }
  return captions;
}

async function loadCaption(run: AnyRun, time: Microseconds, language: Language): Promise<string> {
  const trace = traceOfStep({ run });
  const narrator = await loadNarrator(trace, language);
  const found = narrator.headline(trace, time);
  if (isNarratedInRounds(trace.kit)) return found === null ? '' : narrator.explain(trace, found).why;
  const frame = frameAt(trace, time);
  // An instructor who stepped to one event, such as a vote, means that event and not the whole step around it.
  const isStepping = found?.at === time && found.action === null && !frame.isByHand;
  const [{ captionAt }, texts] = await loadDrafts(language);
  await nextTurn();
  const draft = !isStepping && draftedUntil(trace, time) === time && captionAt(run, time, texts);
  if (draft) return draft;
  const [{ narrateSituation }, { loadNarration }] = await Promise.all([
    import('../../views/why/narrate-situation'),
    import('../../views/why/useNarration'),
  ]);
  return narrateSituation(trace, frame, { ...(await loadNarration(trace, language)), isOwn: false, isStepping }).says;
}

/**
 * The steps of a run without bookmarks: its start, its captioned steps, its violations, and any scenario highlights.
 * Key moments cover what the captioned steps don't.
 */
export async function loadGeneratedSteps(
  run: AnyRun,
  marks: readonly KeyMoment[],
  [from, to]: readonly [Microseconds, Microseconds],
  language: Language,
  { about = [], firsts = [] }: Partial<LectureScenarioHighlights> = {},
): Promise<readonly NamedInstant[]> {
  const [drafted, broken] = await Promise.all([loadDraftedSteps(run, to, language), loadBroken(run, to, language)]);
  const rest = marks.filter(({ at }) => at > drafted.until);
  const names = await loadMomentNames(run, rest, language);
  // A move gets one step, after its last action.
  const named = rest.map(({ at }, i) => ({
    at: Math.max(at, moveAt(run, at)?.to ?? 0),
    name: names[i] ?? formatInstant(at),
  }));
  return distinctNamedInstants(
    [...about, ...broken, ...firsts, ...drafted.steps, ...named].sort((a, b) => a.at - b.at),
    from,
  );
}

/** The run's captioned steps, and the time up to which they cover it. */
async function loadDraftedSteps(run: AnyRun, to: Microseconds, language: Language) {
  const none = { steps: [], until: -1 };
  const trace = traceOfStep({ run });
  if (isNarratedInRounds(trace.kit)) return none;
  const [[{ captionedStepsOf }, texts]] = await Promise.all([
    loadDrafts(language),
    extendInSlices(trace, to, nextTurn),
  ]);
  const until = draftedUntil(trace, Math.min(to, trace.horizon));
  // The last move by hand keeps its own slide, apart from what the cluster does once it runs again.
  const directed = endOfLastHold(trace, until) ?? until;
  const story = captionedStepsOf(run, directed, texts);
  if (story === null) return none;
  await nextTurn();
  // A figure opens at the first move, but a lecture also shows how the cluster got there.
  const before = story.opening > 0 ? captionedStepsOf(run, story.opening, texts) : null;
  const divided = withBookmarks(run, [{ at: directed, name: '', caption: '', notes: '' }]);
  const after = story.end === null && directed < until ? captionedStepsOf(divided, until, texts) : null;
  const steps = [before, story, after]
    .flatMap((part) => part?.steps ?? [])
    .flatMap(({ at, caption, bookmark }) => (bookmark ? [] : instantWithCaption(at, caption)));
  return { steps, until: (after ?? story).end === null ? until : (steps.at(-1)?.at ?? -1) };
}

/** The last instant at which the cluster is held, if the run's last action leaves it held. */
function endOfLastHold(trace: Trace, until: Microseconds): Microseconds | null {
  const last = trace.run.actions.at(-1)?.at ?? until;
  const release = transitionsBetween(trace, last, until).find(({ action }) => action?.type === 'letRun');
  return release === undefined ? null : release.at - 1;
}

/**
 * Names a run's key moments by their kind, such as "election". A protocol that's narrated round by round uses each
 * moment's caption instead.
 */
async function loadMomentNames(run: AnyRun, marks: readonly KeyMoment[], language: Language) {
  const texts = await EMBED_TEXTS.load(language);
  if (!isNarratedInRounds(protocolKitOf(run))) return marks.map(({ type }): string | undefined => texts.marks[type]);
  const times = marks.map(({ at }) => at);
  return (await loadAutoCaptions(run, times, language)).map((caption) => caption.slice(0, RUN_LIMITS.bookmarkName));
}

async function loadBroken(run: AnyRun, to: Microseconds, language: Language): Promise<readonly NamedInstant[]> {
  const violations = await findProtocolViolations(run, to, nextTurn);
  if (violations.length === 0) return [];
  const words = await loadTextsForProtocol(NOTICE_TEXTS, run, language);
  return violations.map((violation) => instantWithCaption(violation.at, violationSentence(violation, words)));
}

export const instantWithCaption = (at: Microseconds, caption: string): NamedInstant => ({
  at,
  name: caption.slice(0, RUN_LIMITS.bookmarkName),
  caption,
});

/** A text bundle with the wording of the run's protocol. */
export async function loadTextsForProtocol<Words>(
  part: LazyCache<Words>,
  run: AnyRun,
  language: Language,
): Promise<Words> {
  const protocol = protocolIdOf(run);
  const [texts, words, speak] = await Promise.all([
    loadTexts(language),
    part.load(language),
    protocolTextAdapterOf(protocol)?.load(language),
  ]);
  return withProtocolTextOverrides(speak?.(texts, protocol) ?? texts, part, words);
}

export interface LectureScenarioHighlights {
  readonly title: string;
  /** The moment that the scenario is about, if it has a caption. */
  readonly about: readonly NamedInstant[];
  /** The first occurrence of each kind of event. Empty unless the protocol is narrated round by round. */
  readonly firsts: readonly NamedInstant[];
}

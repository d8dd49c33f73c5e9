import { findProtocolViolations } from '../../engine/protocols/find-violations';
import { protocolIdOf, protocolKitOf } from '../../engine/protocols/kit-registry';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { type AnyRun, type Microseconds, moveAt } from '../../engine/sim';
import { isNarratedInRounds } from '../../engine/trace/explain/protocol-rounds';
import type { KeyMoment } from '../../engine/trace/trace-types';
import { extendInSlices } from '../../engine/trace/within-budget';
import {
  EMBED_TEXTS,
  formatInstant,
  type Language,
  type LazyCache,
  LECTURE_TEXTS,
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

/**
 * The captions for some times in a run, such as why an entry is committed. One is empty if nothing notable has
 * happened. Rejects when loading the texts fails.
 */
export async function loadAutoCaptions(
  run: AnyRun,
  times: readonly Microseconds[],
  language: Language,
): Promise<readonly string[]> {
  const trace = traceOfStep({ run });
  const [narrator, words] = await Promise.all([loadNarrator(trace, language), LECTURE_TEXTS.load(language)]);
  const captionAt = (time: Microseconds) => {
    const found = narrator.headline(trace, time);
    if (found === null) return '';
    const { question, why } = narrator.explain(trace, found);
    // An answer makes sense only after its question, so both are used.
    return isNarratedInRounds(trace.kit) ? why : words.happened(question, why);
  };
  const captions: string[] = [];
  for (const time of times)
    captions.push((await extendInSlices(trace, time, nextTurn)) === null ? captionAt(time) : '');
  return captions;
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

/** The steps of a run without bookmarks: its start, its key moments, its violations, and any scenario highlights. */
export async function loadKeyMomentSteps(
  run: AnyRun,
  marks: readonly KeyMoment[],
  [from, to]: readonly [Microseconds, Microseconds],
  language: Language,
  { about = [], firsts = [] }: Partial<LectureScenarioHighlights> = {},
): Promise<readonly NamedInstant[]> {
  const [names, broken] = await Promise.all([loadMomentNames(run, marks, language), loadBroken(run, to, language)]);
  // A move gets one step, after its last action.
  const named = marks.map(({ at }, i) => ({
    at: Math.max(at, moveAt(run, at)?.to ?? 0),
    name: names[i] ?? formatInstant(at),
  }));
  return distinctNamedInstants(
    [...about, ...broken, ...firsts, ...named].sort((a, b) => a.at - b.at),
    from,
  );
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

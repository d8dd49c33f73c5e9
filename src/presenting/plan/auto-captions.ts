/** Generates captions for the moments in a run that have none. */

import { findProtocolViolations } from '../../engine/protocols/find-violations';
import { protocolIdOf, protocolKitOf } from '../../engine/protocols/kit-registry';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import type { AnyRun, Microseconds } from '../../engine/sim';
import { isNarratedInRounds } from '../../engine/trace/explain/protocol-rounds';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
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
import { nextTurn } from '../../store/next-turn';
import { violationSentence } from '../../store/texts/violation-text';
import { loadNarrator } from '../../views/explain/load-narrator';
import { distinctNamedInstants, type NamedInstant } from './lecture-plan';

/** Returns a caption for a time in a run, such as why an entry is committed. Empty if nothing notable has happened. */
type DescribeInstant = (time: Microseconds) => string;

/** Rejects when loading the texts fails. */
export async function loadAutoCaptioner(run: AnyRun, language: Language): Promise<DescribeInstant> {
  const trace = createTrace(run);
  const [narrator, words] = await Promise.all([loadNarrator(trace, language), LECTURE_TEXTS.load(language)]);
  for (const { at } of run.bookmarks ?? []) await extendInSlices(trace, at, nextTurn);
  return (time) => {
    if (extendTrace(trace, time) !== null) return '';
    const found = narrator.headline(trace, time);
    if (found === null) return '';
    const { question, why } = narrator.explain(trace, found);
    if (isNarratedInRounds(trace.kit)) return why;
    // An answer makes sense only after its question, so both are used.
    return words.happened(question, why);
  };
}

/**
 * Names a run's key moments by their kind, such as "election". A protocol that's narrated round by round uses each
 * moment's caption instead.
 */
async function loadMomentNames(run: AnyRun, language: Language): Promise<(mark: KeyMoment) => string | undefined> {
  const { marks } = await EMBED_TEXTS.load(language);
  if (!isNarratedInRounds(protocolKitOf(run))) return ({ type }) => marks[type];
  const happened = await loadAutoCaptioner(run, language);
  return ({ at }) => happened(at).slice(0, RUN_LIMITS.bookmarkName);
}

/** The steps of a run without bookmarks: its start, its key moments, its violations, and any scenario highlights. */
export async function loadKeyMomentSteps(
  run: AnyRun,
  marks: readonly KeyMoment[],
  [from, to]: readonly [Microseconds, Microseconds],
  language: Language,
  { about = [], firsts = [] }: Partial<LectureScenarioHighlights> = {},
): Promise<readonly NamedInstant[]> {
  const [nameOf, broken] = await Promise.all([loadMomentNames(run, language), loadBroken(run, to, language)]);
  const named = marks.map((mark) => ({ at: mark.at, name: nameOf(mark) ?? formatInstant(mark.at) }));
  return distinctNamedInstants(
    [...about, ...broken, ...firsts, ...named].sort((a, b) => a.at - b.at),
    from,
  );
}

async function loadBroken(run: AnyRun, to: Microseconds, language: Language): Promise<readonly NamedInstant[]> {
  const violations = await findProtocolViolations(run, to);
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

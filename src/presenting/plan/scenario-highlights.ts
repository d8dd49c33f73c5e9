import { resolveScenarioByName } from '../../content/scenario-registry';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import type { AnyRun, AnyTransition, Microseconds } from '../../engine/sim';
import { clientRequestUpdate } from '../../engine/trace/explain/detect-server-changes';
import { isNarratedInRounds } from '../../engine/trace/explain/protocol-rounds';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { type Language, SCENARIO_CLIMAX_TEXTS, SCENARIO_TEXTS } from '../../i18n';
import { loadNarrator } from '../../views/explain/load-narrator';
import type { LectureScenarioHighlights } from './auto-captions';
import { instantWithCaption, loadTextsForProtocol } from './auto-captions';

type ById<Words> = Readonly<Record<string, Words | undefined>>;

/**
 * Loads a scenario's highlights. Returns null if the scenario is unknown or has no `climax` (the time of the moment
 * that it's about), or if the run diverges from it by that time.
 */
export async function loadLectureScenarioHighlights(
  id: string,
  trace: Trace,
  to: Microseconds,
  language: Language,
): Promise<LectureScenarioHighlights | null> {
  const run: AnyRun = trace.run;
  const scenario = resolveScenarioByName(id);
  const at = scenario?.climax ?? null;
  if (scenario?.id !== id || at === null || linkUpTo(scenario.run, at) !== linkUpTo(run, at)) return null;
  const names: ById<string> = await loadTextsForProtocol(SCENARIO_TEXTS, run, language);
  const words: ById<{ readonly sees: string }> = await loadTextsForProtocol(SCENARIO_CLIMAX_TEXTS, run, language);
  const narrator = await loadNarrator(trace, language);
  const sees = words[id]?.sees;
  // A protocol that's narrated round by round has few key moments, so add the first event of each kind.
  const isTold = ({ at, server, seq }: AnyTransition) =>
    server === null || narrator.headline(trace, at, server)?.seq === seq;
  const firsts = isNarratedInRounds(trace.kit) ? firstOfTheirKind(transitionsBetween(trace, 0, to).filter(isTold)) : [];
  return {
    title: names[id] ?? id,
    about: sees === undefined ? [] : [instantWithCaption(at, sees)],
    firsts: firsts.map((step) => instantWithCaption(step.at, narrator.explain(trace, step).why)),
  };
}

/** A canonical key for the run up to a time, independent of the order of its fields. */
const linkUpTo = (run: AnyRun, time: Microseconds): string =>
  encodeAnyRun({ ...run, actions: run.actions.filter(({ at }) => at <= time) });

/** The first transition in which each rule fires, and the first in which a client retries. */
function firstOfTheirKind(steps: readonly AnyTransition[]): readonly AnyTransition[] {
  const seen = new Set<string>();
  return steps.filter((step) => {
    const { size } = seen;
    for (const rule of step.rules) seen.add(rule);
    if (clientRequestUpdate(step)?.status === 'again') seen.add('again');
    return seen.size > size;
  });
}

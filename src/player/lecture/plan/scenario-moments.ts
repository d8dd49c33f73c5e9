/** The moments that a lecture on a scenario always stops at. */

import { encodeAnyRun } from '../../../engine/protocols/run-link';
import type { AnyRun, AnyTransition, Microseconds } from '../../../engine/sim';
import { isNarratedInRounds } from '../../../engine/trace/explain/rounds';
import { clientRequestUpdate } from '../../../engine/trace/explain/server-changes';
import { transitionsBetween } from '../../../engine/trace/history';
import type { Trace } from '../../../engine/trace/trace';
import { type Language, SCENARIO_MOMENT_TEXTS, SCENARIO_TEXTS } from '../../../i18n';
import { openScenario } from '../../../lessons/scenario-registry';
import { loadNarrator } from '../../explain/load-narrator';
import type { LectureScenarioMoments } from './auto-captions';
import { captionedInstant, loadWithProtocolWording } from './auto-captions';

type ById<Words> = Readonly<Record<string, Words | undefined>>;

/** Null if the run has gone another way before the scenario makes its point. */
export async function loadScenarioMoments(
  id: string,
  trace: Trace,
  to: Microseconds,
  language: Language,
): Promise<LectureScenarioMoments | null> {
  const run: AnyRun = trace.run;
  const scenario = openScenario(id);
  const at = scenario?.moment ?? null;
  if (scenario?.id !== id || at === null || linkUpTo(scenario.run, at) !== linkUpTo(run, at)) return null;
  const names: ById<string> = await loadWithProtocolWording(SCENARIO_TEXTS, run, language);
  const words: ById<{ readonly sees: string }> = await loadWithProtocolWording(SCENARIO_MOMENT_TEXTS, run, language);
  const teller = await loadNarrator(trace, language);
  const sees = words[id]?.sees;
  // Protocols narrated in rounds have few key moments, so their first events of each kind are added.
  const isTold = ({ at, server, seq }: AnyTransition) =>
    server === null || teller.headline(trace, at, server)?.seq === seq;
  const firsts = isNarratedInRounds(trace.kit) ? firstOfTheirKind(transitionsBetween(trace, 0, to).filter(isTold)) : [];
  return {
    title: names[id] ?? id,
    about: sees === undefined ? [] : [captionedInstant(at, sees)],
    firsts: firsts.map((step) => captionedInstant(step.at, teller.explain(trace, step).why)),
  };
}

/** A canonical key for the run up to a time, independent of the order of its fields. */
const linkUpTo = (run: AnyRun, time: Microseconds): string =>
  encodeAnyRun({ ...run, actions: run.actions.filter(({ at }) => at <= time) });

/** The first step in which each rule applies, and in which a client asks again. */
function firstOfTheirKind(steps: readonly AnyTransition[]): readonly AnyTransition[] {
  const seen = new Set<string>();
  return steps.filter((step) => {
    const { size } = seen;
    for (const rule of step.rules) seen.add(rule);
    if (clientRequestUpdate(step)?.status === 'again') seen.add('again');
    return seen.size > size;
  });
}

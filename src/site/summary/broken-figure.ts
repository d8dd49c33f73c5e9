/** Turns a rule's counterexample, which is a short run that breaks without the rule, into a figure. */

import { RULE_COUNTEREXAMPLES } from '../../content/scenarios/shortest';
import type { SummarySwitch } from '../../content/summary/summary-lines';
import { compileLesson, type Lesson } from '../../engine/scenario-text';
import { type Action, MILLISECOND } from '../../engine/sim';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import { assert } from '../../engine/utils';
import { violationAt } from '../../steps/violation-at';

export function counterexampleOf(rule: SummarySwitch) {
  const found = RULE_COUNTEREXAMPLES.find(({ breaking }) => breaking?.rule === rule);
  assert(found !== undefined, 'every switch has its run');
  return found;
}

/** The figure pauses before each action in `CAUSES` and ends at the violation, whose caption is `story`. */
export function brokenFigure(rule: SummarySwitch, story: string): Lesson {
  const { run, until, breaking } = counterexampleOf(rule);
  const trace = createTrace(run);
  extendTrace(trace, until);
  const end = violationAt(trace, until)?.at ?? until;
  const causes = run.actions.filter(({ at, action }) => at < end && CAUSES.includes(action.type));
  const [start, ...times] = [...new Set(causes.map(({ at }) => at - MILLISECOND)), end];
  const look = breaking?.property === 'electionSafety' ? 'ring, without logs values' : 'without';
  const blank = compileLesson(`servers ${run.config.servers}\nfigure loop, ${look} timers\n> ${story}`);
  assert(blank.ok, 'a text without actions compiles');
  const [scene] = blank.value.scenes;
  const [told] = scene.steps;
  const steps = times.map((at, i) => ({
    ...told,
    ...(at < end && { sentence: { text: '', spans: [] } }),
    subject: {},
    from: times[i - 1] ?? start,
    at,
  }));
  return { ...blank.value, scenes: [{ ...scene, run, start, end, steps }] };
}

/** The actions that get a step. */
const CAUSES: readonly Action['type'][] = ['expireTimer', 'clientRequest', 'crash'];

/** What a figure shows of a scenario, whether it plays in a page or is drawn to a file. */
import { createSafetyMonitor } from '../../engine/invariants/safety-monitor';
import type { CompiledScenario } from '../../engine/scenario-text';
import type { Microseconds } from '../../engine/sim';
import { attachTraceObserver, extendTrace } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import type { Arrangement } from '../../picture/stage/stage-view';
import { stepsOfScenario, type TextStep } from '../steps/scenario-steps';
import { stillOfStep } from '../steps/step-stage';
import { latestViolationAt } from '../store/safety-status';

/** The width of a figure that cannot be measured: on a server, or in a file. */
export const USUAL_WIDTH = 680;

export function stepsOfFigure(scenario: CompiledScenario): readonly TextStep[] {
  const { arrangement, without, sandbox } = scenario.figure;
  const expectsClient = sandbox || scenario.buttons.some(({ action }) => /^(?:write|read)\b/i.test(action));
  return stepsOfScenario(scenario, { arrangement, without, expectsClient });
}

/** In pixels. It depends on neither the width nor the step, so the page around a figure stays put. */
export function stageHeightOf(servers: number, arrangement: Arrangement): number {
  if (arrangement === 'rows') return 40 + servers * (servers > 5 ? 56 : 68);
  return servers > 5 ? 480 : servers > 3 ? 400 : 320;
}

export function stillOfFigure(step: TextStep, steps: readonly TextStep[]) {
  const still = stillOfStep(step, steps);
  return { ...still, broken: violationAt(still.trace, still.time) };
}

/** The sentence of a step, or its question with a line for each answer. */
export const wordsOf = ({ sentence, options }: TextStep): string =>
  [sentence.text, ...(options ?? []).map(({ text }) => `○ ${text}`)].join('\n');

/** The safety property that is broken by an instant, or null. */
export function violationAt(trace: Trace, time: Microseconds) {
  if (trace.companion === null) attachTraceObserver(trace as RaftTrace, createSafetyMonitor);
  extendTrace(trace, time);
  return latestViolationAt(trace, time);
}

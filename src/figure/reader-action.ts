/** Turns a reader's action in a figure into an extra step. */
import { continueRun, type ScenarioResult } from '../engine/scenario-text';
import { MILLISECOND, type Microseconds, type Run, type ServerSummary, simulateRaftRun } from '../engine/sim';
import type { TextStep } from '../steps/scenario-steps';
import { SILENCE } from '../steps/step';

/** Long enough for an election and what follows it, even after a split vote. */
const HORIZON: Microseconds = 1000 * MILLISECOND;

const VISIBLE: readonly (keyof ServerSummary)[] = ['role', 'currentTerm', 'log', 'commitIndex'];

/** The time at which the cluster settles, which is its last visible change within `HORIZON` after `from`. */
export function restOf(run: Run, from: Microseconds): Microseconds {
  let last = from;
  simulateRaftRun(run, from + HORIZON, ({ at, before, after }) => {
    if (at > from && VISIBLE.some((field) => before?.[field] !== after?.[field])) last = at;
  });
  return last;
}

/**
 * Creates a step without a caption that runs one scenario line at `time` in another step's run. It ends when the
 * cluster has settled.
 */
export function stepAfterAction(
  { run: before, picture, scene, voice, number }: TextStep,
  time: Microseconds,
  line: string,
): ScenarioResult<TextStep> {
  const continued = continueRun(before, time, line);
  if (!continued.ok) return continued;
  const { run, end } = continued.value;
  const silent = { sentence: SILENCE, line: null, scene, voice, number };
  return { ok: true, value: { ...silent, id: 'reader', run, time: restOf(run, end), picture } };
}

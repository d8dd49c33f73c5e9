/** Turns a reader's action in a figure into an extra step. */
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

/** Creates a step without a caption that continues another one in `run`. It ends when the cluster settles after `end`. */
export function stepAfterMove({ picture, scene, voice, number }: TextStep, run: Run, end: Microseconds): TextStep {
  return { sentence: SILENCE, line: null, scene, voice, number, id: 'reader', run, time: restOf(run, end), picture };
}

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

/**
 * Creates a step without a caption that continues another one in `run`. It ends when the cluster settles after `end`.
 *
 * @param untold the keys of the move's messages that aren't drawn
 */
export function stepAfterMove(from: TextStep, run: Run, end: Microseconds, untold: readonly number[]): TextStep {
  const { picture, scene, voice, number } = from;
  const time = restOf(run, end);
  return { sentence: SILENCE, line: null, scene, voice, number, id: 'reader', run, time, picture, about: { untold } };
}

import { type AnyRun, handOver, type Microseconds } from '../../engine/sim';
import type { StagePart } from '../../picture/stage/stage-view';
import type { Step, Story } from '../../steps/step';
import { pictureOfRun } from '../../steps/step-stage';
import { localizeRunValues } from './localize-run';

/** The run that a reader takes over at a step. Its values are translated as the step showed them. */
export function runToTakeOver(
  { lesson }: Story,
  { run, picture }: Step,
  time: Microseconds,
): Pick<Step, 'run' | 'time'> {
  const worded = picture?.words === undefined ? run : localizeRunValues(run, picture.words);
  return handOver({ ...worded, text: undefined, compiler: undefined }, time, lesson !== undefined);
}

/** The parts of the picture that a reader needs in order to follow an election. */
const NEEDED: readonly StagePart[] = ['messages', 'roles', 'terms', 'timers', 'unknown'];
const NEEDED_FOR_A_WRITE: readonly StagePart[] = ['logs', 'client'];

const requestsUntil = ({ actions }: AnyRun, time = Number.POSITIVE_INFINITY) =>
  actions.filter(({ at, action }) => at <= time && 'operation' in action).length;

/** The parts of a step's picture that can stay hidden when the reader takes it over. */
export function hideableParts({ picture, run }: Step): readonly StagePart[] {
  const hidden = picture?.without ?? [];
  if (!picture?.hidesIdleParts) return hidden;
  // A chapter's tasks rely on values, tallies, and indexes, so the logs stay hidden only where it chose a ring over rows.
  const choseRing = picture.arrangement === 'ring' && pictureOfRun(run).arrangement === 'rows';
  return hidden.filter((part) => part === 'logs' && choseRing);
}

/**
 * The parts that stay hidden after the reader takes over a step. The picture stays the same, except for what's needed
 * to see the effects of their actions.
 */
export function hiddenAfterTakeOver(step: Step, taken: AnyRun): readonly StagePart[] {
  const hasWritten = requestsUntil(taken) > requestsUntil(step.run, step.time);
  const needed = hasWritten ? [...NEEDED, ...NEEDED_FOR_A_WRITE] : NEEDED;
  return hideableParts(step).filter((part) => !needed.includes(part));
}

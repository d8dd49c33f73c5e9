import type { Microseconds } from '../../engine/sim';
import type { Step, Story } from '../../steps/step';
import { localizeRunValues } from './localize-run';

/**
 * The run that a reader takes over at a step: its values are translated as the step showed them, and later actions are
 * dropped.
 */
export function runToTakeOver(
  { lesson }: Story,
  { run, picture }: Step,
  now: Microseconds,
): Pick<Step, 'run' | 'time'> {
  const { run: free, time } = lesson?.release(run, now) ?? { run, time: now };
  const worded = picture?.words === undefined ? free : localizeRunValues(free, picture.words);
  return { run: { ...worded, actions: worded.actions.filter(({ at }) => at <= time) }, time };
}

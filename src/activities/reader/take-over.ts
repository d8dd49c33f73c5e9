import type { Microseconds } from '../../engine/sim';
import type { Step, Story } from '../../steps/step';
import { localizeRunValues } from './localize-run';

/** The run of a step for a reader who takes over: with the words that it showed, and without the story's future. */
export function runToTakeOver(
  { lesson }: Story,
  { run, picture }: Step,
  now: Microseconds,
): Pick<Step, 'run' | 'time'> {
  const { run: free, time } = lesson?.release(run, now) ?? { run, time: now };
  const worded = picture?.words === undefined ? free : localizeRunValues(free, picture.words);
  return { run: { ...worded, actions: worded.actions.filter(({ at }) => at <= time) }, time };
}

import type { AnyRun, Microseconds } from '../../engine/sim';
import type { Step, Story } from '../steps/step';
import { localizeRunValues } from './localize-run';

/** The run of a step for a reader who takes over: with the words that it showed, and without the story's future. */
export function runToTakeOver({ lesson }: Story, { run, picture }: Step, time: Microseconds): AnyRun {
  const free = lesson?.release(run, time) ?? run;
  const worded = picture?.words === undefined ? free : localizeRunValues(free, picture.words);
  return { ...worded, actions: worded.actions.filter(({ at }) => at <= time) };
}

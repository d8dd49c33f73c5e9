import { type AnyRun, SECOND } from '../../engine/sim';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import type { ChallengeInstance } from './challenge-builders';

/**
 * Whether the challenge's follow-up run (`change`) alters something that makes no difference in this variant, such as a
 * rule that's never used.
 */
export function isFollowUpWithoutEffect({ run, instant, play, change }: ChallengeInstance): boolean {
  const courseOf = (one: AnyRun) =>
    JSON.stringify(
      transitionsBetween(createTrace(one), -1, play.until + 2 * SECOND)
        .filter(({ flight, events }) => flight !== null || events.length > 0)
        .map(({ at, server, events }) => [at, server, events]),
    );
  return change.time === instant && courseOf(change.run) === courseOf(run);
}

import type { LogReport } from './build-report';
import { mayBeSeveralGroups, type RaftGroupReport } from './group-report';

/** What was checked and found in order. Null if something stands out, or if the checks couldn't be completed. */
export function allClearOf({ groups, findings, unused }: LogReport): 'recording' | 'elections' | null {
  if (groups.length === 0 || findings.some(({ type }) => type !== 'ended') || groups.some(mayBeSeveralGroups))
    return null;
  if (groups.every(({ program }) => program === 'trace')) return 'recording';
  return unused.length === 0 && groups.every(isSettled) ? 'elections' : null;
}

/** Whether the group ends with a leader, and no leader crashed or lost its majority. */
const isSettled = ({ leaderships }: RaftGroupReport): boolean =>
  leaderships.at(-1)?.end === 'open' && leaderships.every(({ end }) => end !== 'lostQuorum' && end !== 'crashed');

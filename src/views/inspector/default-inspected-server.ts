import type { Frame } from '../../engine/trace/frame-types';

/** The leader, or else a candidate; not every protocol has a leader. */
export function leaderOrCandidate({ servers }: Frame): number {
  const up = servers.filter(({ status }) => status === 'up').sort((a, b) => b.term - a.term || a.id - b.id);
  const found = up.find(({ role }) => role === 'leader') ?? up.find(({ role }) => role === 'candidate') ?? up[0];
  return (found ?? servers[0]).id;
}

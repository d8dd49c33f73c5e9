/** The cluster's membership, for the members and partition panels. */
import { EMPTY_CONFIGURATION, type ServerId } from '../../engine/cluster-model';
import type { Frame, ServerView } from '../../engine/trace/frame-types';

export interface MembersPanelState {
  /** The number of servers, members or not. */
  readonly count: number;
  /** The leader that a membership change would be sent to, or 0 if there's none. */
  readonly leader: ServerId;
  /** The voters in the leader's configuration or, if there's no leader, in the newest one on any server. */
  readonly voters: readonly ServerId[];
  readonly next: readonly ServerId[] | null;
  /** The servers that are catching up. */
  readonly newcomers: readonly ServerId[];
}

const NONE: readonly ServerId[] = [];

export function membersPanelStateOf(frame: Frame): MembersPanelState {
  const leader = runningLeaderOf(frame);
  const { voters, next } = leader?.configuration ?? newest(frame) ?? EMPTY_CONFIGURATION;
  const catchUp = leader?.leaderActivity?.catchUp ?? null;
  return {
    count: frame.servers.length,
    leader: leader?.id ?? 0,
    voters,
    next,
    newcomers: catchUp?.newcomers ?? NONE,
  };
}

/** The running leader with the highest term, or null. */
function runningLeaderOf({ servers }: Frame): ServerView | null {
  let best: ServerView | null = null;
  for (const server of servers) {
    if (server.role !== 'leader' || server.status === 'crashed') continue;
    if (best === null || server.term > best.term) best = server;
  }
  return best;
}

function newest({ servers }: Frame): ServerView['configuration'] | null {
  let best: ServerView | null = null;
  for (const server of servers) {
    if (server.configuration.voters.length === 0) continue;
    if (best === null || server.configurationIndex > best.configurationIndex) best = server;
  }
  return best?.configuration ?? null;
}

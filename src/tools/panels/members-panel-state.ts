/** The cluster's membership, for the members and partition panels. */
import { greatest } from 'd3';
import { EMPTY_CONFIGURATION, type ServerId } from '../../engine/cluster-model';
import type { Frame } from '../../engine/trace/frame-types';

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
  const leaders = frame.servers.filter(({ role, status }) => role === 'leader' && status !== 'crashed');
  const configured = frame.servers.filter(({ configuration }) => configuration.voters.length > 0);
  const leader = greatest(leaders, ({ term }) => term);
  const newest = leader ?? greatest(configured, ({ configurationIndex }) => configurationIndex);
  const { voters, next } = newest?.configuration ?? EMPTY_CONFIGURATION;
  const catchUp = leader?.leaderActivity?.catchUp ?? null;
  return {
    count: frame.servers.length,
    leader: leader?.id ?? 0,
    voters,
    next,
    newcomers: catchUp?.newcomers ?? NONE,
  };
}

/** Finds a frame's leaders, and which servers can reach each other. */
import { isQuorum, membersOf, type ServerId } from '../cluster-model';
import { isLinkCut } from '../sim';
import type { Frame, ServerView } from './frame-types';

export const isUp = ({ status }: ServerView): boolean => status === 'up';

/** The leaders that haven't crashed, starting with the highest term. */
export const leadersOf = ({ servers }: Frame): ServerView[] =>
  servers.filter(({ role, status }) => role === 'leader' && status !== 'crashed').sort((a, b) => b.term - a.term);

export const talksTo = ({ network }: Frame, one: ServerId, other: ServerId): boolean =>
  one === other || !(isLinkCut(network, one, other) || isLinkCut(network, other, one));

/** Whether the network has nothing to heal. */
export function isHealthy({ network }: { network: Pick<Frame['network'], 'groups' | 'isolated' | 'cuts' | 'holds'> }) {
  const { groups, isolated, cuts, holds } = network;
  return new Set(groups).size < 2 && ![isolated, cuts, holds].some((flags) => flags.includes(true));
}

/** Whether the servers that satisfy `counts` form a majority of the given server's configuration. */
export const hasMajority = ({ servers }: Frame, { configuration }: ServerView, counts: (one: ServerView) => boolean) =>
  isQuorum(
    configuration,
    membersOf(configuration).filter((id) => id <= servers.length && counts(servers[id - 1])),
  );

/** Whether `from` is running, and the servers that satisfy `counts` and have two-way links to it form a majority. */
export const reachesMajority = (frame: Frame, from: ServerView, counts = isUp): boolean =>
  isUp(from) && hasMajority(frame, from, (other) => counts(other) && talksTo(frame, from.id, other.id));

export type JointHalf = 'old' | 'new';

/** If a server can reach a majority of just one half of its joint configuration, the other half. Otherwise null. */
export function missingHalfOf(frame: Frame, from: ServerView): JointHalf | null {
  const { voters, next } = from.configuration;
  const [hasOld, hasNew] = [voters, next ?? voters].map((half) =>
    reachesMajority(frame, { ...from, configuration: { voters: half, next: null } }),
  );
  return hasOld === hasNew ? null : hasOld ? 'new' : 'old';
}

/** The leader that can reach a majority of servers that don't know of a newer term. */
export const ableLeaderOf = (frame: Frame): ServerView | undefined =>
  leadersOf(frame).find((one) => reachesMajority(frame, one, (other) => isUp(other) && other.term <= one.term));

/** The newest running leader, or else a running candidate, or else any running server, or else S1. */
export function leaderOrCandidate({ servers }: Frame): ServerId {
  const up = servers.filter(isUp).sort((a, b) => b.term - a.term || a.id - b.id);
  const found = up.find(({ role }) => role === 'leader') ?? up.find(({ role }) => role === 'candidate') ?? up[0];
  return (found ?? servers[0]).id;
}

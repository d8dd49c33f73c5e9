import { formatDuration, formatMillisecondRange, formatPercent } from '../../format-numbers';
import type { TroubleTexts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';

const { server, servers } = commonPhrases;

export const troubleTexts: TroubleTexts = {
  totalLoss: ({ leader }) => ({
    says:
      leader === null
        ? 'Every message between servers is lost, so no candidate can collect votes.'
        : `Every message between servers is lost. ${server(leader)} still thinks it’s the leader, but nobody hears from it.`,
    more: 'Committed entries are safe, but nothing new can commit until messages get through again.',
  }),
  heavyLoss: ({ loss }) => ({
    says: `With ${formatPercent(loss)} of messages lost, servers keep timing out and starting new elections.`,
    more: 'A follower can’t tell lost heartbeats from a crashed leader, and a vote counts only if both the request and the reply arrive.',
  }),
  slowMessages: ({ roundTrip, timing }) => ({
    says: `Elections keep restarting because a round trip takes about ${formatDuration(roundTrip)} and timeouts are only ${formatMillisecondRange(timing.electionMin, timing.electionMax)}.`,
    more: 'Raft stays safe, but it needs timeouts that are much longer than a round trip to make steady progress.',
    button: 'Reduce latency',
  }),
  rareHeartbeats: ({ timing }) => ({
    says: `Leaders don’t last because heartbeats are ${formatDuration(timing.heartbeat)} apart and followers time out after ${formatMillisecondRange(timing.electionMin, timing.electionMax)}.`,
    more: 'The heartbeat interval should be well below the shortest election timeout.',
  }),
  similarTimeouts: ({ timing }) => ({
    says: `The timeouts are too similar (${formatMillisecondRange(timing.electionMin, timing.electionMax)}), so servers become candidates together and split the vote.`,
    more: 'With a wider range, one server usually times out first and wins before the others start.',
  }),
  shakyLeader: ({ leader }) => ({
    says: `${server(leader)} is the leader, but its heartbeats may not arrive before a follower times out.`,
  }),
  deafLeader: ({ leader }) => ({
    says: `${server(leader)}’s messages get through, but too few replies get back, so it can’t commit new writes.`,
    more: 'A leader counts only acknowledged replicas. Meanwhile, the followers that get its heartbeats see no reason to replace it.',
  }),
  muteFollowers: ({ servers: ids, leader }) => ({
    says: `${server(leader)} gets no replies from ${servers(ids)}, but it still has a majority.`,
    more: 'A follower that can receive but not send may store an entry, but the leader can’t count that replica.',
  }),
  oneWayLinks: () => ({
    says: 'Some links work in only one direction, and no server gets replies from a majority.',
    more: 'Both winning an election and committing a write take a round trip to a majority.',
  }),
};

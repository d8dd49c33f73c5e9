import { formatDuration, formatMillisecondRange, formatPercent } from '../../format-numbers';
import type { TroubleTexts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';
import { sameTimeouts, slowMessages } from './situations';

const { server, servers } = commonPhrases;

export const troubleTexts: TroubleTexts = {
  totalLoss: ({ leader }) => ({
    says:
      leader === null
        ? 'Every message between servers is lost, so no candidate can collect votes.'
        : `Every message between servers is lost, but ${server(leader)} still thinks it’s the leader.`,
  }),
  heavyLoss: ({ loss }) => ({
    says: `The network loses ${formatPercent(loss)} of messages, and servers keep timing out.`,
  }),
  slowMessages: (facts) => ({
    says: slowMessages(facts),
    button: facts.hasSites ? 'Lengthen the timeouts' : 'Reduce latency',
  }),
  rareHeartbeats: ({ timing }) => ({
    says: `Servers keep timing out. Heartbeats are ${formatDuration(timing.heartbeat)} apart, and timeouts are ${formatMillisecondRange(timing.electionMin, timing.electionMax)}.`,
  }),
  similarTimeouts: ({ timing }) => ({
    says: `The vote was split. With timeouts this similar (${formatMillisecondRange(timing.electionMin, timing.electionMax)}), it may happen again.`,
  }),
  sameTimeouts: (facts) => ({ says: sameTimeouts(facts) }),
  shakyLeader: ({ leader }) => ({
    says: `${server(leader)} is the leader, but its heartbeats may not arrive before a follower times out.`,
  }),
  silentLinks: ({ leader }) => ({
    says: `${server(leader)} can’t commit new writes, because too many of its links hold or lose every message.`,
  }),
  hungDisks: ({ servers: ids, leader }) => ({
    says: `${server(leader)} is the leader, but new writes have to wait for the hung disk${ids.length > 1 ? 's' : ''} on ${servers(ids)}.`,
  }),
  deafLeader: ({ leader }) => ({
    says: `${server(leader)}’s messages get through, but too few replies get back, so it can’t commit new writes.`,
  }),
  muteFollowers: ({ servers: ids, leader }) => ({
    says: `${server(leader)} gets no replies from ${servers(ids)}, but it still has a majority.`,
  }),
  oneMajority: ({ server: id, missing }) => ({
    says: `${server(id)} can reach a majority of the ${missing === 'old' ? 'new' : 'old'} configuration, but it also needs a majority of the ${missing} one.`,
  }),
  oneWayLinks: () => ({
    says: 'Some links work in only one direction, and no server gets replies from a majority.',
  }),
};

/** The sentence about a mark that the reader points at. */
import type { MarkTexts } from '../../mark-text-params';
import { commonPhrases } from '../core/common-phrases';

const { list, number, server, servers, share } = commonPhrases;

const SERVERS = {
  plain: 'is a server, a computer with its own copy of the data.',
  crashed: 'has crashed. Only what it wrote to disk survives.',
  paused: 'is paused. It won’t handle any messages until it resumes.',
  leader: 'is the leader. It accepts writes and replicates them to the followers.',
  stranded: 'still thinks it’s the leader, but it no longer has a majority behind it.',
  candidate: 'is a candidate. It needs votes from a majority to become the leader.',
  follower: 'is a follower. It starts an election if its timer runs out.',
  outsider: 'can’t vote and doesn’t count toward a majority.',
};

export const markTexts: MarkTexts = {
  server: ({ id, state }) => `${server(id)} ${SERVERS[state]}`,
  crown: ({ id, isWon }) =>
    isWon
      ? `The crown means ${server(id)} won an election. It acts as the leader until it sees a higher term.`
      : `A hollow crown means ${server(id)} is a candidate and still needs a majority of the votes.`,
  noop: () => 'This is a no-op, an empty entry. When a new leader commits it, every earlier entry commits too.',
  timer: ({ id, milliseconds }) =>
    `${server(id)} will start an election in ${milliseconds} ms unless this timer is reset.`,
  entry: ({ id, index, term, holders, all, state }) => {
    const entry = index === null ? 'This entry' : `${server(id)}’s entry ${index}`;
    const name = term === null ? entry : `${entry}, from term ${term},`;
    const where = `${name} is on ${share(holders, all)} servers`;
    return {
      plain: `${where}.`,
      known: `${where}, and ${server(id)} knows it’s committed.`,
      unaware: `${name} is committed, but ${server(id)} doesn’t know that yet.`,
      minority: `${where}, so it isn’t committed.`,
      uncounted: `${where}, but no leader has committed it yet.`,
    }[state];
  },
  retry: ({ original, isSkipped }) =>
    `The client sent ${original === null ? 'an earlier entry' : `entry ${original}`} again. ${
      isSkipped
        ? 'Both copies have the same serial number, so servers apply only the first.'
        : 'Servers aren’t checking serial numbers, so they apply both copies.'
    }`,
  entries: ({ from, to }) => `Entries ${from} to ${to} are collapsed to make room for newer ones.`,
  snapshot: ({ id, index }) => `${server(id)}’s snapshot stores the result of applying its log up to entry ${index}.`,
  values: ({ id }) => `This is ${server(id)}’s state after applying its committed entries in order.`,
  tally: ({ id, isVotes, yes, all }) =>
    `${server(id)} has counted ${number(yes)} of ${number(all)} ${isVotes ? 'votes' : 'replicas'}. A majority is ${number(Math.floor(all / 2) + 1)}.`,
  strip: () => 'Each circle is one server. It takes more than half of them to make a majority.',
  cut: ({ sides }) =>
    sides.length === 2
      ? `The network is partitioned, so ${servers(sides[0])} can’t reach ${servers(sides[1])}.`
      : `The network is partitioned into ${number(sides.length)} groups that can’t reach each other.`,
  link: ({ from, to }) => `Messages from ${server(from)} to ${server(to)} aren’t getting through.`,
  client: ({ open }) =>
    open.length === 0
      ? 'The client sends writes and reads. It isn’t waiting for a reply right now.'
      : `The client is waiting for a reply to ${list(open)}.`,
};

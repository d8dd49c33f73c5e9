/** The sentence about a mark that the reader points at. */
import type { MarkTexts } from '../../mark-text-params';
import { commonPhrases } from '../core/common-phrases';

const { list, number, server, servers, share } = commonPhrases;

const SERVERS = {
  plain: 'is a server: one computer with its own copy.',
  crashed: 'is down. It keeps only what is on its disk.',
  paused: 'is paused. It handles nothing until it resumes.',
  leader: 'leads: it takes requests, and copies them to the others.',
  stranded: 'believes that it leads, but has no majority behind it.',
  candidate: 'is asking for votes. It needs a majority to lead.',
  follower: 'is a follower. It starts an election if its timer runs out.',
  outsider: 'has no vote, and counts for no majority.',
};

export const markTexts: MarkTexts = {
  server: ({ id, state }) => `${server(id)} ${SERVERS[state]}`,
  crown: ({ id, isWon }) =>
    isWon
      ? `The crown: ${server(id)} won an election, and leads until it hears of a newer term.`
      : `A hollow crown: ${server(id)} wants to lead, and still needs a majority of votes.`,
  noop: () => 'A no-op is an empty entry. A new leader commits it, and so all entries before it.',
  timer: ({ id, milliseconds }) =>
    `${server(id)}’s timer: in ${milliseconds} ms it starts an election, unless it is refilled.`,
  entry: ({ id, index, holders, all, state }) => {
    const name = index === null ? 'This entry' : `Entry ${index}`;
    const where = `${name} is on ${share(holders, all)}`;
    return {
      plain: `${where} servers.`,
      known: `${where}, and ${server(id)} knows that it is committed.`,
      unaware: `${name} is committed, but ${server(id)} does not know that yet.`,
      minority: `${where}, so it is not committed.`,
      uncounted: `${where}, but no leader has committed it yet.`,
    }[state];
  },
  entries: ({ from, to }) => `Entries ${from} to ${to}, drawn narrow to leave room for the newer ones.`,
  snapshot: ({ id, index }) => `${server(id)}’s snapshot holds the result of its log up to entry ${index}.`,
  values: ({ id }) => `This is what ${server(id)} holds after executing its entries in order.`,
  tally: ({ id, isVotes, yes, all }) =>
    `${server(id)} has counted ${number(yes)} of ${number(all)} ${isVotes ? 'votes' : 'copies'}. A majority is ${number(Math.floor(all / 2) + 1)}.`,
  strip: () => 'Each seat is one server. More than half must be filled for a majority.',
  cut: ({ sides }) =>
    sides.length === 2
      ? `No message crosses this cut: ${servers(sides[0])} cannot reach ${servers(sides[1])}.`
      : `The network is cut into ${number(sides.length)} parts. No message crosses a cut.`,
  link: ({ from, to }) => `No message gets from ${server(from)} to ${server(to)} on this link.`,
  client: ({ open }) =>
    open.length === 0
      ? 'The client sends writes and reads. It waits for no answer now.'
      : `The client waits for the answer to ${list(open)}.`,
};

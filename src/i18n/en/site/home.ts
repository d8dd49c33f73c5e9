/** The home page: a cluster that stores the reader's word. */
import { commonPhrases } from '../core/common-phrases';

const { server, servers, number, share } = commonPhrases;

const said = (word: string): string => `“${word}”`;

/** The size of a majority. */
const enough = (all: number): number => Math.floor(all / 2) + 1;

interface Strength {
  readonly up: number;
  readonly all: number;
}

const isEnough = ({ up, all }: Strength): boolean => up >= enough(all);

const rest = ({ up, all }: Strength): string =>
  up === enough(all)
    ? `The remaining ${number(up)} are just enough for a majority.`
    : `The remaining ${number(up)} are still a majority.`;

export const homePageTexts = {
  title: 'Watch five servers agree.',
  about: 'Raft keeps the same data on several servers, even when some of them crash.',
  /** The first three are stored when the reader arrives, and the demo writes the rest. Every language has as many. */
  words: ['tea', 'bread', 'milk', 'eggs', 'jam', 'oats', 'pears', 'soup', 'beans', 'corn', 'nuts', 'limes'],
  suggestions: ['plums', 'figs', 'salt', 'rice'],
  word: 'Word to store',
  tell: 'Send',
  sandbox: 'Open in the sandbox',
  vote: 'Cast the deciding vote',
  stage: 'A live cluster',
  play: 'Play',
  pause: 'Pause',
  send: 'Copy a link to this run',
  sent: 'Link copied. Anyone who opens it will see what you did.',
  noLink: 'That link is broken, so here’s a new cluster instead.',
  /** Labels on the server that the reader is invited to crash or restart. */
  crashMe: 'Crash me',
  restartMe: 'Restart me',

  /** What happened, each event in a sentence or two. */
  say: {
    leads: ({ server: id, all }: Strength & { server: number }): string =>
      `${server(id)} is the leader. Send it a word, and all ${number(all)} servers will store it.`,
    told: ({ word, leader, ...strength }: Strength & { word: string; leader: number | null }): string => {
      if (strength.up === 0)
        return `Every server is down, so ${said(word)} has to wait until ${number(enough(strength.all))} are back.`;
      if (!isEnough(strength)) {
        return leader === null
          ? `There aren’t enough servers to elect a leader, so ${said(word)} has to wait.`
          : `${server(leader)} adds ${said(word)} to its log but can’t commit it without a majority.`;
      }
      if (leader === null) return `There’s no leader right now, so ${said(word)} has to wait.`;
      return `${server(leader)} is the leader. It adds ${said(word)} to its log and sends it to the other servers.`;
    },
    kept: ({
      word,
      leader,
      isFirst,
      newTerm,
    }: Strength & { word: string; leader: number; isFirst: boolean; newTerm: number | null }): string => {
      const committed = `A majority has stored ${said(word)}, so it’s committed`;
      if (isFirst) return `${committed}. What if ${server(leader)} crashes now?`;
      return newTerm === null
        ? `${committed} and can’t be lost.`
        : `${committed}. Its color shows that it’s from term ${newTerm}.`;
    },
    leaderDown: ({ server: id }: Strength & { server: number }): string =>
      `The leader, ${server(id)}, crashes. Without its heartbeats, the other servers’ timers run down.`,
    down: ({ server: id, ...strength }: Strength & { server: number }): string =>
      `${server(id)} crashes. ${rest(strength)}`,
    tooFew: ({ up, all, word }: Strength & { word: string | null }): string =>
      up === 0
        ? `All ${number(all)} servers are down, but their logs are safe on disk.`
        : `Without a majority, nothing new can commit${word === null ? '' : `, but ${said(word)} is still there`}. Try restarting a server.`,
    back: ({
      server: id,
      leader,
      isBehind,
      ...strength
    }: Strength & { server: number; leader: number | null; isBehind: boolean }): string => {
      const { up, all } = strength;
      if (!isEnough(strength)) return `${server(id)} is back, but ${share(up, all)} servers still isn’t a majority.`;
      const again = up === enough(all) ? `With ${number(up)} servers running, there’s a majority again.` : '';
      if (leader === null) return `${server(id)} is back. ${again || 'Its log was safe on disk.'}`;
      if (isBehind) return `${server(id)} is back, and ${server(leader)} sends it the entries it missed.`;
      return `${server(id)} is back. ${again || 'It rejoins as a follower, with its log intact.'}`;
    },
    asks: ({
      server: id,
      term,
      again,
      isFirst,
      all,
    }: Strength & { server: number; term: number; again: boolean; isFirst: boolean }): string => {
      if (again)
        return `Nobody got ${number(enough(all))} votes, so ${server(id)} starts another election, in term ${term}.`;
      return isFirst
        ? `${server(id)} times out and starts term ${term}. Each term begins with an election and has at most one leader.`
        : `${server(id)} times out first, starts term ${term}, and asks the others to vote for it.`;
    },
    asksToo: ({ server: id, all }: Strength & { server: number }): string =>
      `${server(id)} is a candidate too, but only one of them can get ${number(enough(all))} votes.`,
    vote: ({ voter, server: id, votes, all }: Strength & { voter: number; server: number; votes: number }): string =>
      `${server(voter)} votes for ${server(id)}, which now has ${number(votes)} of the ${number(enough(all))} votes it needs.`,
    elected: ({
      server: id,
      term,
      votes,
      word,
      knows,
      all,
    }: Strength & { server: number; term: number; votes: number; word: string | null; knows: boolean }): string => {
      const won = `${server(id)} is the leader of term ${term}, with ${share(votes, all)} votes.`;
      if (word === null) return won;
      return `${won} ${knows ? `It still has ${said(word)}.` : `It never got ${said(word)}, so the client retries.`}`;
    },
    partitioned: ({
      majority,
      stranded,
      word,
    }: {
      majority: readonly number[];
      stranded: number | null;
      word: string | null;
    }): string => {
      if (majority.length === 0) return 'Neither side has a majority, so nothing can commit. Try healing the network.';
      if (word !== null)
        return `Only the side with a majority can commit ${said(word)}. The client retries until it gets there.`;
      return stranded === null
        ? `${servers(majority)} can reach each other, so their side has a majority.`
        : `${server(stranded)} is cut off from the majority. It still thinks it’s the leader, but it can’t commit new writes.`;
    },
    stranded: ({ server: id, word, term }: { server: number; word: string; term: number }): string =>
      `${server(id)}, still in term ${term}, adds ${said(word)} to its log. It can’t reach a majority, so it can’t commit it.`,
    replaced: ({ server: id, word, term }: { server: number; word: string; term: number }): string =>
      `${said(word)} was never committed, and term ${term}’s leader has another entry in its place, so ${server(id)} deletes it.`,
    healed: (strength: Strength): string =>
      isEnough(strength)
        ? 'The network heals, and the servers can reach each other again.'
        : 'The network heals, but too many servers are down. Try restarting one.',
    stepsDown: ({ server: id, term }: { server: number; term: number }): string =>
      `${server(id)} hears that it’s now term ${term}, so it steps down and becomes a follower.`,
  },
};

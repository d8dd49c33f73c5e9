/** The first page: a cluster that remembers the reader's word. */
import { commonPhrases } from '../core/common-phrases';

const { server, number, capital, share } = commonPhrases;

const said = (word: string): string => `“${word}”`;

/** How many must agree. */
const enough = (all: number): number => Math.floor(all / 2) + 1;

interface Strength {
  readonly up: number;
  readonly all: number;
}

const isEnough = ({ up, all }: Strength): boolean => up >= enough(all);

/** "Three are left: just enough." */
const rest = ({ up, all }: Strength): string =>
  up === enough(all)
    ? `${capital(number(up))} are left, and that is just enough.`
    : `${capital(number(up))} are left; ${number(enough(all))} are enough.`;

export const homePageTexts = {
  title: 'Watch five servers agree.',
  about: 'Raft keeps the same data on several servers, even when some crash.',
  /** What the servers have stored when the reader arrives, and words to add. */
  words: ['tea', 'bread', 'milk'],
  suggestions: ['plums', 'figs', 'salt', 'rice'],
  word: 'A word',
  tell: 'Tell them',
  sandbox: 'Open in free play',
  stage: 'A live cluster',
  play: 'Play',
  pause: 'Pause',
  send: 'Send this run to a friend',
  sent: 'Link copied. Your friend sees what you did.',
  noLink: 'This link is damaged, so here is a new cluster.',
  crash: (id: number): string => `Crash ${server(id)}`,
  restart: (id: number): string => `Restart ${server(id)}`,
  /** On the server that the reader is invited to crash or restart. */
  crashMe: 'Crash me',
  restartMe: 'Restart me',
  /** What a server has stored, for screen readers. */
  stored: (words: readonly string[]): string => (words.length === 0 ? 'stores nothing' : `stores ${words.join(', ')}`),

  /** What happened, each event in a sentence or two. */
  say: {
    leads: ({ server: id, all }: Strength & { server: number }): string =>
      `${server(id)} is in charge. What it hears, all ${number(all)} remember.`,
    told: ({ word, leader, ...strength }: Strength & { word: string; leader: number | null }): string => {
      const few = share(strength.up, strength.all);
      if (strength.up === 0)
        return `Nobody is left to hear ${said(word)}. It waits until ${number(enough(strength.all))} are back.`;
      if (!isEnough(strength)) {
        return leader === null
          ? `Nobody can take ${said(word)} now: ${few} ${strength.up === 1 ? 'is' : 'are'} too few. It waits.`
          : `${server(leader)} writes down ${said(word)}, but ${few} cannot promise to keep it.`;
      }
      if (leader === null) return `Nobody is in charge right now, so ${said(word)} has to wait.`;
      return `${server(leader)} is in charge. It writes down ${said(word)} and tells the others.`;
    },
    kept: ({ word, leader, isFirst }: Strength & { word: string; leader: number; isFirst: boolean }): string =>
      `A majority confirmed ${said(word)}. ` +
      (isFirst ? `Now crash ${server(leader)}: can it be lost?` : 'Now it cannot be lost.'),
    leaderDown: ({ server: id }: Strength & { server: number }): string =>
      `${server(id)} is down. The others notice the silence.`,
    down: ({ server: id, ...strength }: Strength & { server: number }): string =>
      `${server(id)} is down. ${rest(strength)}`,
    tooFew: ({ up, all, word }: Strength & { word: string | null }): string =>
      up === 0
        ? `All ${number(all)} are down. What they knew is still on their disks.`
        : `${capital(share(up, all))} cannot decide anything. ` +
          (word === null
            ? 'Restart one.'
            : `But ${up === 1 ? 'it still knows' : 'they still know'} ${said(word)}. Restart one.`),
    back: ({
      server: id,
      leader,
      isBehind,
      ...strength
    }: Strength & { server: number; leader: number | null; isBehind: boolean }): string => {
      const { up, all } = strength;
      if (!isEnough(strength))
        return `${server(id)} is back. ${capital(share(up, all))} ${up === 1 ? 'is' : 'are'} still too few.`;
      const again = up === enough(all) ? `${capital(share(up, all))}: enough to decide again.` : '';
      if (leader === null) return `${server(id)} is back. ${again || 'It remembers what it stored.'}`;
      if (isBehind) return `${server(id)} is back. ${server(leader)} tells it what it missed.`;
      return `${server(id)} is back. ${again || 'It remembers everything.'}`;
    },
    asks: ({ server: id, again, all }: Strength & { server: number; again: boolean }): string =>
      again
        ? `Nobody got ${number(enough(all))} votes. ${server(id)} asks again.`
        : `${server(id)} ran out of patience first. It asks for votes.`,
    asksToo: ({ server: id, all }: Strength & { server: number }): string =>
      `${server(id)} asks too. Only one can get ${number(enough(all))}.`,
    vote: ({ voter, server: id, votes, all }: Strength & { voter: number; server: number; votes: number }): string =>
      `${server(voter)} says yes to ${server(id)}. That makes ${number(votes)}; it takes ${number(enough(all))}.`,
    elected: ({
      server: id,
      votes,
      word,
      knows,
      ...strength
    }: Strength & { server: number; votes: number; word: string | null; knows: boolean }): string => {
      const { up, all } = strength;
      const won = `${capital(share(votes, all))} said yes. ${server(id)} is in charge now`;
      if (!isEnough(strength)) return `${won}, but ${share(up, all)} cannot decide anything. Restart one.`;
      if (word !== null && !knows) return `${won}. It never heard ${said(word)}, so you tell it again.`;
      const more = up - enough(all) + 1;
      return (
        `${won}${word === null ? '' : `, and it still knows ${said(word)}`}.` +
        (up < all ? ` Now crash ${more === 1 ? 'one' : number(more)} more.` : '')
      );
    },
  },
};

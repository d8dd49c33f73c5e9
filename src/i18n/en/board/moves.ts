/** What a move is about to do, what came of it, and the harm of a win. */
import type { Harm, MoveOutcome, Refusal, Replication, TalkKind, Word } from '../../../engine/board';
import { commonPhrases } from '../core/common-phrases';
import { propertyNames } from '../core/property-names';

const { server, servers, list, share, capital } = commonPhrases;

const quoted = (word: Word, unnamed = 'an entry'): string => (word === null ? unnamed : `“${word}”`);

const entries = (words: readonly Word[]): string =>
  words.length === 1 || (words.length <= 3 && !words.includes(null))
    ? list(words.map((word) => quoted(word)))
    : `${words.length} entries`;

function reasonOf(refusal: Refusal): string {
  switch (refusal.type) {
    case 'laterTerm':
      return `: it is already in term ${refusal.term}`;
    case 'voted':
      return `: it has voted for ${server(refusal.candidate)}`;
    case 'lastTerm':
      return ': its own last entry has a later term';
    case 'length':
      return ': its own log is longer';
    default:
      return '';
  }
}

/** What the leader does, as the verbs of a sentence about it. */
function deedsOf(
  { copied, deleted, confirmed, isMisled, committed, answered }: Replication,
  follower: string,
): string[] {
  const replaced = deleted.length > 0 ? ` in place of ${entries(deleted)}` : '';
  const isSame = committed.length === 1 && `${committed}` === `${[...copied, ...confirmed]}`;
  return [
    copied.length > 0 && `copies ${entries(copied)} to ${follower}${replaced}`,
    copied.length === 0 && deleted.length > 0 && `makes ${follower} delete ${entries(deleted)}`,
    confirmed.length > 0 && `${isMisled ? 'wrongly believes' : 'hears'} that ${follower} has ${entries(confirmed)}`,
    committed.length > 0 && `commits ${isSame ? 'it' : entries(committed)}`,
    answered !== null && `answers the read with ${quoted(answered.value, 'nothing')}`,
  ].filter((deed) => deed !== false);
}

function waitOf({ waits }: Replication): string {
  if (waits === null) return '';
  if (waits.type === 'unaware') return ` It does not know yet that ${quoted(waits.word, 'this entry')} is committed.`;
  if (waits.type === 'oldTerm') return ' It waits: an entry of an older term is not committed by counting copies.';
  return ` Confirmed in this term: ${share(waits.copies, waits.of)}, no majority.`;
}

function outcome(what: MoveOutcome): string {
  switch (what.type) {
    case 'write':
      return `${server(what.server)} takes ${quoted(what.word)}.`;
    case 'answered':
      return `${server(what.server)} answers a read with ${quoted(what.value, 'nothing')}.`;
    case 'unanswered':
      return what.awaits === 'ownTerm'
        ? `${server(what.server)} answers no read before it has committed an entry of its own term.`
        : `${server(what.server)} answers no read before a majority confirms that it leads.`;
    case 'wipe':
      return `${server(what.server)} loses its disk, and forgets its term, its vote and its log.`;
    case 'restart': {
      const vote = what.votedFor === null ? '' : ` and its vote for ${server(what.votedFor)}`;
      const memory =
        what.forgets === null ? `still knows term ${what.term}${vote}` : `has forgotten its ${what.forgets}`;
      return `${server(what.server)} restarts, and ${memory}.`;
    }
    default:
      return outcomeOfTalk(what);
  }
}

function outcomeOfTalk(what: Extract<MoveOutcome, { from: number }>): string {
  const [from, to] = [server(what.from), server(what.to)];
  switch (what.type) {
    case 'noVote':
      return what.refusal.type === 'silent'
        ? `${from} asks ${to} for its vote, and gets no answer.`
        : `${from} asks for term ${what.term}, but ${to} refuses${reasonOf(what.refusal)}.`;
    case 'notTaken':
      if (what.refusal.type === 'laterTerm')
        return `${to} refuses ${from}${what.refusal.mismatch ? ', whose log does not match' : ''}, and tells it of term ${what.refusal.term}: ${from} steps down.`;
      return what.refusal.type === 'silent'
        ? `${from} gets no answer from ${to}.`
        : `${to} refuses the log of ${from}.`;
    case 'vote':
      return `${to} votes for ${from} in term ${what.term}. That makes ${what.votes} of the ${what.needed} votes it needs.`;
    case 'won':
      return `${from} ${list([`wins term ${what.term} with ${to}’s vote`, ...deedsOf(what, to)])}.${waitOf(what)}`;
    case 'taken': {
      const deeds = deedsOf(what, to);
      if (deeds.length > 0) return `${from} ${list(deeds)}.${waitOf(what)}`;
      if (what.learned.length > 0) return `${from} tells ${to} that it has committed ${entries(what.learned)}.`;
      if (what.joins) return `${to} hears from ${from}, and follows it in term ${what.term}.${waitOf(what)}`;
      return `${from} has nothing new for ${to}.${waitOf(what)}`;
    }
  }
}

function harm(what: Harm): string {
  switch (what.type) {
    case 'twoLeaders':
      return `${servers(what.servers)} have both won term ${what.term}.`;
    case 'lost':
      return `${capital(quoted(what.word))} was committed, and is lost.`;
    case 'lacks':
      return `${capital(quoted(what.word))} was committed, but ${server(what.leader)} leads without it.`;
    case 'deleted':
      return `${capital(quoted(what.word))} was committed, but ${server(what.server)} has deleted it.`;
    case 'applied': {
      const each = what.by.map((one) => `${server(one.server)} has applied ${quoted(one.word)}`);
      return `As entry ${what.index}, ${each.join(', but ')}.`;
    }
    case 'staleRead':
      return `The client read ${quoted(what.value, 'nothing')}, although a newer word was committed.`;
    case 'other':
      return `That breaks ${propertyNames[what.property]}.`;
  }
}

export const moveTexts = {
  /** Before she lets go. */
  talk: (kind: TalkKind, from: number, to: number, term: number): string =>
    ({
      send: `${server(from)} sends its log to ${server(to)}, as leader of term ${term}`,
      stand: `${server(from)} starts term ${term}, and asks ${server(to)} for its vote`,
      ask: `${server(from)} also asks ${server(to)} for its vote in term ${term}`,
    })[kind],
  /** When she has chosen the first server. */
  whom: {
    send: (from: number, term: number): string => `${server(from)} sends its log, as leader of term ${term}. To whom?`,
    stand: (from: number, term: number): string => `${server(from)} starts term ${term}. Whom does it ask for a vote?`,
    /** @param only those who have not answered yet; null if nobody has */
    ask: (from: number, term: number, only: readonly number[] | null): string =>
      only === null
        ? `${server(from)} needs more votes in term ${term}. Whom does it ask?`
        : `${server(from)} can still ask ${servers(only)} in term ${term}. Asking another starts term ${term + 1}.`,
  },
  choose: (kind: TalkKind, from: number): string =>
    `Let ${server(from)} ${kind === 'send' ? 'send its log' : 'ask for a vote'}`,
  actions: {
    write: (id: number): string => `Write at ${server(id)}`,
    read: (id: number): string => `Read from ${server(id)}`,
    restart: (id: number): string => `Restart ${server(id)}`,
    wipe: (id: number): string => `Wipe the disk of ${server(id)}`,
  },
  outcome,
  /** After a leader has stepped down, which looks like a wasted move. */
  mayStand: (id: number): string => `Only now can ${server(id)} run for leader again.`,
  harm,
  /** What the board has done by itself, to show the harm. */
  playedOn: (leader: number, words: readonly Word[]): string =>
    `To show it, we let ${server(leader)} ${words.length > 0 ? `take ${entries(words)} and ` : ''}send its log.`,
};

/** Text for a move's preview, its outcome, and the damage that a win causes. */
import type { Half, Harm, MoveOutcome, Refusal, Replication, TalkKind, Word } from '../../../engine/board';
import { commonPhrases } from '../core/common-phrases';
import { propertyNames } from '../core/property-names';

const { server, servers, list, share, capital } = commonPhrases;

const quoted = (word: Word, unnamed = 'an entry'): string => (word === null ? unnamed : `“${word}”`);

const entries = (words: readonly Word[]): string =>
  words.length === 1 || (words.length <= 3 && !words.includes(null))
    ? list(words.map((word) => quoted(word)))
    : `${words.length} entries`;

const inHalf = (half: Half): string => (half ? ` in the ${half} configuration` : '');

function reasonOf(refusal: Refusal, refuser: number): string {
  switch (refusal.type) {
    case 'silent':
      if (refusal.cause === null) return '';
      if (refusal.cause === 'cut') return ' because the link between them is cut';
      return ` because ${server(refuser)} ${{ crashed: 'is down', paused: 'is paused', hasLeader: 'still believes there’s a leader' }[refusal.cause]}`;
    case 'hasLeader':
      return ' because it still believes there’s a leader';
    case 'laterTerm':
      return ` because it’s already in term ${refusal.term}`;
    case 'voted':
      return ` because it already voted for ${refusal.candidate === refuser ? 'itself' : server(refusal.candidate)}`;
    case 'lastTerm':
      return ' because its own log ends in a later term';
    case 'length':
      return ' because its own log is longer';
    default:
      return '';
  }
}

/** The verb phrases for a sentence about what the leader did. */
function deedsOf(
  { copied, deleted, confirmed, isMisled, committed, answered }: Replication,
  follower: string,
): string[] {
  const replaced = deleted.length > 0 ? ` in place of ${entries(deleted)}` : '';
  const isSame = committed.length === 1 && `${committed}` === `${[...copied, ...confirmed]}`;
  return [
    copied.length > 0 && `replicates ${entries(copied)} to ${follower}${replaced}`,
    copied.length === 0 && deleted.length > 0 && `makes ${follower} delete ${entries(deleted)}`,
    confirmed.length > 0 && `${isMisled ? 'wrongly believes' : 'learns'} that ${follower} has ${entries(confirmed)}`,
    committed.length > 0 && `commits ${isSame ? 'it' : entries(committed)}`,
    answered !== null && `answers the read with ${quoted(answered.value, 'nothing')}`,
  ].filter((deed) => deed !== false);
}

function waitOf({ waits, from }: Replication & { readonly from: number }): string {
  if (waits === null) return '';
  const leader = server(from);
  if (waits.type === 'unaware')
    return ` ${leader} doesn’t know yet that ${quoted(waits.word, 'this entry')} is committed.`;
  if (waits.type === 'oldTerm') return ` ${leader} can’t commit an entry from an earlier term by counting replicas.`;
  const count = waits.copies > 0 ? `only ${share(waits.copies, waits.of)}` : 'none of the';
  return ` ${leader} has confirmed ${count} replicas${inHalf(waits.half) || ' in this term'}, so it can’t commit.`;
}

function outcome(what: MoveOutcome): string {
  switch (what.type) {
    case 'write':
      return `${server(what.server)} appends ${quoted(what.word)}.`;
    case 'answered':
      return `${server(what.server)} answers a read with ${quoted(what.value, 'nothing')}.`;
    case 'unanswered':
      return what.awaits === 'ownTerm'
        ? `${server(what.server)} can’t answer reads until it commits an entry from its own term.`
        : `${server(what.server)} can’t answer until a majority confirms that it’s still the leader.`;
    case 'stepsDown':
      return `${server(what.server)} hasn’t heard from a majority for too long, so it steps down and sends nothing.`;
    case 'wipe':
      return `${server(what.server)} loses its disk, along with its term, vote, and log.`;
    case 'restart': {
      const vote = what.votedFor === null ? '' : ` and its vote for ${server(what.votedFor)}`;
      const memory =
        what.forgets === null ? `still remembers term ${what.term}${vote}` : `has forgotten its ${what.forgets}`;
      return `${server(what.server)} restarts and ${memory}.`;
    }
    default:
      return outcomeOfTalk(what);
  }
}

function outcomeOfTalk(what: Extract<MoveOutcome, { from: number }>): string {
  const [from, to] = [server(what.from), server(what.to)];
  const reason = 'refusal' in what ? reasonOf(what.refusal, what.to) : '';
  switch (what.type) {
    case 'noPreVote':
      return `${to} wouldn’t vote for ${from} in term ${what.term}${reason}.`;
    case 'preVote':
      return `${to} would vote for ${from} in term ${what.term}. ${from} has ${what.votes} of the ${what.needed} pre-votes it needs${inHalf(what.half)}.`;
    case 'noVote':
      return what.refusal.type === 'silent'
        ? `${from} asks ${to} for its vote but gets no answer${reason}.`
        : `${from} runs in term ${what.term}, but ${to} votes no${reason}.`;
    case 'notTaken':
      if (what.refusal.type === 'laterTerm')
        return `${to} rejects the request from ${from}${what.refusal.mismatch ? ' (their logs don’t match)' : ''} and reports term ${what.refusal.term}, so ${from} steps down.`;
      return what.refusal.type === 'silent'
        ? `${from} gets no answer from ${to}${reason}.`
        : `${to} rejects ${from}’s entries.`;
    case 'vote':
      return `${to} votes for ${from} in term ${what.term}. ${from} has ${what.votes} of the ${what.needed} votes it needs${inHalf(what.half)}.`;
    case 'won':
      return `${from} ${list([`wins term ${what.term} with ${to}’s vote`, ...deedsOf(what, to)])}.${waitOf(what)}`;
    case 'taken': {
      const deeds = deedsOf(what, to);
      if (deeds.length > 0) return `${from} ${list(deeds)}.${waitOf(what)}`;
      if (what.learned.length > 0) return `${from} tells ${to} that it has committed ${entries(what.learned)}.`;
      if (what.joins) return `${to} hears from ${from} and follows it in term ${what.term}.${waitOf(what)}`;
      return `${from} has nothing new for ${to}.${waitOf(what)}`;
    }
  }
}

function harm(what: Harm): string {
  switch (what.type) {
    case 'twoLeaders':
      return `${servers(what.servers)} have both won term ${what.term}.`;
    case 'lost':
      return `${capital(quoted(what.word))} was committed, but now it’s lost.`;
    case 'missingEntry':
      return `${capital(quoted(what.write))} was committed, but ${server(what.leader)} became the leader without it.`;
    case 'deleted':
      return `${capital(quoted(what.word))} was committed, but ${server(what.server)} has deleted it.`;
    case 'differentCommands':
      return `At index ${what.index}, ${server(what.server)} has applied ${quoted(what.write)}, but ${server(what.other ?? what.server)} has applied ${quoted(what.otherWrite, 'a different entry')}.`;
    case 'wrongAnswer':
      return `The client read ${quoted(what.value, 'nothing')}, even though a newer value was already committed.`;
    case 'other':
      return `That violates ${propertyNames[what.property]}.`;
  }
}

export const moveTexts = {
  /** Previews a move before the player completes the gesture. */
  talk: (kind: TalkKind, from: number, to: number, term: number): string =>
    ({
      send: `${server(from)}, the leader in term ${term}, sends its log to ${server(to)}`,
      stand: `${server(from)} starts term ${term} and asks ${server(to)} for its vote`,
      ask: `${server(from)} asks ${server(to)} for its vote in term ${term}`,
    })[kind],
  /** Prompts for a target once the player has chosen the sender. */
  whom: {
    send: (from: number, term: number): string =>
      `${server(from)} is the leader in term ${term}. Which server should it send its log to?`,
    stand: (from: number, term: number): string =>
      `${server(from)} starts term ${term}. Which server should it ask for a vote?`,
    /** @param only the servers that haven't answered yet; null if no server has answered */
    ask: (from: number, term: number, only: readonly number[] | null): string =>
      only === null
        ? `${server(from)} needs more votes in term ${term}. Which server should it ask?`
        : `${server(from)} can still ask ${servers(only)} in term ${term}. Asking any other server starts term ${term + 1}.`,
  },
  choose: (kind: TalkKind, from: number): string =>
    `Have ${server(from)} ${kind === 'send' ? 'send its log' : 'ask for a vote'}`,
  actions: {
    write: (id: number): string => `Write to ${server(id)}`,
    read: (id: number): string => `Read from ${server(id)}`,
    restart: (id: number): string => `Restart ${server(id)}`,
    wipe: (id: number): string => `Wipe ${server(id)}’s disk`,
  },
  outcome,
  /** What the caption of a cluster that's directed by hand says besides a move's outcome. */
  byHand: {
    talking: (preview: string): string => `${preview}.`,
    stands: (id: number, term: number, isPreVote: boolean): string =>
      isPreVote
        ? `${server(id)} needs pre-votes from a majority before it can start term ${term}.`
        : `${server(id)} becomes a candidate in term ${term} and votes for itself.`,
    uncommitted: (words: readonly Word[]): string =>
      `That’s safe because ${words.length === 1 ? `${quoted(words[0], 'the old entry')} was` : 'the old entries were'} never committed.`,
    noop: (id: number): string =>
      `${server(id)} appends its no-op. Committing an entry from its own term also commits all earlier ones.`,
    dropped: (count: number): string =>
      `This move pauses the cluster and drops the ${count === 1 ? 'message' : `${count} messages`} in flight.`,
    together: (sentences: readonly string[]): string => sentences.join(' '),
  },
  /** The lines of a drag's label that warn of a wasted move. */
  warnings: {
    won: (winner: number, term: number): string => `${server(winner)} already won term ${term}.`,
    refuses: (to: number, refusal: Refusal, isVote: boolean): string =>
      refusal.type === 'silent'
        ? `There will be no answer${reasonOf(refusal, to)}.`
        : `${server(to)} will ${isVote ? 'say no' : 'reject them'}${reasonOf(refusal, to)}.`,
    again: (to: number, term: number): string => `Ask ${server(to)} now, then again to start term ${term}.`,
  },
  /** Shown after a leader steps down, which would otherwise look like a wasted move. */
  mayStand: (id: number): string => `Now ${server(id)} can start a new election.`,
  harm,
  /** Describes the extra moves that the board played to show the damage. */
  playedOn: (leader: number, words: readonly Word[]): string =>
    `To show the damage, we had ${server(leader)} ${words.length > 0 ? `append ${entries(words)} and ` : ''}send its log.`,
};

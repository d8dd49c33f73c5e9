/** Works out a move's outcome from the transitions that it caused. */
import { type Entry, entriesBetween, entryAt, type LogIndex, type ServerId, type Term } from '../cluster-model';
import { isRuleDisabled, type RaftServer, type RuleId } from '../raft';
import { isUpToDate } from '../raft/log';
import type { ServerHost, Transition } from '../sim';
import { deletedEntries, holdsEntry } from '../trace/harm';
import { type BoardMove, talkKindOf, termOfTalk } from './board-move';

/** The value that an entry writes or a read returns, or null if there's none. */
export type Word = string | null;

/** During a joint change, the configuration that a count refers to. It's absent at other times. */
export type Half = 'old' | 'new' | undefined;

/** The result of a leader sending its log to one follower. */
export interface Replication {
  readonly copied: readonly Word[];
  readonly deleted: readonly Word[];
  /**
   * The entries that the follower already had, and that the leader now counts toward a majority. Empty if the move
   * copied any entries, or if `waits` is `unaware`.
   */
  readonly confirmed: readonly Word[];
  /** Whether the follower acknowledged an entry that it doesn't have, which can happen with a rule turned off. */
  readonly isMisled: boolean;
  /** The entries that the leader committed during this move. */
  readonly committed: readonly Word[];
  /** The entries that the follower has just learned are committed. */
  readonly learned: readonly Word[];
  /** Why the leader hasn't committed the entry that the follower just acknowledged. */
  readonly waits:
    | { readonly type: 'oldTerm' }
    | { readonly type: 'copies'; readonly copies: number; readonly of: number; readonly half?: Half }
    /** An earlier leader committed the entry, but this leader has no way to know that. */
    | { readonly type: 'unaware'; readonly word: Word }
    | null;
  /** The answer to a pending read that this move completed. */
  readonly answered: { readonly value: Word } | null;
}

export type Refusal =
  /**
   * `mismatch` is true if a disabled rule made the server overlook the stale term, but the consistency check failed.
   */
  | { readonly type: 'laterTerm'; readonly term: Term; readonly mismatch: boolean }
  | { readonly type: 'voted'; readonly candidate: ServerId }
  | { readonly type: 'silent'; readonly cause: 'crashed' | 'paused' | 'cut' | 'hasLeader' | null }
  | { readonly type: 'lastTerm' | 'length' | 'hasLeader' | 'other' };

interface Pair {
  readonly from: ServerId;
  readonly to: ServerId;
  /** The request's term. */
  readonly term: Term;
}

export type MoveOutcome =
  | (Pair & { readonly type: 'noVote' | 'noPreVote' | 'notTaken'; readonly refusal: Refusal })
  | (Pair & {
      readonly type: 'vote' | 'preVote';
      readonly votes: number;
      readonly needed: number;
      readonly half?: Half;
    })
  | (Pair & Replication & { readonly type: 'won' })
  /** `joins` is true if the request changed the receiver's term or made it step down to follower. */
  | (Pair & Replication & { readonly type: 'taken'; readonly joins: boolean })
  /** CheckQuorum made the leader step down when it was about to send its log. */
  | { readonly type: 'stepsDown'; readonly server: ServerId }
  | { readonly type: 'write'; readonly server: ServerId; readonly word: Word }
  | { readonly type: 'answered'; readonly server: ServerId; readonly value: Word }
  | { readonly type: 'unanswered'; readonly server: ServerId; readonly awaits: 'majority' | 'ownTerm' }
  | { readonly type: 'wipe'; readonly server: ServerId }
  | {
      readonly type: 'restart';
      readonly server: ServerId;
      readonly forgets: 'term' | 'vote' | null;
      readonly term: Term;
      readonly votedFor: ServerId | null;
    };

/** The cluster before and after a move, and what happened between. */
export interface MoveRecord {
  readonly before: readonly ServerHost[];
  readonly after: readonly ServerHost[];
  readonly transitions: readonly Transition[];
  /** Whether any server had committed the entry by the end of the move. */
  wasCommitted(entry: Entry): boolean;
}

export function wordOf(entry: Entry | null): Word {
  const operation = entry?.command.type === 'client' ? entry.command.operation : null;
  return (operation?.type === 'put' ? operation.value : operation?.type === 'text' && operation.text) || null;
}

export function outcomeOf(move: BoardMove, record: MoveRecord): MoveOutcome {
  if (move.type === 'talk') return outcomeOfTalk(move.from, move.to, record);
  const { server } = move;
  const [before, after] = serverIn(record, server);
  switch (move.type) {
    case 'write':
      return { type: 'write', server, word: wordOf(after.log) };
    case 'read': {
      const answered = answerIn(record);
      const awaits = rulesOf(record, server).includes('readAwaitsOwnTerm') ? 'ownTerm' : 'majority';
      return answered === null ? { type: 'unanswered', server, awaits } : { type: 'answered', server, ...answered };
    }
    case 'wipe':
      return { type: 'wipe', server };
    case 'restart': {
      const { currentTerm: term, votedFor } = after;
      const forgets = term < before.currentTerm ? 'term' : votedFor !== before.votedFor ? 'vote' : null;
      return { type: 'restart', server, forgets, term, votedFor };
    }
  }
}

const serverIn = ({ before, after }: MoveRecord, id: ServerId) =>
  [before[id - 1].server, after[id - 1].server] as const;

const rulesOf = ({ transitions }: MoveRecord, id: ServerId): RuleId[] =>
  transitions.flatMap(({ server, rules }) => (server === id ? rules : []));

function answerIn({ transitions }: MoveRecord): Replication['answered'] {
  const answer = transitions
    .flatMap(({ events }) => events.filter((event) => event.type === 'return'))
    .findLast(({ operation, status }) => operation.type === 'read' && status === 'ok');
  return answer === undefined ? null : { value: answer.value };
}

function outcomeOfTalk(from: ServerId, to: ServerId, record: MoveRecord): MoveOutcome {
  const [before, after] = serverIn(record, from);
  const [other, otherAfter] = serverIn(record, to);
  const kind = talkKindOf(record.before[from - 1], to);
  const pair = { from, to, term: termOfTalk(record.before[from - 1], to) };
  const replies = record.transitions.flatMap(({ kind, server, flight }) =>
    kind === 'deliver' && server === from && flight?.packet.from === to ? flight.packet : [],
  );
  const refusal = (): Refusal =>
    replies.length === 0 || rulesOf(record, to).includes('ignoreWhileLed')
      ? { type: 'silent', cause: silenceOf(to, record) }
      : refusalBy(otherAfter, before, pair.term, rulesOf(record, to));
  if (kind === 'send') {
    if (rulesOf(record, from).includes('quorumLost')) return { type: 'stepsDown', server: from };
    const isTaken = replies.some((reply) =>
      reply.type === 'AppendEntriesResponse' ? reply.success : reply.type === 'InstallSnapshotResponse',
    );
    const joins = otherAfter.currentTerm > other.currentTerm || otherAfter.role !== other.role;
    return isTaken
      ? { ...pair, ...replicationOf(from, to, record), type: 'taken', joins }
      : { ...pair, type: 'notTaken', refusal: refusal() };
  }
  const last = replies.at(-1);
  if (last?.type === 'PreVoteResponse' && !last.voteGranted) return { ...pair, type: 'noPreVote', refusal: refusal() };
  if (last?.type === 'PreVoteResponse' && after.role === 'precandidate')
    return { ...pair, type: 'preVote', ...votesOf(after) };
  if (!replies.some((reply) => reply.type === 'RequestVoteResponse' && reply.voteGranted))
    return { ...pair, type: 'noVote', refusal: refusal() };
  return rulesOf(record, from).includes('winElection')
    ? { ...pair, ...replicationOf(from, to, record), type: 'won' }
    : { ...pair, type: 'vote', ...votesOf(after) };
}

/** Counts the voters that agree. A joint change needs two majorities, so this picks the one that's further away. */
function shortfallOf({ configuration: { voters, next }, options }: RaftServer, agrees: (id: ServerId) => boolean) {
  const countOf = (ids: readonly ServerId[], half?: Half) => ({
    count: ids.filter(agrees).length,
    of: ids.length,
    needed: isRuleDisabled(options, 'quorumHalf') ? Math.ceil(ids.length / 2) : Math.floor(ids.length / 2) + 1,
    half,
  });
  if (next === null) return countOf(voters);
  const [before, after] = [countOf(voters, 'old'), countOf(next, 'new')];
  return before.needed - before.count > after.needed - after.count ? before : after;
}

function votesOf(candidate: RaftServer) {
  const { count, needed, half } = shortfallOf(candidate, (id) => candidate.votesGranted.includes(id));
  return { votes: count, needed, half };
}

function silenceOf(to: ServerId, record: MoveRecord) {
  const { status } = record.after[to - 1];
  if (status !== 'up') return status;
  if (rulesOf(record, to).includes('ignoreWhileLed')) return 'hasLeader';
  const events = record.transitions.flatMap(({ events }) => events);
  return events.some((event) => event.type === 'send' && event.flight.dropReason === 'cut') ? 'cut' : null;
}

function refusalBy(refuser: RaftServer, asker: RaftServer, term: Term, rules: readonly RuleId[]): Refusal {
  const isPreVote = rules.includes('refusePreVote');
  if (refuser.currentTerm > term - Number(isPreVote))
    return { type: 'laterTerm', term: refuser.currentTerm, mismatch: rules.includes('failConsistencyCheck') };
  if (rules.includes('refuseSecondVote') && refuser.votedFor !== null)
    return { type: 'voted', candidate: refuser.votedFor };
  if (isPreVote && isUpToDate(asker.log.term, asker.log.index, refuser.log)) return { type: 'hasLeader' };
  if (!isPreVote && !rules.includes('refuseStaleLog')) return { type: 'other' };
  // An empty log has no last term to compare, and with a rule turned off a voter may compare only the lengths.
  const goesByTerm =
    asker.log.index > 0 && refuser.log.term > asker.log.term && !refuser.options.off.includes('lengthOnly');
  return { type: goesByTerm ? 'lastTerm' : 'length' };
}

function replicationOf(from: ServerId, to: ServerId, record: MoveRecord): Replication {
  const [leaderBefore, leader] = serverIn(record, from);
  const [before, after] = serverIn(record, to);
  const committedBy = (earlier: RaftServer, { log, commitIndex }: RaftServer) =>
    entriesBetween(log, earlier.commitIndex + 1, commitIndex).map(wordOf);
  const copied = deletedEntries(after.log, before.log);
  const matched = leader.matchIndex[to] ?? 0;
  const known = leaderBefore.role === 'leader' ? leaderBefore.matchIndex[to] : 0;
  const firstNew = Math.max(known, leaderBefore.commitIndex) + 1;
  const waits = firstNew <= matched ? waitOf(leader, matched, record) : null;
  // A restarted leader knows of no commits, so its whole log would be news.
  const news = waits?.type === 'unaware' ? [] : entriesBetween(leader.log, firstNew, matched);
  return {
    copied: copied.map(wordOf),
    deleted: deletedEntries(before.log, after.log).map(wordOf),
    confirmed: copied.length > 0 ? [] : news.map(wordOf),
    isMisled: copied.length === 0 && news.some((entry) => !holdsEntry(after.log, entry)),
    committed: committedBy(leaderBefore, leader),
    learned: committedBy(before, after),
    waits,
    answered: answerIn(record),
  };
}

/** Why a leader hasn't committed its entry at this index, or null if it has. */
function waitOf(leader: RaftServer, index: LogIndex, { wasCommitted }: MoveRecord): Replication['waits'] {
  const { log, currentTerm, commitIndex, matchIndex, options } = leader;
  const entry = entryAt(log, index);
  if (entry === null || index <= commitIndex) return null;
  if (wasCommitted(entry)) return { type: 'unaware', word: wordOf(entry) };
  // More replicas wouldn't help such an entry, so their number is never the reason.
  if (entry.term !== currentTerm && !isRuleDisabled(options, 'commitOldTerm')) return { type: 'oldTerm' };
  const { count, of, half } = shortfallOf(leader, (id) => matchIndex[id] >= index);
  return { type: 'copies', copies: count, of, half };
}

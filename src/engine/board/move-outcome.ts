/** What came of a move, read from the transitions that it caused. */
import {
  type Entry,
  entriesBetween,
  entryAt,
  type Log,
  majoritySize,
  type ServerId,
  type Term,
} from '../cluster-model';
import { isSameCommand } from '../invariants/safety-property';
import type { RaftServer, RuleId } from '../raft';
import type { ServerHost, Transition } from '../sim';
import { type BoardMove, talkKindOf } from './board-move';

/** The word of an entry; null if it has none. */
export type Word = string | null;

/** What a leader has achieved with one follower. */
export interface Replication {
  readonly copied: readonly Word[];
  readonly deleted: readonly Word[];
  /** By the leader. */
  readonly committed: readonly Word[];
  /** What the follower now knows to be committed, and did not before. */
  readonly learned: readonly Word[];
  /** Why the leader has not committed what it has just copied. */
  readonly waits: 'oldTerm' | { readonly copies: number; readonly of: number } | null;
  /** The answer to a read that has waited. */
  readonly answered: { readonly value: Word } | null;
}

export type Refusal =
  | { readonly type: 'laterTerm'; readonly term: Term }
  | { readonly type: 'voted'; readonly candidate: ServerId }
  | { readonly type: 'lastTerm' | 'length' | 'silent' | 'other' };

interface Pair {
  readonly from: ServerId;
  readonly to: ServerId;
  /** Of the request. */
  readonly term: Term;
}

export type MoveOutcome =
  | (Pair & { readonly type: 'noVote' | 'notTaken'; readonly refusal: Refusal })
  | (Pair & { readonly type: 'vote'; readonly votes: number; readonly needed: number })
  | (Pair & Replication & { readonly type: 'won' })
  /** `joins`: the follower was in an earlier term, or a candidate. */
  | (Pair & Replication & { readonly type: 'taken'; readonly joins: boolean })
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
}

export function wordOf(entry: Entry | null): Word {
  const operation = entry?.command.type === 'client' ? entry.command.operation : null;
  return (operation?.type === 'put' ? operation.value : operation?.type === 'text' && operation.text) || null;
}

export function holdsEntry(log: Log, { index, term, command }: Entry): boolean {
  const own = entryAt(log, index);
  return own?.term === term && isSameCommand(own.command, command);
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
  const pair = { from, to, term: before.currentTerm + Number(kind === 'stand') };
  const replies = record.transitions.flatMap(({ kind, server, flight }) =>
    kind === 'deliver' && server === from && flight?.packet.from === to ? flight.packet : [],
  );
  const refusal = (): Refusal =>
    replies.length === 0 ? { type: 'silent' } : refusalBy(otherAfter, before, pair.term, rulesOf(record, to));
  if (kind === 'send') {
    const isTaken = replies.some((reply) =>
      reply.type === 'AppendEntriesResponse' ? reply.success : reply.type === 'InstallSnapshotResponse',
    );
    const joins = otherAfter.currentTerm > other.currentTerm || otherAfter.role !== other.role;
    return isTaken
      ? { ...pair, ...replicationOf(from, to, record), type: 'taken', joins }
      : { ...pair, type: 'notTaken', refusal: refusal() };
  }
  if (!replies.some((reply) => reply.type === 'RequestVoteResponse' && reply.voteGranted))
    return { ...pair, type: 'noVote', refusal: refusal() };
  return rulesOf(record, from).includes('winElection')
    ? { ...pair, ...replicationOf(from, to, record), type: 'won' }
    : { ...pair, type: 'vote', votes: after.votesGranted.length, needed: majoritySize(after.configuration) };
}

function refusalBy(refuser: RaftServer, asker: RaftServer, term: Term, rules: readonly RuleId[]): Refusal {
  if (refuser.currentTerm > term) return { type: 'laterTerm', term: refuser.currentTerm };
  if (rules.includes('refuseSecondVote') && refuser.votedFor !== null)
    return { type: 'voted', candidate: refuser.votedFor };
  if (!rules.includes('refuseStaleLog')) return { type: 'other' };
  // An empty log has no last term to compare, and with a rule off a voter may go by the length alone.
  const goesByTerm =
    asker.log.index > 0 && refuser.log.term > asker.log.term && !refuser.options.off.includes('lengthOnly');
  return { type: goesByTerm ? 'lastTerm' : 'length' };
}

function replicationOf(from: ServerId, to: ServerId, record: MoveRecord): Replication {
  const [leaderBefore, leader] = serverIn(record, from);
  const [before, after] = serverIn(record, to);
  const onlyIn = (log: Log, other: Log) => entriesBetween(log, 1, log.index).filter((one) => !holdsEntry(other, one));
  const committedBy = (earlier: RaftServer, { log, commitIndex }: RaftServer) =>
    entriesBetween(log, earlier.commitIndex + 1, commitIndex).map(wordOf);
  const copied = onlyIn(after.log, before.log);
  const { voters } = leader.configuration;
  const last = copied.at(-1)?.index ?? 0;
  const copies = voters.filter((id) => leader.matchIndex[id] >= last).length;
  const isHeldBack = leader.commitIndex < after.log.index && rulesOf(record, from).includes('holdBackOldTerm');
  const lacksCopies =
    leader.role === 'leader' && last > leader.commitIndex && copies < majoritySize(leader.configuration);
  return {
    copied: copied.map(wordOf),
    deleted: onlyIn(before.log, after.log).map(wordOf),
    committed: committedBy(leaderBefore, leader),
    learned: committedBy(before, after),
    waits: lacksCopies ? { copies, of: voters.length } : isHeldBack ? 'oldTerm' : null,
    answered: answerIn(record),
  };
}

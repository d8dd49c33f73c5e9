/**
 * What a server decided, and on what evidence. A kit's `decisionOf` works this out from a transition, and the picture
 * draws it.
 */
import { type Configuration, entryAt, type Log, type LogIndex, type ServerId, type Term } from '../cluster-model';
import type { Microseconds } from '../sim';

/** With `granting` and `refusing`, the voter has decided but its response is still in flight. */
export type VoteState = 'unknown' | 'granting' | 'granted' | 'refusing' | 'refused';

/** The voters of one configuration, and which of them agree, such as by voting or by storing an entry. */
export interface VoteTallyRow {
  readonly voters: readonly ServerId[];
  /** Each voter's vote, in the order of `voters`. */
  readonly votes: readonly VoteState[];
  /** How many have to agree. */
  readonly majority: number;
}

/** A place in a log with the term of its entry. Index 0 is the start of an empty log. */
export interface IndexAndTerm {
  readonly index: LogIndex;
  readonly term: Term;
}

/** The question that a server had to decide. */
export type DecisionSubject =
  /** Whether to start an election (`stand`), or whether the server has won it (`win`). */
  | { readonly type: 'stand' | 'win'; readonly term: Term; readonly isPreVote: boolean }
  | { readonly type: 'vote'; readonly candidate: ServerId; readonly isPreVote: boolean }
  /** Whether to accept what a leader sent. If there are no entries, `to` is below `from`. */
  | { readonly type: 'append'; readonly from: LogIndex; readonly to: LogIndex }
  /** Whether to delete the server's own entries in favor of the leader's. */
  | { readonly type: 'overwrite'; readonly from: LogIndex; readonly to: LogIndex }
  /** Whether an entry is committed, or a slot's value is chosen. */
  | { readonly type: 'commit' | 'choose'; readonly index: LogIndex }
  /** Whether to ask for a view, to send its log to that view's primary, to start the view, or to enter it. */
  | { readonly type: 'callView' | 'sendLog' | 'startView' | 'enterView'; readonly view: number }
  /** Whether to replace these entries with the server's own snapshot, or with the leader's. */
  | { readonly type: 'compact' | 'install'; readonly from: LogIndex; readonly to: LogIndex }
  /** Whether to answer a read, or whether to accept a membership change. */
  | { readonly type: 'read' | 'changeMembers' }
  /** Whether to transfer leadership to `heir` or, if that's null, whether to abort the transfer. */
  | { readonly type: 'handOver'; readonly heir: ServerId | null }
  /** Whether to propose a value that others have accepted, in place of its own. */
  | { readonly type: 'adopt'; readonly value: string; readonly own: string }
  | { readonly type: 'abstain' | 'startEmpty' }
  | { readonly type: 'stepBack'; readonly follower: ServerId }
  | { readonly type: 'redirect'; readonly leader: ServerId | null }
  | { readonly type: 'stepDown' | 'promise' | 'accept' | 'propose' | 'prepare' | 'transaction' | 'lead' | 'recover' };

export interface QuorumCount {
  readonly type: 'count';
  readonly of: 'votes' | 'prevotes' | 'copies' | 'promises' | 'calls' | 'logs' | 'answers';
  /** One row for each configuration that needs a majority. */
  readonly rows: readonly VoteTallyRow[];
  /** Set if there are enough copies, but the entry isn't from the leader's current term. */
  readonly terms?: { readonly entry: Term; readonly leader: Term };
}

export type DecisionEvidence =
  /** The last entries in the sender's log and in the deciding server's. */
  | { readonly type: 'lastEntries'; readonly theirs: IndexAndTerm; readonly local: IndexAndTerm }
  /** The entry that the sender named, and the term of the server's own entry at that index, or null if it had none. */
  | { readonly type: 'slot'; readonly theirs: IndexAndTerm; readonly found: Term | null }
  | {
      readonly type: 'numbers';
      readonly unit: 'term' | 'ballot' | 'epoch' | 'view' | 'zxid' | 'id';
      readonly theirs: number | string;
      readonly relation: '<' | '=' | '>';
      readonly local: number | string;
      /** The server that `local` belongs to, if not the one that decides. */
      readonly rival?: ServerId;
    }
  | { readonly type: 'voted'; readonly candidate: ServerId; readonly term: Term }
  | QuorumCount
  /** What the sender reported: that it has committed up to `index`, or that its log doesn't match there. */
  | { readonly type: 'committed' | 'mismatch'; readonly index: LogIndex }
  /** How far the server has applied its log, or the last entry that it keeps after installing a snapshot. */
  | { readonly type: 'applied' | 'keeps'; readonly index: LogIndex }
  | { readonly type: 'unasked' | 'lease' | 'noOwnCommit' | 'changeOpen' | 'tooSlow' | 'notMember' | 'behind' }
  | { readonly type: 'handsOver' | 'told' | 'priority' | 'noPriority' | 'noTakeover' | 'noDecision' }
  | { readonly type: 'leads'; readonly term: Term }
  | { readonly type: 'timeout' | 'hearsLeader' | 'notLeader' | 'noQuorum' | 'locked' | 'leaderLacks' | 'wiped' };

export interface ProtocolDecision {
  readonly question: DecisionSubject;
  /** `open` means neither yes nor no, as when the server is waiting for more responses. */
  readonly answer: 'yes' | 'no' | 'open';
  /** What the server compared or counted. The answer may contradict it if a rule is off or the reader decided. */
  readonly evidence: DecisionEvidence | null;
  /** Whether the server accepted AppendEntries without changing its log or its commitIndex, as with most heartbeats. */
  readonly isRoutine?: boolean;
}

export interface DecisionView extends ProtocolDecision {
  /** The server that decided. */
  readonly server: ServerId;
  /** The server whose message it was handling, or null. */
  readonly asker: ServerId | null;
  readonly at: Microseconds;
}

export const relationOf = (a: number, b: number) => (a < b ? '<' : a > b ? '>' : '=');

export function numberComparisonEvidence(
  unit: Extract<DecisionEvidence, { type: 'numbers' }>['unit'],
  theirs: number,
  own: number,
  print: (number: number) => number | string = (number) => number,
): Extract<DecisionEvidence, { type: 'numbers' }> {
  return { type: 'numbers', unit, theirs: print(theirs), relation: relationOf(theirs, own), local: print(own) };
}

/** Tallies the votes, with one row for each half of a joint configuration. */
export function voteTalliesPerVoterSet(
  { voters, next }: Configuration,
  voteOf: (id: ServerId) => VoteState,
): VoteTallyRow[] {
  return [voters, ...(next === null ? [] : [next])].map((ids) => ({
    voters: ids,
    votes: ids.map(voteOf),
    majority: Math.floor(ids.length / 2) + 1,
  }));
}

/** The servers of a row whose yes has arrived. */
export const grantedVotersIn = ({ voters, votes }: VoteTallyRow): ServerId[] =>
  voters.filter((_, i) => votes[i] === 'granted');

/** A count in which the `agreed` servers have said yes and the others haven't answered yet. */
export function quorumCountOf(
  of: QuorumCount['of'],
  configuration: Configuration,
  agreed: readonly ServerId[],
): QuorumCount {
  return {
    type: 'count',
    of,
    rows: voteTalliesPerVoterSet(configuration, (id) => (agreed.includes(id) ? 'granted' : 'unknown')),
  };
}

interface LeaderProgress {
  readonly configuration: Configuration;
  readonly matchIndex: readonly LogIndex[] | null;
  readonly commitIndex: LogIndex;
  readonly log: Log;
  readonly term: Term;
}

/**
 * The leader's decision on committing an entry. It counts the copies that the leader knows about, not all that exist.
 */
export function commitDecisionOf(
  index: LogIndex,
  { configuration, matchIndex, commitIndex, log, term }: LeaderProgress,
): ProtocolDecision {
  const rows = voteTalliesPerVoterSet(configuration, (id) =>
    (matchIndex?.[id] ?? 0) >= index ? 'granted' : 'unknown',
  );
  const count = { type: 'count', of: 'copies', rows } as const;
  const question = { type: 'commit', index } as const;
  if (index <= commitIndex) return { question, answer: 'yes', evidence: count };
  const entry = entryAt(log, index)?.term ?? term;
  const isEnough = rows.every((row) => grantedVotersIn(row).length >= row.majority);
  return isEnough && entry !== term
    ? { question, answer: 'no', evidence: { ...count, terms: { entry, leader: term } } }
    : { question, answer: 'open', evidence: count };
}

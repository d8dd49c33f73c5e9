/** What a server decided, and on which evidence. Each kit reads that from its transitions; pictures draw it. */
import { type Configuration, entryAt, type Log, type LogIndex, type ServerId, type Term } from '../cluster-model';
import type { Microseconds } from '../sim';

/** `granting` and `refusing`: the voter has decided, and its response is in transit. */
export type VoteState = 'unknown' | 'granting' | 'granted' | 'refusing' | 'refused';

/** The answers of one configuration, as the counting server knows them. */
export interface VoteTallyRow {
  readonly voters: readonly ServerId[];
  /** In the order of `voters`. */
  readonly votes: readonly VoteState[];
  /** How many have to agree. */
  readonly majority: number;
}

/** A place in a log with the term of its entry. Index 0 is the start of an empty log. */
export interface IndexAndTerm {
  readonly index: LogIndex;
  readonly term: Term;
}

/** What there was to decide. */
export type DecisionSubject =
  /** Whether to start an election, and whether it is won. */
  | { readonly type: 'stand' | 'win'; readonly term: Term; readonly isPreVote: boolean }
  | { readonly type: 'vote'; readonly candidate: ServerId; readonly isPreVote: boolean }
  /** Whether to take what a leader sent. Without entries, `to` is below `from`. */
  | { readonly type: 'append'; readonly from: LogIndex; readonly to: LogIndex }
  /** Whether to delete its own entries for the leader's. */
  | { readonly type: 'overwrite'; readonly from: LogIndex; readonly to: LogIndex }
  /** Whether an entry is committed, or the value of a slot chosen. */
  | { readonly type: 'commit' | 'choose'; readonly index: LogIndex }
  /** Whether to ask for a view, to send its log to that view's primary, to start the view, or to enter it. */
  | { readonly type: 'callView' | 'sendLog' | 'startView' | 'enterView'; readonly view: number }
  /** Whether to replace these entries by a snapshot of its own, or by the leader's. */
  | { readonly type: 'compact' | 'install'; readonly from: LogIndex; readonly to: LogIndex }
  /** Whether to answer a read, and whether to change the members. */
  | { readonly type: 'read' | 'changeMembers' }
  /** Whether to transfer its leadership to `heir`; if that is null, whether to abort the transfer. */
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
  /** A row for each deciding configuration. */
  readonly rows: readonly VoteTallyRow[];
  /** Set if there are enough copies, but the entry is of another term than the leader. */
  readonly terms?: { readonly entry: Term; readonly leader: Term };
}

export type DecisionEvidence =
  /** The ends of the asker's log and of its own. */
  | { readonly type: 'lastEntries'; readonly theirs: IndexAndTerm; readonly local: IndexAndTerm }
  /** The entry that the asker named, and the term of its own entry there; null if it had none. */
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
  /** What the asker said: it has committed up to an index, or has no match there. */
  | { readonly type: 'committed' | 'mismatch'; readonly index: LogIndex }
  /** How far it has applied its log, and which entry it keeps after a snapshot. */
  | { readonly type: 'applied' | 'keeps'; readonly index: LogIndex }
  | { readonly type: 'unasked' | 'lease' | 'noOwnCommit' | 'changeOpen' | 'tooSlow' | 'notMember' | 'behind' }
  | { readonly type: 'handsOver' | 'told' | 'priority' | 'noPriority' | 'noTakeover' | 'noDecision' }
  | { readonly type: 'leads'; readonly term: Term }
  | { readonly type: 'timeout' | 'hearsLeader' | 'notLeader' | 'noQuorum' | 'locked' | 'leaderLacks' | 'wiped' };

export interface ProtocolDecision {
  readonly question: DecisionSubject;
  /** `open`: it waits for more answers. */
  readonly answer: 'yes' | 'no' | 'open';
  /** Independent of the answer, which may go against it when a rule is off or a reader decides. */
  readonly evidence: DecisionEvidence | null;
  /** It changed nothing, like an accepted heartbeat. */
  readonly isRoutine?: boolean;
}

export interface DecisionView extends ProtocolDecision {
  /** Who decided. */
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

/** A row for each half of a configuration. */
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

/** A count in which these servers have said yes, and the others nothing yet. */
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

/** Counts the copies that the leader knows of, not those that exist. */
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

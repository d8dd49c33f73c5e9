/**
 * The decisions of a server, and how Raft makes them. Each sees the server and the message it is about. A user can
 * override one through `EffectSink.decide`. Raft's answer is computed first, with its rule, so that both can be
 * compared; a different answer is reported as the rule `overruled`.
 */
import { highestValueOnQuorum, isQuorum, type ServerId } from './configuration';
import { entryAt, isUpToDate, type LogIndex, type Term } from './log';
import type { AppendEntries, RequestVote } from './message';
import { isRuleDisabled } from './options';
import type { RuleId } from './rule-catalog';
import { mayStartElection, type RaftServer, snapshotLastIndex } from './server';

interface Decision<Message, Answer> {
  readonly message: Message;
  readonly answer: Answer;
}

export interface RaftDecisions {
  /** Whether the candidate gets the vote (§5.2, §5.4.1). */
  readonly grantVote: Decision<RequestVote, boolean>;
  /** Whether to start an election now that the timer has expired (§5.2). */
  readonly standForElection: Decision<null, boolean>;
  /** The term in which a candidate asks for votes (§5.2). */
  readonly electionTerm: Decision<null, Term>;
  /** Who a new candidate votes for, or null for nobody (§5.2). */
  readonly candidateVote: Decision<null, ServerId | null>;
  /** Whether a candidate has enough votes to become the leader (§5.2). */
  readonly countVotes: Decision<null, boolean>;
  /** Whether to accept an AppendEntries request (§5.1, §5.3). */
  readonly acceptEntries: Decision<AppendEntries, boolean>;
  /** The last index to keep before appending the leader's entries (§5.3). */
  readonly keepEntries: Decision<AppendEntries, LogIndex>;
  /** The leader's new commitIndex (§5.3, §5.4.2). */
  readonly commitEntries: Decision<null, LogIndex>;
  /** Whether a write to disk holds the new term, vote or log (Figure 2, State). */
  readonly storeTerm: Decision<null, boolean>;
  readonly storeVote: Decision<null, boolean>;
  readonly storeLog: Decision<null, boolean>;
  /** The last index that a snapshot covers (§7). */
  readonly takeSnapshot: Decision<null, LogIndex>;
}

export type DecisionId = keyof RaftDecisions;
export type DecisionMessage<D extends DecisionId> = RaftDecisions[D]['message'];
export type DecisionAnswerOf<D extends DecisionId> = RaftDecisions[D]['answer'];

/** An answer to one of the decisions, as data. */
export type DecisionAnswer = {
  readonly [D in DecisionId]: { readonly type: D; readonly answer: DecisionAnswerOf<D> };
}[DecisionId];

/** An answer and the rule that requires it. */
export interface AnswerWithRule<Answer> {
  readonly answer: Answer;
  readonly rule: RuleId;
}

export type DecisionFunctions = {
  readonly [D in DecisionId]: (
    server: Readonly<RaftServer>,
    message: DecisionMessage<D>,
  ) => AnswerWithRule<DecisionAnswerOf<D>>;
};

const verdict = <Answer>(answer: Answer, rule: RuleId): AnswerWithRule<Answer> => ({ answer, rule });

const store = (): AnswerWithRule<boolean> => verdict(true, 'persistBeforeSend');

const electionRule = ({ role }: Readonly<RaftServer>): RuleId =>
  role === 'candidate' ? 'electAgain' : 'beginElection';

/** How Raft decides, unless rules are switched off. */
export const RAFT_DECISION_FUNCTIONS: DecisionFunctions = {
  grantVote(server, request) {
    if (request.term < server.currentTerm) return verdict(false, 'refuseOlderTerm');
    const { votedFor, options } = server;
    if (votedFor !== null && votedFor !== request.from && !isRuleDisabled(options, 'voteTwice'))
      return verdict(false, 'refuseSecondVote');
    if (!isCandidateUpToDate(server, request)) return verdict(false, 'refuseStaleLog');
    return votedFor === request.from ? verdict(true, 'grantVoteAgain') : verdict(true, 'grantVote');
  },

  standForElection(server) {
    if (!mayStartElection(server)) return verdict(false, 'stayQuiet');
    return verdict(true, electionRule(server));
  },

  electionTerm: (server) => verdict(server.currentTerm + 1, electionRule(server)),

  candidateVote: ({ id }) => verdict(id, 'beginElection'),

  countVotes: (server) => (hasMajorityOfVotes(server) ? verdict(true, 'winElection') : verdict(false, 'countVote')),

  acceptEntries(server, request) {
    if (request.term < server.currentTerm && !isRuleDisabled(server.options, 'acceptStaleLeader'))
      return verdict(false, 'refuseOlderTerm');
    if (!passesConsistencyCheck(server, request)) return verdict(false, 'failConsistencyCheck');
    return request.entries.length === 0 ? verdict(true, 'acceptHeartbeat') : verdict(true, 'appendEntries');
  },

  keepEntries(server, { entries }) {
    const { log, options } = server;
    const base = snapshotLastIndex(server);
    for (const { index, term } of entries) {
      const present = entryAt(log, index);
      if (present === null) return verdict(log.index, 'appendEntries');
      if (index > base && present.term !== term && !isRuleDisabled(options, 'noTruncate')) {
        return verdict(index - 1, 'truncateConflict');
      }
    }
    return verdict(log.index, 'keepEntries');
  },

  /** Counts replicas only for entries from the current term. Earlier entries commit along with them. */
  commitEntries({ configuration, matchIndex, options, commitIndex, log, currentTerm }) {
    const index = highestValueOnQuorum(configuration, matchIndex, isRuleDisabled(options, 'quorumHalf'));
    if (index <= commitIndex) return verdict(commitIndex, 'commitByCounting');
    const isHeldBack = entryAt(log, index)?.term !== currentTerm && !isRuleDisabled(options, 'commitOldTerm');
    return isHeldBack ? verdict(commitIndex, 'holdBackOldTerm') : verdict(index, 'commitByCounting');
  },

  storeTerm: store,
  storeVote: store,
  storeLog: store,

  takeSnapshot: ({ lastApplied }) => verdict(lastApplied, 'takeSnapshot'),
};

/** Counts votes against all servers of the configuration, running or not (§5.2). */
export function hasMajorityOfVotes({ configuration, votesGranted, options }: Readonly<RaftServer>): boolean {
  return isQuorum(configuration, votesGranted, isRuleDisabled(options, 'quorumHalf'));
}

/** The election restriction (§5.4.1): a candidate's log must be at least as up to date as the voter's. */
export function isCandidateUpToDate(
  { log, options }: Readonly<RaftServer>,
  { lastLogTerm, lastLogIndex }: { readonly lastLogTerm: Term; readonly lastLogIndex: number },
): boolean {
  if (options.off.length > 0) {
    if (isRuleDisabled(options, 'noElectionRestriction')) return true;
    if (isRuleDisabled(options, 'lengthOnly')) return lastLogIndex >= log.index;
    if (isRuleDisabled(options, 'lastTermOnly')) return lastLogTerm >= log.term;
    if (isRuleDisabled(options, 'termAndLength')) return lastLogTerm >= log.term && lastLogIndex >= log.index;
  }
  return isUpToDate(lastLogTerm, lastLogIndex, log);
}

/** Entries covered by a snapshot are committed, so they match. */
function passesConsistencyCheck(server: Readonly<RaftServer>, { prevLogIndex, prevLogTerm }: AppendEntries): boolean {
  if (prevLogIndex < snapshotLastIndex(server)) return true;
  if (entryAt(server.log, prevLogIndex)?.term === prevLogTerm) return true;
  return isRuleDisabled(server.options, 'noConsistencyCheck');
}

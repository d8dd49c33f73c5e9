/** The server functions that a reader can write. Each makes one or more of Raft's decisions from plain values. */
import { type LogIndex, membersOf, type ServerId } from '../../engine/cluster-model';
import type { DecisionAnswerOf, DecisionId, DecisionMessage, RaftServer } from '../../engine/raft';
import { RAFT_DECISION_FUNCTIONS } from '../../engine/raft/decision-functions';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import type { UserFunctionServer } from './function-arguments';

/** What a server changes when it starts an election. */
type Candidacy = Pick<UserFunctionServer, 'currentTerm' | 'votedFor'>;

const DURABLE = ['currentTerm', 'votedFor', 'log'] as const;

/** A validator for each form of value that a function can return. */
const FORMS = {
  boolean: (found: unknown) => typeof found === 'boolean',
  index: (found: unknown, { log }: Readonly<RaftServer>) => isUpTo(found, log.index),
  candidacy: (found: unknown, { configuration }: Readonly<RaftServer>) => {
    if (found === null) return true;
    const { currentTerm, votedFor } = Object(found) as Partial<Candidacy>;
    const isServer = votedFor === null || membersOf(configuration).includes(votedFor as ServerId);
    return isUpTo(currentTerm, RUN_LIMITS.term) && isServer;
  },
  durable: (found: unknown) => Array.isArray(found) && found.every((part) => DURABLE.includes(part)),
};

const isUpTo = (found: unknown, most: number): boolean =>
  Number.isInteger(found) && (found as number) >= 0 && (found as number) <= most;

export interface UserFunctionSpec<Returned> {
  readonly returns: keyof typeof FORMS;
  /**
   * For each decision that the function makes, converts its return value into an answer. Undefined leaves the decision
   * to Raft.
   */
  readonly decides: { readonly [D in DecisionId]?: (returned: Returned) => DecisionAnswerOf<D> | undefined };
  /** The inverse of `decides`: the return value that produces these answers. */
  fromAnswers(answerTo: <D extends DecisionId>(decision: D) => DecisionAnswerOf<D>): Returned;
}

const yesOrNo = (decision: DecisionId): UserFunctionSpec<boolean> => ({
  returns: 'boolean',
  decides: { [decision]: (returned: boolean) => returned },
  fromAnswers: (answerTo) => answerTo(decision) as boolean,
});
const upTo = (decision: DecisionId): UserFunctionSpec<LogIndex> => ({
  returns: 'index',
  decides: { [decision]: (returned: LogIndex) => returned },
  fromAnswers: (answerTo) => answerTo(decision) as LogIndex,
});

const standForElection: UserFunctionSpec<Candidacy | null> = {
  returns: 'candidacy',
  decides: {
    standForElection: (returned) => returned !== null,
    electionTerm: (returned) => returned?.currentTerm,
    candidateVote: (returned) => returned?.votedFor,
  },
  fromAnswers: (answerTo) =>
    answerTo('standForElection')
      ? { currentTerm: answerTo('electionTerm'), votedFor: answerTo('candidateVote') }
      : null,
};

const persist: UserFunctionSpec<readonly (typeof DURABLE)[number][]> = {
  returns: 'durable',
  decides: {
    storeTerm: (returned) => returned.includes('currentTerm'),
    storeVote: (returned) => returned.includes('votedFor'),
    storeLog: (returned) => returned.includes('log'),
  },
  fromAnswers: () => DURABLE,
};

export const USER_FUNCTION_SPECS = {
  grantVote: yesOrNo('grantVote'),
  standForElection,
  countVotes: yesOrNo('countVotes'),
  acceptEntries: yesOrNo('acceptEntries'),
  keepEntries: upTo('keepEntries'),
  commitEntries: upTo('commitEntries'),
  persist,
  takeSnapshot: upTo('takeSnapshot'),
} as const;

export type UserFunctionId = keyof typeof USER_FUNCTION_SPECS;
export const USER_FUNCTION_IDS = Object.keys(USER_FUNCTION_SPECS) as readonly UserFunctionId[];

/** What a correct function would return. */
export function referenceReturnValue(
  id: UserFunctionId,
  server: Readonly<RaftServer>,
  message: DecisionMessage<DecisionId>,
): unknown {
  return USER_FUNCTION_SPECS[id].fromAnswers(
    (decision) => RAFT_DECISION_FUNCTIONS[decision](server, message as never).answer,
  );
}

/** Whether a value has a form that the function is allowed to return. */
export const isValidReturnValue = (id: UserFunctionId, returned: unknown, server: Readonly<RaftServer>): boolean =>
  FORMS[USER_FUNCTION_SPECS[id].returns](returned, server);

/** The source of a user function, and which function it is. */
export interface UserFunctionSource {
  readonly id: UserFunctionId;
  readonly source: string;
}

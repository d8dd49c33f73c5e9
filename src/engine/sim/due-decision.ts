/** Finds the next decision that a user can override, along with Raft's own answer. */
import type { ServerId } from '../cluster-model';
import type {
  AnswerWithRule,
  DecisionAnswer,
  DecisionAnswerOf,
  DecisionId,
  DecisionMessage,
  PersistentState,
  RaftServer,
} from '../raft';
import { advanceCluster } from './raft-adapter';
import { createRaftCluster } from './raft-cluster';
import type { Microseconds, Run } from './run';

export interface DueDecision<D extends DecisionId = DecisionId> {
  readonly decision: D;
  readonly at: Microseconds;
  /** The server that decides. */
  readonly by: ServerId;
  /** The contents of the server's disk. */
  readonly disk: Readonly<PersistentState>;
  /** The relevant parts of the server's in-memory state. */
  readonly server: Pick<RaftServer, 'role' | 'votesGranted' | 'matchIndex' | 'commitIndex' | 'configuration' | 'log'>;
  readonly message: DecisionMessage<D>;
  /** What Raft answers, and why. */
  readonly raftAnswer: AnswerWithRule<DecisionAnswerOf<D>>;
}

/** The first matching decision that the run doesn't already override, or null if none comes up by `until`. */
export function nextDueDecision(
  run: Run,
  until: Microseconds,
  isWanted: (due: DueDecision) => boolean,
): DueDecision | null {
  const cluster = createRaftCluster(run);
  let found: DueDecision | null = null;
  advanceCluster(
    cluster,
    run,
    until,
    () => found === null,
    (decision, raftAnswer, { id, role, votesGranted, matchIndex, commitIndex, configuration, log }, message) => {
      const server = {
        role,
        votesGranted: [...votesGranted],
        matchIndex: [...matchIndex],
        commitIndex,
        configuration,
        log,
      };
      const due = {
        decision,
        at: cluster.time,
        by: id,
        disk: cluster.hosts[id - 1].durable,
        server,
        message,
        raftAnswer,
      };
      if (found === null && isWanted(due)) found = due;
      return raftAnswer.answer;
    },
  );
  return found;
}

export const isRaftsAnswer = ({ raftAnswer }: DueDecision, answer: DecisionAnswer['answer']): boolean =>
  answer === raftAnswer.answer;

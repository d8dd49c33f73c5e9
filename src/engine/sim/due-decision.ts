/** Finds a decision that somebody makes in place of Raft, with what Raft itself would have answered. */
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
  /** What is on its disk. */
  readonly disk: Readonly<PersistentState>;
  /** The rest of what it knows. */
  readonly server: Pick<RaftServer, 'role' | 'votesGranted' | 'matchIndex' | 'commitIndex' | 'configuration' | 'log'>;
  readonly message: DecisionMessage<D>;
  /** What Raft answers, and why. */
  readonly raftAnswer: AnswerWithRule<DecisionAnswerOf<D>>;
}

/** The first wanted decision that no action of the run has made; null if there is none up to `until`. */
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

/** Finds the decisions that are up to the reader, and judges them by what Raft itself would have answered. */
import type { ServerId } from '../../engine/cluster-model';
import type { DecisionAnswer, DecisionAnswerOf, DecisionId, DecisionMessage, RuleId } from '../../engine/raft';
import type { RecordedAction, Run } from '../../engine/sim';
import { type DueDecision, isRaftsAnswer, nextDueDecision } from '../../engine/sim/due-decision';
import { type BeAServerLevel, type LevelDecisionKind, USER_PLAYED_SERVER_ID } from './level-types';

/** A decision that's due, with the answers that the reader can choose from. */
export type PendingLevelDecision = {
  readonly [D in LevelDecisionKind]: DueDecision<D> & { readonly choices: readonly DecisionAnswerOf<D>[] };
}[LevelDecisionKind];

export interface JudgedLevelDecision {
  readonly due: PendingLevelDecision;
  readonly answer: DecisionAnswer['answer'];
  readonly isRight: boolean;
}

export type LevelAnswers = readonly RecordedAction[];

/** The part of a run in which readers make decisions. */
export type LevelDefinition = Omit<BeAServerLevel, 'id'>;

/** A level's run, including the reader's decisions. */
export function levelRunWithAnswers({ run }: Pick<BeAServerLevel, 'run'>, answers: LevelAnswers): Run {
  return { ...run, actions: [...run.actions, ...answers].sort((a, b) => a.at - b.at) };
}

export function withLevelAnswer(
  answers: LevelAnswers,
  { decision, at, by }: PendingLevelDecision,
  answer: DecisionAnswer['answer'],
): LevelAnswers {
  const made = { type: decision, answer } as DecisionAnswer;
  return [...answers, { at, action: { type: 'decide', server: by, decision: made } }];
}

/**
 * The next decision that's up to a reader, or null if the level ends first.
 *
 * @param readers the servers that readers decide for
 */
export function nextPendingLevelDecision(
  level: LevelDefinition,
  answers: LevelAnswers,
  readers: readonly ServerId[] = [USER_PLAYED_SERVER_ID],
): PendingLevelDecision | null {
  const due = nextDueDecision(
    levelRunWithAnswers(level, answers),
    level.until,
    (one) =>
      readers.includes(one.by) &&
      one.at >= level.from &&
      (level.decides as readonly DecisionId[]).includes(one.decision) &&
      choicesOf(one).length > 1,
  );
  return due && ({ ...due, choices: choicesOf(due) } as PendingLevelDecision);
}

/** All of a level's decisions, assuming that each is made as Raft would make it. */
export function allLevelDecisions(level: BeAServerLevel): readonly PendingLevelDecision[] {
  const due = nextPendingLevelDecision(level, []);
  return due === null ? [] : [due, ...allLevelDecisions({ ...level, from: due.at + 1 })];
}

/** The plausible answers, both right and wrong. There are fewer than two if there's nothing to decide. */
function choicesOf({ decision, raftAnswer, server, message }: DueDecision): readonly DecisionAnswer['answer'][] {
  const { answer, rule } = raftAnswer;
  const { log, commitIndex, votesGranted } = server;
  const upTo = (...indexes: readonly unknown[]) => [...new Set(indexes as number[])].sort((a, b) => a - b);
  // An accepted heartbeat needs no decision, and neither does a candidate that has only its own vote.
  if (rule === 'acceptHeartbeat' || (decision === 'countVotes' && votesGranted.length < 2)) return [];
  if (decision === 'commitEntries') return upTo(commitIndex, answer, log.index);
  if (decision === 'keepEntries')
    return upTo((message as DecisionMessage<'keepEntries'>).prevLogIndex, answer, log.index);
  return [true, false];
}

export function judgedLevelDecisions(level: BeAServerLevel, answers: LevelAnswers): readonly JudgedLevelDecision[] {
  return answers.flatMap(({ action }, i) => {
    const due = nextPendingLevelDecision(level, answers.slice(0, i));
    if (due === null || action.type !== 'decide') return [];
    const { answer } = action.decision;
    return [{ due, answer, isRight: isRaftsAnswer(due, answer) }];
  });
}

/** The rule that explains Raft's answer. During joint consensus, a commit needs a majority of both configurations. */
export const ruleBehindDecision = ({ raftAnswer, server }: PendingLevelDecision): RuleId =>
  raftAnswer.rule === 'commitByCounting' && server.configuration.next !== null ? 'beginJoint' : raftAnswer.rule;

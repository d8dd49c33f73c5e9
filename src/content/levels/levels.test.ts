import { describe, expect, test } from 'vitest';
import { highestValueOnQuorum, termAt } from '../../engine/cluster-model';
import { findViolations } from '../../engine/invariants';
import { isUpToDate } from '../../engine/raft';
import { SECOND } from '../../engine/sim';
import {
  judgedLevelDecisions,
  type LevelAnswers,
  levelRunWithAnswers,
  nextPendingLevelDecision,
  type PendingLevelDecision,
  withLevelAnswer,
} from './judge-decisions';
import { type BeAServerLevel, USER_PLAYED_SERVER_ID } from './level-types';
import { LEVELS } from './levels';
import { consequenceOfMistake } from './mistake-consequences';

/** The decisions of a level if all answers are right, each with the answers before it. */
function decisionsOf(
  level: BeAServerLevel,
): readonly { readonly due: PendingLevelDecision; readonly before: LevelAnswers }[] {
  const found: { due: PendingLevelDecision; before: LevelAnswers }[] = [];
  for (let before: LevelAnswers = []; ;) {
    const due = nextPendingLevelDecision(level, before);
    if (due === null) return found;
    found.push({ due, before });
    before = withLevelAnswer(before, due, due.raftAnswer.answer);
  }
}

const wrongAnswers = ({ choices, raftAnswer }: PendingLevelDecision) =>
  choices.filter((choice) => choice !== raftAnswer.answer);

describe.each(LEVELS)('$id', (level) => {
  const decisions = decisionsOf(level);
  const all = decisions.reduce(
    (answers, { due }) => withLevelAnswer(answers, due, due.raftAnswer.answer),
    [] as LevelAnswers,
  );

  test('asks one to five questions, and breaks nothing if they are answered as Raft does', () => {
    expect(decisions.length).toBeGreaterThanOrEqual(1);
    expect(decisions.length).toBeLessThanOrEqual(5);
    expect(findViolations(levelRunWithAnswers(level, all), level.until + SECOND)).toEqual([]);
  });

  test('a decision that agrees with Raft leaves the rest of the run as it was', () => {
    const [{ due }] = decisions;
    const rules = ({ at, decision, raftAnswer }: PendingLevelDecision) => [
      Math.round(at / 1000),
      decision,
      raftAnswer.rule,
    ];
    const untouched = decisions.slice(1).map(({ due: next }) => rules(next));
    const later = decisionsOf({
      ...level,
      run: levelRunWithAnswers(level, withLevelAnswer([], due, due.raftAnswer.answer)),
    });
    expect(later.map(({ due: next }) => rules(next))).toEqual(untouched);
  });

  test('some mistake does harm that the reader sees', () => {
    const harms = decisions.flatMap(({ due, before }) =>
      wrongAnswers(due).map((answer) => consequenceOfMistake(level, withLevelAnswer(before, due, answer))),
    );
    expect(harms.some(({ type }) => type !== 'none')).toBe(true);
    for (const { at } of harms) expect(at).toBeGreaterThan(level.from);
  });
});

test('the levels that are about safety break a promise', () => {
  const breaks = LEVELS.filter((level) =>
    decisionsOf(level).some(({ due, before }) =>
      wrongAnswers(due).some(
        (answer) => consequenceOfMistake(level, withLevelAnswer(before, due, answer)).type === 'broken',
      ),
    ),
  );
  // Denying the only candidate a vote delays the election, but violates no safety property.
  expect(LEVELS.filter((level) => !breaks.includes(level)).map(({ id }) => id)).toEqual(['first-vote']);
});

test('what the reader did is found again in the run', () => {
  const level = LEVELS[1];
  const first = nextPendingLevelDecision(level, []);
  if (first === null) throw new Error('nothing to decide');
  const once = withLevelAnswer([], first, true);
  const second = nextPendingLevelDecision(level, once);
  if (second === null) throw new Error('nothing more to decide');
  const twice = withLevelAnswer(once, second, true);
  expect(judgedLevelDecisions(level, twice).map(({ answer, isRight }) => [answer, isRight])).toEqual([
    [true, true],
    [true, false],
  ]);
  expect(levelRunWithAnswers(level, twice).actions.filter(({ action }) => action.type === 'decide')).toHaveLength(2);
  expect(twice.every(({ action }) => 'server' in action && action.server === USER_PLAYED_SERVER_ID)).toBe(true);
});

/** The separate reasons to answer no, or not to commit the last entry. */
function objectionsTo(due: PendingLevelDecision): readonly string[] {
  const { disk, server } = due;
  const named = (objections: Record<string, boolean>) => Object.keys(objections).filter((name) => objections[name]);
  switch (due.decision) {
    case 'grantVote': {
      const { term, from, lastLogTerm, lastLogIndex } = due.message;
      return named({
        term: term < disk.currentTerm,
        vote: term === disk.currentTerm && disk.votedFor !== null && disk.votedFor !== from,
        log: !isUpToDate(lastLogTerm, lastLogIndex, disk.log),
      });
    }
    case 'acceptEntries': {
      const { term, prevLogIndex, prevLogTerm } = due.message;
      return named({ term: term < disk.currentTerm, gap: termAt(disk.log, prevLogIndex) !== prevLogTerm });
    }
    case 'commitEntries':
      return named({
        majority: highestValueOnQuorum(server.configuration, server.matchIndex) < disk.log.index,
        oldTerm: disk.log.term < disk.currentTerm,
      });
    default:
      return [];
  }
}

test('no question has two reasons for its answer', () => {
  const all = LEVELS.map((level) => [level.id, decisionsOf(level).map(({ due }) => objectionsTo(due))] as const);
  expect(all.filter(([, questions]) => questions.some(({ length }) => length > 1))).toEqual([]);
  expect(Object.fromEntries(all)).toMatchObject({ restart: [['vote']], 'figure-8': [['oldTerm']] });
});

test('to append after a gap loses a committed entry', () => {
  const level = LEVELS.find(({ id }) => id === 'missing-entries') as BeAServerLevel;
  const [{ due }] = decisionsOf(level);
  expect(consequenceOfMistake(level, withLevelAnswer([], due, true))).toMatchObject({
    violation: { property: 'leaderCompleteness' },
  });
});

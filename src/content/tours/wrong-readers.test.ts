/** Checks that the questions in the later tours catch readers who believe a wrong rule or are only guessing. */
import { greatestIndex, leastIndex, max, range } from 'd3';
import { describe, expect, test } from 'vitest';
import type { DecisionAnswer } from '../../engine/raft';
import { type Run, simulateRaftRun } from '../../engine/sim';
import { partsOf } from '../../steps/parts';
import { stepsOfLesson } from '../../steps/scenario-steps';
import type { Step } from '../../steps/step';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { tourText } from '../../testing/teaching/tour-helpers';
import { isAside } from '../course';
import { TOURS } from './catalog';

const tours = TOURS.slice(1).map(({ id }) => ({
  id,
  parts: partsOf(stepsOfLesson(lessonOrThrow(tourText(id, 'en')))),
}));
const turnsIn = (steps: readonly Step[]) => steps.filter(({ question }) => question?.turn);

function situationOf({ run, time, picture }: Step) {
  const { hosts, flights } = simulateRaftRun(run as Run, time);
  const { server: you } = hosts[(picture?.you ?? 1) - 1];
  const onMajorityOf = (voters: readonly number[]) =>
    max(range(you.log.index + 1), (index) =>
      voters.filter((id) => hosts[id - 1].server.log.index >= index).length > voters.length / 2 ? index : 0,
    ) ?? 0;
  return { you, onMajorityOf, message: flights.find(({ packet }) => packet.to === picture?.you)?.packet };
}

type Belief = (situation: ReturnType<typeof situationOf>) => DecisionAnswer | null;

/** How a reader who ignores each rule would answer. For unlisted rules, the wrong option itself turns the rule off. */
const BELIEFS: Readonly<Record<string, Belief | undefined>> = {
  noConsistencyCheck: () => ({ type: 'acceptEntries', answer: true }),
  overTruncate: ({ message }) =>
    message?.type === 'AppendEntries'
      ? { type: 'keepEntries', answer: message.prevLogIndex + message.entries.length }
      : null,
  lengthOnly: ({ you, message }) =>
    message?.type === 'RequestVote' ? { type: 'grantVote', answer: message.lastLogIndex >= you.log.index } : null,
  commitOldTerm: ({ you, onMajorityOf }) => ({ type: 'commitEntries', answer: onMajorityOf(you.configuration.voters) }),
  noPersistVote: ({ you, message }) =>
    message?.type === 'RequestVote' ? { type: 'grantVote', answer: message.term >= you.currentTerm } : null,
  ackBeforeFsync: () => ({ type: 'storeTerm', answer: false }),
  configJump: ({ you: { configuration }, onMajorityOf }) =>
    configuration.next && { type: 'commitEntries', answer: onMajorityOf(configuration.next) },
};

function misses(rule: string, turn: Step): boolean {
  const decision = JSON.stringify(BELIEFS[rule]?.(situationOf(turn)));
  return Object.values(turn.question?.turn?.detours ?? {}).some(({ run }) =>
    (run as Run).actions.some(({ at, action }) => {
      if (action.type === 'setOptions') return action.options.off.some((one) => one === rule);
      return at >= turn.time && action.type === 'decide' && JSON.stringify(action.decision) === decision;
    }),
  );
}

const refuted = tours.flatMap(({ parts }) =>
  parts.flatMap(({ title, steps }) =>
    [...new Set(steps.flatMap(({ run }) => run.config.options.off))].map((rule) => ({ title, rule, steps })),
  ),
);

test.each(refuted)('whoever keeps $rule misses a turn of $title', ({ rule, steps }) => {
  expect(turnsIn(steps).some((turn) => misses(rule, turn))).toBe(true);
});

test('a wrong rule is caught only where it decides otherwise than Raft', () => {
  const caught = (rule: string) =>
    refuted.flatMap((one) => (one.rule === rule ? turnsIn(one.steps).filter((turn) => misses(rule, turn)) : []));
  expect(caught('commitOldTerm').map(({ id }) => id)).toEqual(['turn-count']);
  expect(caught('lengthOnly').map(({ id }) => id)).toEqual(['turn-vote', 'turn-vote-3']);
});

interface Asked {
  readonly options: readonly string[];
  readonly right: number;
  /** The previous question in the same part. */
  readonly before?: Asked;
}

const isYesOrNo = (turn?: Asked): turn is Asked => turn?.options.join() === 'Yes,No';

/** Guessing strategies. Each returns an option's index, or null if it doesn't apply to the question. */
const PATTERNS: Readonly<Record<string, (turn: Asked) => number | null>> = {
  'the first': () => 0,
  'the second': () => 1,
  'the last': ({ options }) => options.length - 1,
  'the longest': ({ options }) => greatestIndex(options, ({ length }) => length) ?? 0,
  'the shortest': ({ options }) => leastIndex(options, ({ length }) => length) ?? 0,
  Yes: (turn) => (isYesOrNo(turn) ? 0 : null),
  No: (turn) => (isYesOrNo(turn) ? 1 : null),
  'first Yes, then No': (turn) => (isYesOrNo(turn) ? Number(turn.before !== undefined) : null),
  'first No, then Yes': (turn) => (isYesOrNo(turn) ? Number(turn.before === undefined) : null),
  'the opposite of the last answer': ({ before }) => (before ? Number(before.right === 0) : null),
  'the last answer again': ({ before }) => before?.right ?? null,
};

/** Each tour with its asides (as in embeds and lectures) and without them (as in the course). */
const readings = tours.flatMap(({ id, parts }) => [
  { id, parts },
  {
    id: `${id} without asides`,
    parts: parts.map((part) => ({ ...part, steps: part.steps.filter((step) => !isAside(id, step.id)) })),
  },
]);

describe.each(readings)('in $id', ({ parts }) => {
  const asked = parts.flatMap(({ steps }) =>
    turnsIn(steps).reduce<Asked[]>((earlier, { question }) => {
      const options = question?.options ?? [];
      const right = options.findIndex(({ correct }) => correct);
      return earlier.concat({ options: options.map(({ text }) => text), right, before: earlier.at(-1) });
    }, []),
  );

  test.each(Object.entries(PATTERNS))('picking %s gets two thirds at most', (_, pick) => {
    const tried = asked.filter((turn) => pick(turn) !== null);
    expect(tried.filter((turn) => pick(turn) === turn.right).length / tried.length).toBeLessThanOrEqual(2 / 3);
  });
});

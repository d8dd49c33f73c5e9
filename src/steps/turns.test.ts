import { beforeEach, describe, expect, test } from 'vitest';
import type { Run } from '../engine/sim';
import type { AppStore } from '../store';
import { storePlayback } from '../store/playback/store-playback';
import { createFakeEnvironment } from '../testing/fake-environment';
import { clusterFacts, lessonOrThrow } from '../testing/runs/scenario-helpers';
import { stepsOfLesson } from './scenario-steps';
import { createStepPlayer, pressNext, type StepPlayer } from './step-player';
import { parseStepPosition } from './step-position';
import { choiceOfClass } from './turns';

const firstCase = (rest: string) => `S1: 1 / S2: 1 2 / S3: 1 2, down
> Before.
> Asked.
S1 times out, until sent
turn S2: Do you vote?
- [ ] Yes
- [x] No
if Yes: Harm.
S2 grants the vote
go on
> Refused.
go on
${rest}
scene after a miss
S1: 1 2 / S2: 1 / S3: 1, down
S1 times out, until sent
> Asked again.
turn S2: Do you vote?
- [x] Yes
- [ ] No
if No: Nobody leads.
S2 refuses the vote
go on
> Granted.
go on`;

const STEPS = stepsOfLesson(lessonOrThrow(`${firstCase('')}\nscene\nservers 3\n> After.`));

let page: ReturnType<typeof createFakeEnvironment>['page'];
let store: AppStore;
let player: StepPlayer;

function begin(steps = STEPS): void {
  ({ page, store } = createFakeEnvironment({ hash: '#servers=3&seed=1&t=1' }));
  player = createStepPlayer(storePlayback(store), steps, { first: 1 });
}

/** The sentence and the roles on stage once an animation has ended. */
function after(animation: () => unknown): string {
  animation();
  while (player.position().goal !== null) page.pass(100);
  const { roles } = clusterFacts(store.getState().session.run as Run, store.time());
  return `${player.steps[player.position().index].sentence.text} ${roles}`;
}

const choose = (option: number) => after(() => player.choose(option));
const next = () => after(player.next);

beforeEach(() => begin());

test('a turn takes two steps, and Next skips it', () => {
  expect(STEPS.map(({ sentence }) => sentence.text)).toEqual(['Before.', 'Asked.', 'Refused.', 'After.']);
  expect([next(), next()]).toEqual(['Refused. c3 f3 down', 'After. f0 f0 f0']);
});

test('the right choice goes on without a second case', () => {
  expect([choose(1), next()]).toEqual(['Refused. c3 f3 down', 'After. f0 f0 f0']);
});

test('a wrong choice is played and taken back, and gets the second case', () => {
  expect([choose(0), next(), choose(1), next(), choose(1), next(), choose(0), next()]).toEqual([
    'Harm. l3 f3 down',
    'Asked. c3 f2 down',
    'Refused. c3 f3 down',
    'Asked again. c3 f2 down',
    'Nobody leads. c3 f3 down',
    'Asked again. c3 f2 down',
    'Granted. l3 f3 down',
    'After. f0 f0 f0',
  ]);
  expect(player.steps.map(({ id }) => id)).toEqual(STEPS.map(({ id }) => id));
});

test('after a wrong Yes or No, the reader’s Next plays the correct answer and then the second case', () => {
  const press = () => after(() => pressNext(player));
  expect([choose(0), press(), press(), choose(1), press()]).toEqual([
    'Harm. l3 f3 down',
    'Refused. c3 f3 down',
    'Asked again. c3 f2 down',
    'Nobody leads. c3 f3 down',
    'Granted. l3 f3 down',
  ]);
});

test('a choice is played as an animation, on one run', () => {
  player.choose(0);
  const { motion } = player.progress.getSnapshot();
  expect(player.position().goal).toBe(2);
  expect(motion?.from.run).toBe(motion?.to.run);
});

test('after a wrong choice, Next at the question shows the right one', () => {
  choose(0);
  expect([after(player.back), next()]).toEqual(['Asked. c3 f2 down', 'Refused. c3 f3 down']);
});

test('a turn begins anew for whoever comes to it again', () => {
  choose(0);
  expect([after(player.back), after(player.back), next()]).toEqual([
    'Asked. c3 f2 down',
    'Before. f2 f2 down',
    'Asked. c3 f2 down',
  ]);
  expect(player.position().turn).toBeUndefined();
  choose(0);
  player.goTo(1);
  expect(player.steps).toBe(STEPS);
});

test('where the scene goes on, its answer comes once more after the second case', () => {
  begin(stepsOfLesson(lessonOrThrow(firstCase('> Then.'))));
  const told = [choose(0), next(), next(), next(), choose(0), next(), next()];
  expect(told.slice(-3)).toEqual(['Granted. l3 f3 down', 'Refused. c3 f3 down', 'Then. c3 f3 down']);
});

test('a lesson that ends with a turn still has its second case', () => {
  begin(stepsOfLesson(lessonOrThrow(firstCase(''))));
  expect([choose(0), next(), next(), next(), next()].at(-1)).toBe('Granted. l3 f3 down');
  expect(player.next()).toBe(false);
});

test('another window follows the choice', () => {
  choose(0);
  const sent = parseStepPosition(JSON.parse(JSON.stringify(player.position())));
  begin();
  if (sent) player.follow(sent);
  expect(player.steps[player.position().index].sentence.text).toBe('Harm.');
});

describe('the class', () => {
  const choiceOf = (votes: number[]) => choiceOfClass(player.steps, player.position(), votes);

  test('gets the option with the most votes, and in a tie the wrong one', () => {
    expect([[3, 9], [9, 3], [5, 5], [0, 0], []].map(choiceOf)).toEqual([1, 0, 0, null, null]);
  });

  test('gets its choice only once', () => {
    choose(0);
    next();
    expect(choiceOf([9, 3])).toBeNull();
  });
});

test.each([
  [0, 'Harm.'],
  [2, 'Other harm.'],
])('wrong option %i plays its own outcome', (option, caption) => {
  const text = firstCase('').replace(
    '- [x] No',
    '- [x] No\n- [ ] Maybe\nif Maybe: Other harm.\nS2 grants the vote\ngo on',
  );
  begin(stepsOfLesson(lessonOrThrow(text)));
  expect(choose(option)).toBe(`${caption} l3 f3 down`);
});

import { expect, test } from 'vitest';
import { type Action, createRaftRun } from '../../engine/sim';
import type { RaftTrace } from '../../engine/trace/trace-types';
import { BOARD_TEXTS } from '../../i18n';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { warningsOfTalk } from './warnings-of-talk';

const talk = (server: number, ...others: number[]): Action[] => others.map((to) => ({ type: 'talk', server, to }));
const crash = (server: number): Action => ({ type: 'crash', server });

const elected: Action[] = [
  ...talk(1, 2, 3, 4, 5),
  { type: 'submit', server: 1, operation: { type: 'put', key: 'x', value: 'tea' } },
  ...talk(1, 2),
];
const replaced = [...elected, ...talk(5, 3, 4), crash(5)];
const restarted: Action[] = [...replaced, crash(1), { type: 'restart', server: 1 }];
const won = 'S5 already won term 2.';

test.each<[Action[], number, number, string[]]>([
  [[], 1, 2, []],
  [elected, 1, 3, []],
  [elected, 5, 3, []],
  [elected, 5, 2, ['S2 will say no because its own log is longer.']],
  [replaced, 1, 3, ['S3 will reject them because it’s already in term 2.']],
  [replaced, 1, 5, ['There will be no answer because S5 is down.']],
  [restarted, 1, 2, [won, 'Ask S2 now, then again to start term 3.']],
  [
    restarted,
    1,
    3,
    [won, 'S3 will say no because it already voted for S5.', 'Ask S3 now, then again to start term 3.'],
  ],
  [[...restarted, ...talk(1, 3)], 1, 3, []],
])('a drag warns of a wasted move (%#)', async (actions, from, to, warnings) => {
  const { store } = createFakeEnvironment({ reduced: true });
  store.openRun(createRaftRun(1), 0);
  for (const action of actions) expect(store.act(action).ok).toBe(true);
  const { trace } = store.getState().session;
  expect(warningsOfTalk(trace as RaftTrace, store.time(), from, to, await BOARD_TEXTS.load('en'))).toEqual(warnings);
  store.dispose();
});

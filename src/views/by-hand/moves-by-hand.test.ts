import { expect, test } from 'vitest';
import { defaultRunConfig, MILLISECOND } from '../../engine/sim';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { type ActionAt, ledTrace } from '../../testing/runs/led-trace';
import { labelOfTalk } from './moves-by-hand';

const created: ActionAt[] = [[200, { type: 'addServer' }]];
const addedWithoutS2: ActionAt[] = [
  ...created,
  [201, { type: 'isolate', server: 2 }],
  [202, { type: 'changeMembers', server: 1, voters: [1, 2, 3, 4, 5, 6], joint: false }],
];
const options = { ...defaultRunConfig().options, priorities: [1, 0, 1, 1, 1] };

test.each<[ActionAt[], number, number | null, string | null]>([
  [created, 6, 2, 'S6 isn’t a voter in its own configuration'],
  [created, 6, null, 'S6 isn’t a voter in its own configuration'],
  [created, 2, 6, 'S6 isn’t a voter in S2’s configuration'],
  [addedWithoutS2, 2, 6, 'S6 isn’t a voter in S2’s configuration'],
  [[[200, { type: 'setOptions', options }]], 2, 3, 'S2 has priority 0, so it never starts an election'],
  [[], 2, 2, null],
])('a refused drag names the server that’s in the way (%#)', (actions, from, to, label) => {
  const { store } = createFakeEnvironment({ reduced: true });
  store.openRun(ledTrace(...actions).run, 350 * MILLISECOND);
  expect(labelOfTalk(store.getState().session.trace, store.frame(), from, to, loadAllTextsSync('en'))).toBe(label);
  store.dispose();
});

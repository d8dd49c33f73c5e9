import { expect, test } from 'vitest';
import { simulateRaftRun } from '../../engine/sim';
import { runOfScenario } from '../../testing/runs/simulator-test-helpers';
import { localizeRunValues } from './localize-run';

test('whoever takes over a chapter in Chinese finds Chinese words, in the same run', () => {
  const words = { tea: '茶' };
  const run = runOfScenario('three-servers');
  const valuesIn = (one: typeof run) => simulateRaftRun(one, 250_000).hosts.map(({ store }) => store.values.get('x'));
  expect(valuesIn(run)).toEqual(['tea', 'tea', 'tea']);
  expect(valuesIn(localizeRunValues(run, words) as typeof run)).toEqual(['茶', '茶', '茶']);
  expect(localizeRunValues(run, {})).toEqual(run);
});

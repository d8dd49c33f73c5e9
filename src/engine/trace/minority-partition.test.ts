import { expect, test } from 'vitest';
import { compileScenario } from '../scenario-text';
import { frameAt } from './frame-at';
import { minorityPartition } from './minority-partition';
import { createTrace } from './trace-operations';

test.each([
  ['servers 5\nelect S2', [2, 3]],
  ['servers 5\nelect S5', [4, 5]],
  ['servers 3\nelect S2', [2]],
  ['servers 4\nelect S1', [1]],
  ['servers 7\nelect S4', [4, 5, 6]],
  ['servers 5\nelect S1\ncrash S4', [1]],
  ['servers 5', [1, 2]],
])('after %j, the minority is %j', (text, minority) => {
  const scenario = compileScenario(text);
  if (!scenario.ok) throw new Error(scenario.error.type);
  const { run, end } = scenario.value;
  expect(minorityPartition(frameAt(createTrace(run), end)).groups).toEqual([minority]);
});

import { expect, test } from 'vitest';
import { TraceLinearizabilityChecker } from './linearizability-checker';

/** Checks six concurrent writes, followed by a read of a value that nobody wrote. */
function checkImpossibleRead(maxSteps?: number) {
  const checker = new TraceLinearizabilityChecker(maxSteps);
  const writers = ['C1', 'C2', 'C3', 'C4', 'C5', 'C6'];
  let line = 0;
  for (const client of writers) checker.invoke(++line, { client, op: 1, f: 'put', key: 'x', value: client });
  for (const client of writers) checker.return(++line, { client, op: 1, status: 'ok' });
  checker.invoke(++line, { client: 'C7', op: 1, f: 'get', key: 'x' });
  checker.return(++line, { client: 'C7', op: 1, status: 'ok', value: 'other' });
  return checker.check();
}

test('a search that runs out of steps fails instead of accepting the history', () => {
  expect(checkImpossibleRead()).toMatchObject([{ rule: 'linearizability', line: 13 }]);
  expect(() => checkImpossibleRead(20)).toThrow('gave up after 20 steps');
});

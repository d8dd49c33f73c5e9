import { expect, test } from 'vitest';
import { transitionAt } from '../../engine/trace/trace-operations';
import { createFakeEnvironment } from '../../testing/fake-environment';

test('Next reaches a lost write in a few dozen steps, and Previous retraces them', () => {
  const { store } = createFakeEnvironment({ hash: '#run=Acvb6dkQk9mcEyevjAURKfxgI6qzABKd&t=332.5' });
  const times: number[] = [];
  const isLost = () => transitionAt(store.getState().session.trace, store.time())?.rules.includes('truncateConflict');
  while (!isLost() && times.length < 50) {
    store.stepEvent(1, true);
    times.push(store.time());
  }
  expect(times.length).toBe(26);
  for (const time of times.toReversed().slice(1)) {
    store.stepEvent(-1, true);
    expect(store.time()).toBe(time);
  }
});

test('in an idle cluster, Next and Previous step through the heartbeats', () => {
  const { store } = createFakeEnvironment({ hash: '#run=Af8CMwaQAETt&t=600' });
  const [first, second, back] = ([1, 1, -1] as const).map((direction) => {
    store.stepEvent(direction, true);
    return store.time();
  });
  expect(second).toBeGreaterThan(first);
  expect(second).toBeLessThan(700_000);
  expect(back).toBe(first);
});

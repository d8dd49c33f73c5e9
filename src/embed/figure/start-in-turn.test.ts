import { expect, onTestFinished, test, vi } from 'vitest';
import { startInTurn } from './start-in-turn';

/** Adds figures that are out of view, and returns the list that their work is recorded in. */
function addFigures(...names: string[]) {
  vi.useFakeTimers();
  const work: string[] = [];
  const cancels = names.map((name) =>
    startInTurn(
      document.createElement('div'),
      () => work.push(`prepare ${name}`),
      () => work.push(`start ${name}`),
    ),
  );
  onTestFinished(() => {
    for (const cancel of cancels) cancel();
    vi.useRealTimers();
  });
  return { work, cancels };
}

test('each task compiles or draws just one figure, and a removed figure gets none', () => {
  const { work, cancels } = addFigures('A', 'B', 'C');
  cancels[1]();
  const tasks: string[][] = [work.splice(0)];
  while (vi.getTimerCount() > 0) {
    vi.advanceTimersToNextTimer();
    tasks.push(work.splice(0));
  }
  expect(tasks).toEqual([[], ['prepare A'], ['start A'], ['prepare C'], ['start C'], []]);
});

test('printing starts every figure at once', () => {
  const { work } = addFigures('A', 'B');
  dispatchEvent(new Event('beforeprint'));
  vi.runAllTimers();
  expect(work).toEqual(['start A', 'start B']);
});

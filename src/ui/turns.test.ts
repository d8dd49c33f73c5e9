// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';

/** Whether it resolves without another task. */
async function isAtOnce(turn: Promise<void>): Promise<boolean> {
  let isDone = false;
  void turn.then(() => {
    isDone = true;
  });
  for (let i = 0; i < 10; i++) await Promise.resolve();
  const found = isDone;
  await turn;
  return found;
}

test('a part waits for a task of its own only once a drawing has gone', async () => {
  // The module remembers the drawing, and other files share it.
  vi.resetModules();
  const { lateTurn, nextTask } = await import('./turns');
  vi.resetModules();
  expect(await isAtOnce(lateTurn())).toBe(true);
  const drawn = Object.assign(document.createElement('div'), { id: 'drawn' });
  document.body.append(drawn);
  expect(await isAtOnce(lateTurn())).toBe(true);
  drawn.remove();
  expect(await isAtOnce(lateTurn())).toBe(false);
  await nextTask();
});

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

/** The module looks for the drawing when it loads, and other files share it. */
async function loadAnew() {
  vi.resetModules();
  const turns = await import('./turns');
  vi.resetModules();
  return turns;
}

test('a part waits for a task of its own only once a drawing has gone', async () => {
  expect(await isAtOnce((await loadAnew()).lateTurn())).toBe(true);
  const drawn = Object.assign(document.createElement('div'), { id: 'drawn' });
  document.body.append(drawn);
  const { lateTurn, nextTask } = await loadAnew();
  expect(await isAtOnce(lateTurn())).toBe(true);
  drawn.remove();
  expect(await isAtOnce(lateTurn())).toBe(false);
  await nextTask();
});

test('what is not in the first picture waits until the drawing has gone', async () => {
  const { afterDrawing, nextTask } = await loadAnew();
  expect(await isAtOnce(afterDrawing())).toBe(true);
  const drawn = Object.assign(document.createElement('div'), { id: 'drawn' });
  document.body.append(drawn);
  const load = vi.fn();
  const loaded = afterDrawing().then(load);
  document.body.appendChild(document.createElement('p')).remove();
  for (let i = 0; i < 5; i++) await nextTask();
  expect(load).not.toHaveBeenCalled();
  drawn.remove();
  await loaded;
  expect(load).toHaveBeenCalledOnce();
});

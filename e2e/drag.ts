/** Drags from one server to another. */
import { expect, type FrameLocator, type Page } from '@playwright/test';

type Scope = Page | FrameLocator;

export async function centerOf(scope: Scope, id: number) {
  const box = await scope.locator(`[data-server="${id}"] .hit`).boundingBox();
  if (box === null) throw new Error(`S${id} is not drawn`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Drags with the mouse, and doesn't let go. */
export async function beginDrag(page: Page, from: number, to: number, scope: Scope = page): Promise<void> {
  await scope.locator('.board-handles').waitFor({ state: 'attached' });
  const [start, end] = [await centerOf(scope, from), await centerOf(scope, to)];
  await page.mouse.move(start.x, start.y);
  await page.mouse.down();
  await page.mouse.move(end.x, end.y, { steps: 3 });
}

/** @param words the preview of the move, shown before the mouse button is released */
export async function drag(page: Page, from: number, to: number, words: string, scope: Scope = page): Promise<void> {
  await beginDrag(page, from, to, scope);
  await expect(scope.getByText(words, { exact: true })).toBeVisible();
  await page.mouse.up();
}

/** Like `drag`, with a finger. */
export async function swipe(page: Page, from: number, to: number, words: string): Promise<void> {
  const [start, end] = [await centerOf(page, from), await centerOf(page, to)];
  const touch = await page.context().newCDPSession(page);
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [start] });
  for (const point of [{ x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 }, end])
    await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [point] });
  await expect(page.getByText(words, { exact: true })).toBeVisible();
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await touch.detach();
}

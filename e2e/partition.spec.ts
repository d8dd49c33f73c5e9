import type { Page } from '@playwright/test';
import {
  entriesOf,
  expect,
  letSecondsPass,
  openAt,
  quietRun,
  runPaletteCommand,
  serverIdOf,
  serverLocator,
  serversInState,
  stepUntil,
  termOf,
  test,
  waitForPaint,
} from './helpers.ts';

test.use({ drawers: ['timeline', 'clients'] });

/** Sends a request with the field below the actions. */
async function ask(page: Page, id: number, operation: string): Promise<void> {
  const client = page.locator('.composer');
  await client.getByRole('combobox', { name: 'Target server' }).selectOption(`To S${id}`);
  await client.getByRole('textbox', { name: 'Operation' }).fill(operation);
  await client.getByRole('button', { name: 'Send' }).click();
  await expect(client.getByRole('textbox', { name: 'Operation' })).toHaveValue('');
}

test('two sides, two leaders: only the majority answers, and healing overwrites the rest @slow', async ({ page }) => {
  await openAt(page, quietRun(), 400);
  const old = await serverIdOf(serversInState(page, 'leader'));
  const minority = [old, (old % 5) + 1];
  const majority = [1, 2, 3, 4, 5].filter((id) => !minority.includes(id));

  await runPaletteCommand(page, 'Partition…');
  const dialog = page.getByRole('dialog', { name: 'Partition' });
  for (const id of [1, 2, 3, 4, 5]) {
    const side = minority.includes(id) ? 'A' : 'B';
    await dialog
      .getByRole('group', { name: `Side for S${id}` })
      .getByRole('radio', { name: side })
      .check();
  }
  await expect(dialog).toContainText('Side B has three of five, which is a majority.');
  await dialog.getByRole('button', { name: 'Partition', exact: true }).click();
  await expect(dialog).toBeHidden();
  const words = page.getByRole('region', { name: 'Text description of the cluster' });
  await expect(words).toContainText('The network is partitioned');

  await ask(page, old, 'x ← 1');
  await stepUntil(page, async () => (await serversInState(page, 'leader').count()) === 2);
  const leaders = await serversInState(page, 'leader').all();
  const ids = await Promise.all(leaders.map(serverIdOf));
  const elected = ids.find((id) => id !== old) ?? 0;
  expect(majority).toContain(elected);
  expect(await termOf(serverLocator(page, elected))).toBeGreaterThan(await termOf(serverLocator(page, old)));

  await ask(page, elected, 'y ← 2');
  await letSecondsPass(page, 1);
  const operations = page.getByRole('region', { name: 'Client' }).getByRole('listitem');
  await expect(operations.filter({ hasText: 'y←2' })).toContainText('ok, committed at');
  await expect(operations.filter({ hasText: 'x←1' })).toContainText('can’t commit');
  const doomed = (await entriesOf(page, old)).at(-1);
  expect(doomed).toContain('x←1');
  for (const id of majority) expect((await entriesOf(page, id)).join()).not.toContain('x←1');

  await page.getByRole('button', { name: 'Heal the network' }).click();
  await expect(words).not.toContainText('partitioned');
  await letSecondsPass(page, 1);
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  const log = await entriesOf(page, elected);
  expect(log.join()).toContain('y←2');
  expect(log).not.toContain(doomed);
  for (const id of [1, 2, 3, 4, 5]) expect(await entriesOf(page, id)).toEqual(log);
});

test('a line dragged across the picture cuts the network between the servers on both sides', async ({ page }) => {
  await openAt(page, quietRun(), 400);
  await page.getByRole('button', { name: 'Partition the network' }).click();
  await expect(page.getByText('Drag a line across the cluster to partition it.')).toBeVisible();
  await page.getByRole('button', { name: 'Heal the network' }).click();
  const middle = async (id: number) => {
    const box = await serverLocator(page, id).boundingBox();
    if (box === null) throw new Error(`S${id} has no place.`);
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  };
  const [top, right, low] = [await middle(1), await middle(2), await middle(3)];
  const x = (top.x + low.x) / 2;
  const stage = await page.locator('.stage').boundingBox();
  await page.mouse.move(x, (stage?.y ?? 0) + (stage?.height ?? 0) - 3);
  await page.mouse.down();
  await page.mouse.move(x, right.y, { steps: 4 });
  await page.mouse.move(x, top.y - 30, { steps: 4 });
  await page.mouse.up();
  expect(await page.evaluate(() => String(getSelection()))).toBe('');
  const words = page.getByRole('region', { name: 'Text description of the cluster' });
  await expect(words).toContainText(/The network is partitioned: .*S2 and S3/);
  const heal = page.getByRole('button', { name: 'Heal the network' });
  await heal.click();
  await expect(words).not.toContainText('partitioned');
  await waitForPaint(page);
  await expect(heal).toHaveCount(0);
});

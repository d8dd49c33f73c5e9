import type { Page } from '@playwright/test';
import { en, facts, matching, PARTITIONED } from '../src/testing/wording';
import {
  chooseFromMenu,
  entriesOf,
  expect,
  letSecondsPass,
  openAt,
  openSendForm,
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

test.use({ drawers: ['timeline'] });

/** Sends a request to a server with the sandbox's form. */
async function ask(page: Page, id: number, operation: string): Promise<void> {
  const client = await openSendForm(page);
  await client.getByRole('combobox', { name: en.client.target }).selectOption(String(id));
  await client.getByRole('textbox', { name: en.client.operation }).fill(operation);
  await client.getByRole('button', { name: en.client.send }).click();
  await expect(client.getByRole('textbox', { name: en.client.operation })).toHaveValue('');
}

test('two sides, two leaders: only the majority answers, and healing overwrites the rest @slow', async ({ page }) => {
  await openAt(page, quietRun(), 400);
  const old = await serverIdOf(serversInState(page, 'leader'));
  const minority = [old, (old % 5) + 1];
  const majority = [1, 2, 3, 4, 5].filter((id) => !minority.includes(id));

  await runPaletteCommand(page, en.commands.partition.label);
  const dialog = page.getByRole('dialog', { name: en.panels.panels.partition });
  for (const id of [1, 2, 3, 4, 5]) {
    const side = minority.includes(id) ? 'A' : 'B';
    await dialog
      .getByRole('group', { name: en.panels.partition.side(id) })
      .getByRole('radio', { name: side })
      .check();
  }
  await expect(dialog).toContainText(en.panels.partition.majority('B', [{ granted: 3, all: 5 }]));
  await dialog.getByRole('button', { name: en.panels.partition.apply, exact: true }).click();
  await expect(dialog).toBeHidden();
  const words = page.getByRole('region', { name: en.app.regions.describe });
  await expect(words).toContainText(PARTITIONED);

  await ask(page, old, 'x ← 1');
  await stepUntil(page, async () => (await serversInState(page, 'leader').count()) === 2);
  const leaders = await serversInState(page, 'leader').all();
  const ids = await Promise.all(leaders.map(serverIdOf));
  const elected = ids.find((id) => id !== old) ?? 0;
  expect(majority).toContain(elected);
  expect(await termOf(serverLocator(page, elected))).toBeGreaterThan(await termOf(serverLocator(page, old)));

  await ask(page, elected, 'y ← 2');
  await letSecondsPass(page, 1);
  const operations = page.getByRole('region', { name: en.app.regions.client }).getByRole('listitem');
  await expect(operations.filter({ hasText: 'y←2' })).toContainText(
    matching(en.client.outcome(facts({ outcome: 'ok' }))),
  );
  await expect(operations.filter({ hasText: 'x←1' })).toContainText(
    matching(en.client.outcome(facts({ outcome: 'stuck' }))),
  );
  const doomed = (await entriesOf(page, old)).at(-1);
  expect(doomed).toContain('x←1');
  for (const id of majority) expect((await entriesOf(page, id)).join()).not.toContain('x←1');

  await page.getByRole('button', { name: en.move.heal }).click();
  await expect(words).not.toContainText(PARTITIONED);
  await letSecondsPass(page, 1);
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  const log = await entriesOf(page, elected);
  expect(log.join()).toContain('y←2');
  expect(log).not.toContain(doomed);
  for (const id of [1, 2, 3, 4, 5]) expect(await entriesOf(page, id)).toEqual(log);
});

test('a line dragged across the picture cuts the network between the servers on both sides', async ({ page }) => {
  await openAt(page, quietRun(), 400);
  await chooseFromMenu(page, en.app.few.more, en.app.few.draw);
  await expect(page.getByText(en.notices.howToCut())).toBeVisible();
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
  const words = page.getByRole('region', { name: en.app.regions.describe });
  await expect(words).toContainText(
    en.decisionCard.spoken.partition([
      [1, 4, 5],
      [2, 3],
    ]),
  );
  const heal = page.getByRole('button', { name: en.move.heal });
  await heal.click();
  await expect(words).not.toContainText(PARTITIONED);
  await waitForPaint(page);
  await expect(heal).toHaveCount(0);
});

import type { Locator, Page } from '@playwright/test';
import { ANY, ANY_TEXT, en, facts, matching, messageLabel, startingWith } from '../src/testing/wording';
import {
  chooseFromMenu,
  displayedTime,
  expect,
  letSecondsPass,
  openAt,
  openInspector,
  openSendForm,
  quietRun,
  runPaletteCommand,
  serverIdOf,
  serverLocator,
  serversInState,
  stepUntil,
  termOf,
  test,
  timeInAddress,
  waitForPaint,
} from './helpers.ts';

test.use({ drawers: ['timeline'] });

const words = (page: Page): Locator => page.getByRole('region', { name: en.app.regions.describe });

/** The messages in the picture that are exposed as buttons. */
const messages = (page: Page): Locator =>
  page.getByRole('button', {
    name: matching(
      en.stage.describeMessage(facts({ kind: 'vote', message: facts({}) })).replace(en.stage.message.vote, ANY_TEXT),
    ),
  });

test('in the network panel, single directions are cut and held, and links lose messages', async ({ page }) => {
  await openAt(page, quietRun(), 400);
  const leader = await serverIdOf(serversInState(page, 'leader'));
  const other = (leader % 5) + 1;
  await runPaletteCommand(page, en.commands.timing.label);
  const panel = page.getByRole('dialog', { name: en.panels.panels.timing });
  await panel.getByText(en.panels.network.links).click();
  await panel.getByText(en.panels.sliders.more).click();
  const direction = (from: number, to: number) =>
    panel.getByRole('button', { name: `${en.panels.network.direction(from, to)}: ` });

  await direction(other, leader).click();
  await expect(direction(other, leader)).toHaveAccessibleName(
    en.common.labeled(en.panels.network.direction(other, leader), en.panels.network.states.cut),
  );
  await expect(words(page)).toContainText(en.stage.link('one', other, leader));
  await direction(other, leader).click();
  await expect(words(page)).not.toContainText(matching(en.stage.link('one', ANY, ANY)));

  await panel.getByRole('radio', { name: en.panels.network.modes.hold }).check();
  await direction(leader, other).click();
  await expect(words(page)).toContainText(en.stage.link('held', leader, other));
  await letSecondsPass(page, 1);
  await expect.poll(() => termOf(serverLocator(page, other))).toBeGreaterThan(1);
  await direction(leader, other).click();
  await expect(words(page)).not.toContainText(matching(en.stage.link('held', ANY, ANY)));

  await panel.getByRole('textbox', { name: en.panels.network.loss }).fill('140');
  await expect(panel.getByText(en.panels.faults.range('0', '100'))).toBeVisible();
  await panel.getByRole('textbox', { name: en.panels.network.loss }).fill('100');
  await panel.getByRole('textbox', { name: en.panels.network.duplication }).fill('0');
  await page.keyboard.press('Escape');
  await letSecondsPass(page, 1);
  // No message arrives any more, so no server can win an election.
  await stepUntil(page, async () => (await serversInState(page, 'candidate').count()) >= 3);
});

test('one link, a clock, and a disk can be changed', async ({ page }) => {
  await openAt(page, quietRun(), 400);
  await page.getByRole('button', { name: en.app.few.timing }).click();
  await page.getByLabel(en.panels.network.scope).selectOption(en.panels.network.both(1, 2));
  const latency = page.getByRole('slider', { name: en.panels.sliders.latency });
  const usual = await latency.inputValue();
  await latency.press('ArrowRight');
  await expect(words(page)).toContainText(en.stage.link('slow', 1, 2));
  await page.keyboard.press('Control+z');
  await expect(words(page)).not.toContainText(matching(en.stage.link('slow', ANY, ANY)));
  await expect(latency).toHaveValue(usual);
  // Frequent heartbeats keep the leader in charge once its clock is slow.
  await page.getByRole('slider', { name: en.panels.timing.heartbeat }).fill('3');
  await page.keyboard.press('Escape');

  const leader = await serverIdOf(serversInState(page, 'leader'));
  await page.keyboard.press(String(leader));
  const inspector = await openInspector(page);
  await inspector.getByRole('button', { name: en.commands.machine.label }).click();
  const machine = page.getByRole('dialog', { name: en.panels.panels.machine(leader) });
  await machine.getByRole('textbox', { name: en.panels.machine.rate }).fill('0.5');
  await machine.getByRole('textbox', { name: en.panels.machine.diskMin }).fill('30');
  await machine.getByRole('textbox', { name: en.panels.machine.diskMax }).fill('30');
  await page.keyboard.press('Enter');
  await openInspector(page);
  await expect(inspector).toContainText('0.5×');

  await page.keyboard.press('w');
  await goOnUntilWriting(page, inspector);
  await letSecondsPass(page, 1);
  await openSendForm(page);
  await expect(page.getByRole('region', { name: en.app.regions.client }).getByRole('listitem').last()).toContainText(
    matching(en.client.outcome(facts({ outcome: 'ok' }))),
  );
});

/** Steps until the leader writes to disk. */
async function goOnUntilWriting(page: Page, inspector: Locator): Promise<void> {
  for (let i = 0; i < 20; i++) {
    if (
      (await inspector.textContent())?.match(
        matching(en.inspector.app.server.diskBehind([en.common.entries(1, 1).replace('1', ANY_TEXT)], true)),
      )
    )
      return;
    await page.keyboard.press('>');
    await waitForPaint(page);
  }
  throw new Error('Nothing was ever written.');
}

/** Opens a cluster just after its leader, S1, has sent heartbeats. */
function openWithHeartbeats(page: Page) {
  const actions = [20_000, 400_000].map((at) => ({ at, action: { type: 'expireTimer', server: 1 } as const }));
  return openAt(page, { ...quietRun(), actions }, 401);
}

test('messages in transit are dropped, duplicated and delivered one by one', async ({ page }) => {
  await openWithHeartbeats(page);
  await expect.poll(() => messages(page).count()).toBeGreaterThanOrEqual(4);
  const inspector = await openInspector(page);
  await expect(page.getByRole('heading', { name: en.app.regions.inspector })).toBeFocused();
  const press = (name: string) => inspector.getByRole('button', { name, exact: true }).click();

  const before = await messages(page).count();
  await messages(page).first().focus();
  await page.keyboard.press('Enter');
  await expect(inspector).toContainText(en.messageSymbolNames.append);
  await press(en.inspector.app.message.buttons.duplicate);
  await expect.poll(() => messages(page).count()).toBe(before + 1);
  await press(en.inspector.app.message.buttons.drop);
  await expect.poll(() => messages(page).count()).toBe(before);
  await expect(inspector).toContainText(en.inspector.app.message.gone);

  await page.keyboard.press('.');
  await expect(page.locator('[data-message].is-selected')).toBeVisible();
  const now = await displayedTime(page);
  await press(en.inspector.app.message.buttons.deliver);
  await page.keyboard.press('>');
  await waitForPaint(page);
  expect(timeInAddress(page)).toBeLessThan(now + 2);
  await expect(inspector).toContainText(en.inspector.app.message.gone);

  await page.keyboard.press('.');
  await page.keyboard.press('x');
  await expect(page.getByRole('region', { name: en.app.regions.why })).toContainText(
    matching(
      en.simulatorEventExplanations.drop.why(facts({})),
      en.simulatorEventExplanations.lose.why(facts({ heartbeat: true, reason: 'dropped' })),
    ),
  );
});

test('a click selects a message, and its menu acts on it', async ({ page }) => {
  await openWithHeartbeats(page);
  await page.keyboard.press('>');
  await page.getByRole('button', { name: en.tables.timeline.zoomIn }).click();
  await waitForPaint(page);
  const message = messages(page).first();
  const name = (await message.getAttribute('aria-label')) ?? '';
  await message.click({ button: 'right' });
  const card = page.locator('.selection-card');
  await expect(card.locator('dt').first()).toHaveText('term');
  await card.getByRole('button', { name: en.commands.drop.label }).click();
  await waitForPaint(page);
  await expect(page.getByRole('button', { name, exact: true })).toHaveCount(0);
});

test('a click selects a moving message', async ({ page }) => {
  const run = quietRun();
  // A message takes a minute of real time, so that even a slow machine clicks it in time.
  const network = { ...run.config.network, latency: { min: 300_000, max: 300_000 } };
  const actions = [{ at: 20_000, action: { type: 'expireTimer', server: 1 } as const }];
  await openAt(page, { ...run, config: { ...run.config, network }, actions }, 140);
  await chooseFromMenu(page, startingWith(en.app.transport.speed), '1/100');
  await page.keyboard.press('[');
  const inspector = await openInspector(page);
  await expect(inspector).toBeVisible();
  const box = await page.getByRole('button', { name: messageLabel('vote', 1, 3, 1) }).boundingBox();
  if (box === null) throw new Error('There is no such message.');
  await page.keyboard.press('k');
  await expect.poll(() => displayedTime(page)).toBeGreaterThan(140);
  await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  await expect(inspector.getByRole('heading', { name: en.messageSymbolNames.vote })).toBeVisible();
  await expect(inspector).toContainText('candidateId');
  await page.keyboard.press('x');
  await expect(inspector).toContainText(en.inspector.app.message.gone);
});

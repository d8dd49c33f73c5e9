/** Sandbox features beyond the basic demo: pending requests, reads, clickable marks, and suggested actions. */
import type { Locator, Page } from '@playwright/test';
import { type Action, MILLISECOND, type Run, withRecordedAction } from '../src/engine/sim/index.ts';
import { en, exactly, facts, inOrder, narration, startingWith } from '../src/testing/wording';
import {
  actOnServer,
  chooseFromMenu,
  expect,
  letSecondsPass,
  openAt,
  openPage,
  openSendForm,
  quietRun,
  serverLocator,
  test,
  waitForPaint,
} from './helpers.ts';

type Timed = readonly [milliseconds: number, action: Action];

/** A run of five servers in which S1 is the leader from about 50 ms on. */
const runWith = (...actions: Timed[]): Run =>
  [[20, { type: 'expireTimer', server: 1 }] as Timed, ...actions].reduce(
    (run, [at, action]) => withRecordedAction(run, at * MILLISECOND, action),
    quietRun(),
  );

const write = (at: number, value: string, to: number): Timed => [
  at,
  { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value }, to, once: true },
];

const sentenceOf = (page: Page) => page.locator('.why__sentence');

const play = (page: Page) => page.getByRole('button', { name: en.app.transport.play, exact: true }).click();

async function send(page: Page, operation: string): Promise<void> {
  await (await openSendForm(page)).getByLabel(en.client.operation).fill(operation);
  await page.getByRole('button', { name: en.client.send, exact: true }).click();
}

test('a write that waits for a leader is shown, and goes before the next one', async ({ page }) => {
  await openAt(page, runWith([200, { type: 'crash', server: 1 }], [210, { type: 'expireTimer', server: 2 }]), 205);
  await send(page, 'x←3');
  await expect(page.locator('.stage-svg')).toContainText('x←3');
  await play(page);
  await expect(page.getByRole('button', { name: en.move.crash(2) })).toBeVisible();
  await send(page, 'x←5');
  await expect(serverLocator(page, 2)).toHaveAccessibleName(inOrder(en.stage.holds(['x = 5']), 'x←3', 'x←5'));
});

test('writes that wait for a leader reach it in the order in which they were sent', async ({ page }) => {
  await openAt(page, runWith([200, { type: 'crash', server: 1 }]), 205);
  await page.locator('#stage').press('ArrowRight');
  await send(page, 'x←3');
  await page.getByRole('button', { name: en.move.write(), exact: true }).click();
  await send(page, 'x←5');
  await expect(page.getByText(en.notices.queued({ count: 2 }))).toBeVisible();
  await play(page);
  await expect(serverLocator(page, 2)).toHaveAccessibleName(inOrder(en.stage.holds(['x = 5']), 'x←3', 'x←8', 'x←5'));
});

test('the menus have at most 39 items', async ({ page }) => {
  await openAt(page, runWith(), 400);
  const buttons = await page.locator('[aria-haspopup="menu"]').all();
  let count = 0;
  const countItems = async (opener: Locator) => {
    await opener.click();
    await expect(page.getByRole('menu')).toBeVisible();
    await expect(page.locator('[role="menu"] [aria-haspopup="menu"]')).toHaveCount(0);
    count += await page.locator('[role^="menuitem"]').count();
    await page.keyboard.press('Escape');
  };
  for (const opener of buttons) await countItems(opener);
  await serverLocator(page, 2).click();
  await countItems(page.locator('.selection-card').getByRole('button', { name: en.app.few.more }));
  expect(count).toBeLessThanOrEqual(39);
});

test('a selection ends with its action', async ({ page }) => {
  await openAt(page, runWith(), 200);
  await actOnServer(page, 3, en.commands.isolate.states![0]);
  await expect(page.locator('[data-crash]')).toHaveText(en.move.crash(1));
});

test('one drag narrows the timeouts, and is one action; then the votes split', async ({ page }) => {
  await openAt(page, runWith(), 400);
  await page.getByRole('button', { name: en.app.few.timing }).click();
  const longest = page.getByRole('slider', { name: en.panels.timing.electionMax });
  const drag = async () => {
    await longest.hover({ position: { x: 170, y: 16 } });
    const { x, y, width } = (await longest.boundingBox()) ?? { x: 0, y: 0, width: 0 };
    await page.mouse.down();
    await page.mouse.move(x + width * 0.39, y + 16, { steps: 8 });
    await page.mouse.up();
    await expect(sentenceOf(page)).toContainText(inOrder('150 ms', '151 ms'));
  };
  await drag();
  await page.getByRole('button', { name: en.commands.undo.label }).click();
  await expect(longest).toHaveAttribute('aria-valuetext', /^150–300/);
  await drag();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: en.move.crash(1) })
    .click();
  await play(page);
  const { says } = en.trouble.similarTimeouts(facts({ timing: facts({ electionMin: 150_000, electionMax: 151_000 }) }));
  await page.waitForFunction((text) => document.querySelector('.why__sentence')?.textContent?.includes(text), says);
});

test('a laptop has room for six recent entries, or for the diagram, next to the sliders', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openAt(page, runWith([100, { type: 'setClients', interval: 100 * MILLISECOND }]), 5000);
  await page.getByRole('button', { name: en.app.few.timing }).click();
  await expect(page.getByRole('slider', { name: en.panels.sliders.latency })).toBeVisible();
  await waitForPaint(page);
  const readable = page.locator('[data-cell] .entry__command').filter({ hasNotText: '…' });
  await expect.poll(async () => Math.ceil((await readable.count()) / 5)).toBeGreaterThanOrEqual(6);
  await chooseFromMenu(page, startingWith(en.app.tools.label), en.app.tools.names.diagram);
  await page.locator('.drawer--diagram').click({ trial: true });
  await expect(page.getByRole('slider', { name: en.panels.sliders.latency })).toBeVisible();
});

test('selecting the leader draws both pointers for every follower', async ({ page }) => {
  await openAt(page, runWith(write(100, '2', 1)), 400);
  const pointers = page.locator('.stage-svg path[class*="pointer"]');
  await expect(pointers).toHaveCount(0);
  await serverLocator(page, 1).click();
  await expect(pointers).toHaveCount(8);
});

test('the syntax hint stays clear of the narration', async ({ page }) => {
  await openAt(page, runWith(), 400);
  await send(page, '= =');
  const hint = await page.locator('.field__fault:not(:empty)').evaluate((one) => one.getBoundingClientRect().left);
  expect(await sentenceOf(page).evaluate((one) => one.getBoundingClientRect().right)).toBeLessThanOrEqual(hint);
});

test('the client stops asking a server that no longer leads', async ({ page }) => {
  const run = runWith(
    write(100, '2', 1),
    [200, { type: 'partition', groups: [[1, 2]] }],
    [260, { type: 'expireTimer', server: 3 }],
    [500, { type: 'heal' }],
  );
  const automatic = page.getByLabel(en.client.target).locator('option').first();
  await openAt(page, run, 450);
  await openSendForm(page);
  await expect(automatic).toHaveText(en.client.toLast(1));
  await openAt(page, run, 700);
  await openSendForm(page);
  await expect(automatic).toContainText('S3');
});

test('without the leader’s check, one press and a plain x? both read the old value', async ({ page }) => {
  const options = { ...quietRun().config.options, off: ['readLocal'] } as const;
  const run = runWith(
    [90, { type: 'setOptions', options }],
    write(100, '2', 1),
    [200, { type: 'partition', groups: [[1, 2]] }],
    [260, { type: 'expireTimer', server: 3 }],
    write(400, '7', 3),
  );
  for (const read of [
    () => page.getByRole('button', { name: en.client.read, exact: true }).click(),
    () => send(page, 'x?'),
  ]) {
    await openAt(page, run, 700);
    await (await openSendForm(page)).getByLabel(en.client.target).selectOption('1');
    await read();
    await play(page);
    await expect(sentenceOf(page)).toContainText(
      narration('staleRead', { server: 1, key: 'x', value: '2', newer: '7' }),
    );
  }
});

test('an entry, a no-op and the crown explain themselves', async ({ page }) => {
  await openAt(page, runWith([200, { type: 'partition', groups: [[1, 2]] }], write(210, '8', 1)), 270);
  const entry = page.locator('[data-cell]', { hasText: 'x←8' }).first();
  await entry.hover({ force: true });
  await expect(sentenceOf(page)).toContainText(
    en.mark.entry(facts({ id: 1, index: 2, term: null, holders: 2, all: 5, state: 'minority' })),
  );
  await page.locator('[data-cell]', { hasText: '∅' }).first().hover({ force: true });
  await expect(sentenceOf(page)).toContainText(en.mark.noop(facts({})));
  await page.locator('[data-server="1"] .server__crown').hover({ force: true });
  await expect(sentenceOf(page)).toContainText(en.mark.crown(facts({ id: 1, isWon: true })));
});

test('a calm cluster proposes an experiment, and says what it showed', async ({ page }) => {
  await openAt(page, runWith(), 400);
  await page.getByRole('button', { name: en.proposal.cutLeader[0] }).click();
  await expect(page.getByText(en.proposal.cutLeader[1]('S1'))).toBeVisible();
  await letSecondsPass(page, 1);
  await expect(page.getByText(en.proposal.cutLeader[1]('S1'))).toBeVisible();
  // The next experiment needs a healthy cluster.
  await page.getByRole('button', { name: en.move.heal }).click();
  await letSecondsPass(page, 1);
  await expect(page.getByRole('button', { name: en.proposal.fallBehind[0] })).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('a mark of a tour at rest explains itself at a tap', async ({ page }) => {
    await openPage(page, '#story=tour-2&cue=differ');
    await page.locator('[data-cell]', { hasText: 'jam' }).tap({ force: true });
    await expect(page.locator('.tour__sentence')).toContainText(
      en.mark.entry(facts({ id: 1, index: 2, term: 1, holders: 1, all: 3, state: 'minority' })),
    );
  });

  test('the card of a server and the sliders leave all servers in sight', async ({ page }) => {
    const expectAbove = async (cover: Locator) => {
      const top = (await cover.boundingBox())?.y ?? 0;
      for (const server of await page.locator('[data-server]').all())
        await expect.poll(() => server.evaluate((one) => one.getBoundingClientRect().bottom)).toBeLessThan(top);
    };
    await openAt(page, runWith(), 400);
    await serverLocator(page, 2).tap();
    await expectAbove(page.locator('.selection-card'));
    await page.getByRole('button', { name: en.commands.crash.states![0], exact: true }).tap();
    await chooseFromMenu(page, en.app.few.more, en.commands.timing.label);
    await expectAbove(page.getByRole('dialog'));
    for (const slider of await page.getByRole('dialog').getByRole('slider').all())
      await expect(slider).toBeInViewport();
    for (const name of [exactly(en.move.write()), exactly(en.app.transport.play, en.app.transport.pause)])
      await page.getByRole('button', { name }).tap({ trial: true });
  });

  test('the buttons fit at 320 px, even with one for a restart', async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 568 });
    await openAt(page, runWith([200, { type: 'crash', server: 3 }]), 400);
    await expect(page.getByRole('button', { name: en.move.restart(3) })).toBeVisible();
    const overflowing = await page
      .locator('.few, .few .button:visible')
      .evaluateAll((all) =>
        all
          .filter((one) => one.scrollWidth > one.clientWidth || one.getBoundingClientRect().left < 12)
          .map((one) => one.textContent),
      );
    expect(overflowing).toEqual([]);
  });
});

test('Read asks for the key that was typed', async ({ page }) => {
  await openPage(page, '#play');
  await send(page, 'y←1');
  const form = await openSendForm(page);
  await form.getByLabel(en.client.operation).fill('x?');
  await form.getByRole('button', { name: en.client.read, exact: true }).click();
  await expect(page.getByRole('region', { name: en.app.regions.client }).getByRole('listitem').last()).toContainText(
    'x?',
  );
});

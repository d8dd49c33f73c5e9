/** Off the classic demo: open requests, reads, marks that answer, and proposals. */
import type { Page } from '@playwright/test';
import { type Action, MILLISECOND, type Run, withRecordedAction } from '../src/engine/sim/index.ts';
import { chooseFromMenu, expect, letSecondsPass, openAt, openPage, quietRun, serverLocator, test } from './helpers.ts';

type Timed = readonly [milliseconds: number, action: Action];

/** S1 leads five servers from about 50 ms on. */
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

async function send(page: Page, operation: string): Promise<void> {
  await page.getByLabel('Operation').fill(operation);
  await page.getByRole('button', { name: 'Send', exact: true }).click();
}

test('a write that waits for a leader is shown, and goes before the next one', async ({ page }) => {
  await openAt(page, runWith([200, { type: 'crash', server: 1 }], [210, { type: 'expireTimer', server: 2 }]), 205);
  await send(page, 'x←3');
  await expect(page.locator('.stage-svg')).toContainText('x←3');
  await expect(page.getByRole('button', { name: 'Crash S2' })).toBeVisible();
  await send(page, 'x←5');
  await expect(serverLocator(page, 2)).toHaveAccessibleName(/holds x = 5, log: .*x←3 .*x←5/);
});

test('after a crash its button restarts that server, and offers no bystander', async ({ page }) => {
  await openAt(page, runWith(), 200);
  await page.getByRole('button', { name: 'Crash S1' }).click();
  await expect(page.locator('[data-crash]')).toHaveText('Restart S1');
});

test('the client stops asking a server that no longer leads', async ({ page }) => {
  const run = runWith(
    write(100, '2', 1),
    [200, { type: 'partition', groups: [[1, 2]] }],
    [260, { type: 'expireTimer', server: 3 }],
    [500, { type: 'heal' }],
  );
  const automatic = page.getByLabel('Server to ask').locator('option').first();
  await openAt(page, run, 450);
  await expect(automatic).toHaveText('To S1 again');
  await openAt(page, run, 700);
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
  for (const read of [() => page.getByRole('button', { name: 'Read' }).click(), () => send(page, 'x?')]) {
    await openAt(page, run, 700);
    await page.getByLabel('Server to ask').selectOption('1');
    await read();
    await expect(sentenceOf(page)).toContainText('A stale read: S1 answered x = 2');
  }
});

test('an entry explains itself, and offers its actions at the first click', async ({ page }) => {
  await openAt(page, runWith([200, { type: 'partition', groups: [[1, 2]] }], write(210, '8', 1)), 270);
  const entry = page.locator('[data-cell]', { hasText: 'x←8' }).first();
  await entry.hover({ force: true });
  await expect(sentenceOf(page)).toContainText('Entry 2 is on two of five, so it is not committed.');
  await entry.click({ force: true });
  await expect(page.getByRole('menuitem', { name: /snapshot/i })).toBeVisible();
});

test('a calm cluster proposes an experiment, and says what it showed', async ({ page }) => {
  await openAt(page, runWith(), 400);
  await page.getByRole('button', { name: 'Try cutting off the leader' }).click();
  await expect(page.getByText('The majority elected a new leader. S1 could not hear of it.')).toBeVisible();
  await letSecondsPass(page, 1);
  await expect(page.getByRole('button', { name: 'Try letting a follower fall behind' })).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('a mark of a tour at rest explains itself at a tap', async ({ page }) => {
    await openPage(page, '#story=tour-2&cue=differ');
    await page.locator('[data-cell]', { hasText: 'jam' }).tap({ force: true });
    await expect(page.locator('.tour__sentence')).toContainText('Entry 2 is on one of three');
  });

  test('the main menu has the other protocols', async ({ page }) => {
    await openPage(page);
    await chooseFromMenu(page, 'Menu', 'Protocol', 'Paxos');
    await expect(page.getByRole('button', { name: 'Protocol: Paxos' })).toBeVisible();
  });
});

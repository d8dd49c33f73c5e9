import type { Page } from '@playwright/test';
import {
  expect,
  letSecondsPass,
  logOf,
  openAt,
  openPage,
  quietRun,
  runPaletteCommand,
  serverLocator,
  test,
  waitForPaint,
} from './helpers.ts';

test.use({ drawers: ['timeline', 'inspector', 'clients'] });

const sheet = (page: Page, name: string) => page.getByRole('dialog', { name });

test('a server is added, catches up without a vote, and votes', async ({ page }) => {
  await openAt(page, quietRun(3, 3, 60), 900);
  await page.keyboard.press('Shift+M');
  const members = sheet(page, 'Members');
  await expect(members.getByRole('button', { name: 'S3 votes' })).toHaveAttribute('aria-pressed', 'true');
  await members.getByRole('button', { name: 'Add a voter' }).click();
  await expect(serverLocator(page, 4)).toHaveAccessibleName(/^S4, learner/);
  await expect(members.getByText('catching up, round 1')).toBeVisible();
  await letSecondsPass(page, 1);
  await expect(serverLocator(page, 4)).toHaveAccessibleName(/^S4, follower/);
  await expect(members.getByRole('button', { name: 'S4 votes' })).toHaveAttribute('aria-pressed', 'true');
  await expect(members.getByText('current voter')).toHaveCount(4);
  await expect(members.getByText('S1, S2, S3, and S4: 3 of 4').first()).toBeVisible();
  // The link contains everything.
  const address = page.url();
  await openPage(page, address.slice(address.indexOf('#')));
  await expect(serverLocator(page, 4)).toHaveAccessibleName(/^S4, follower/);
  // Opened before the server is added, its place is empty.
  await openPage(page, address.slice(address.indexOf('#')).replace(/&t=.*/, '&t=800'));
  await expect(serverLocator(page, 3)).toBeVisible();
  await expect(serverLocator(page, 4)).toHaveCount(0);
  await letSecondsPass(page, 1);
  await expect(serverLocator(page, 4)).toHaveAccessibleName(/^S4, /);
});

test('members change jointly, with majorities of the old and the new configuration', async ({ page }) => {
  await openPage(page, '#scenario=joint-consensus&t=198');
  await page.keyboard.press('Shift+M');
  const members = sheet(page, 'Members');
  const vote = (id: number) => members.getByRole('button', { name: `S${id} votes` });
  for (const id of [1, 2, 4, 5]) await vote(id).click();
  const change = members.getByRole('button', { name: 'Change members' });
  await expect(change).toBeDisabled();
  await expect(members.getByText(/one server/i).last()).toBeVisible();
  await members.getByRole('radio', { name: 'Joint consensus' }).check();
  await expect(members.getByText('S3, S4, and S5: 2 of 3')).toBeVisible();
  await change.click();
  await expect(change).toBeDisabled();
  await expect(serverLocator(page, 5)).toHaveAccessibleName(/^S5, learner/);
  for (let i = 0; i < 80 && (await page.locator('.strip').count()) < 2; i++) {
    await page.keyboard.press('ArrowRight');
    await waitForPaint(page);
  }
  await expect(page.locator('.strip')).toHaveCount(2);
  await expect(serverLocator(page, 1)).toHaveAccessibleName(/old member/);
  await expect(serverLocator(page, 4)).toHaveAccessibleName(/new member/);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('region', { name: 'Inspector' })).toContainText('new: S3 S4 S5');
  await letSecondsPass(page, 1);
  await expect(serverLocator(page, 1)).toHaveAccessibleName(/^S1, spare/);
  expect(await page.locator('.strip').count()).toBeLessThan(2);
});

test('a follower that was away for long receives the snapshot', async ({ page }) => {
  await openAt(page, quietRun(3, 3, 40), 900);
  const name = (await page.getByRole('button', { name: /^S\d, leader/ }).getAttribute('aria-label')) ?? '';
  const id = Number(name.charAt(1));
  const away = (id % 3) + 1;
  await page.keyboard.press(String(away));
  await page.keyboard.press('c');
  await letSecondsPass(page, 2);
  await page.keyboard.press(String(id));
  await runPaletteCommand(page, 'Take a snapshot');
  await expect.poll(() => logOf(page, id)).toContainEqual(expect.stringContaining('snapshot'));
  await expect(page.getByRole('region', { name: 'Inspector' })).toContainText(/snapshot\s*up to \d+, term 1/);
  await page.keyboard.press(String(away));
  await page.keyboard.press('c');
  await letSecondsPass(page, 1);
  await expect(page.getByRole('region', { name: 'Inspector' })).toContainText(/snapshot\s*up to \d+, term 1/);
});

test('the leader transfers leadership to the selected server', async ({ page }) => {
  await openAt(page, quietRun(3, 5), 900);
  const name = (await page.getByRole('button', { name: /^S\d, leader/ }).getAttribute('aria-label')) ?? '';
  const next = (Number(name.charAt(1)) % 5) + 1;
  await page.keyboard.press(String(next));
  await page.keyboard.press('v');
  await expect(page.getByRole('button', { name: new RegExp(`leader.*→ S${next}`) })).toBeVisible();
  await letSecondsPass(page, 1);
  await expect(serverLocator(page, next)).toHaveAccessibleName(new RegExp(`^S${next}, leader, term 2`));
});

test('a rule can be switched off and on; the page shows it, and undo reverts it', async ({ page }) => {
  await openAt(page, quietRun(3, 5), 900);
  const warning = page.locator('.head__off');
  await expect(warning).toHaveCount(0);
  await runPaletteCommand(page, 'Rules');
  const rules = sheet(page, 'Rules');
  const oneVote = rules.getByRole('checkbox', { name: 'One vote per term' });
  await expect(oneVote).toBeChecked();
  await oneVote.click();
  await expect(warning).toHaveText('1 rule is off');
  await expect(warning).toHaveAttribute('title', /Rules turned off: One vote per term\.$/);
  await rules.getByRole('checkbox', { name: 'Votes are persisted' }).click();
  await expect(warning).toHaveText('2 rules are off');
  await rules.getByRole('button', { name: 'All rules on' }).click();
  await expect(warning).toHaveCount(0);
  await page.keyboard.press('Control+z');
  await expect(warning).toHaveText('2 rules are off');
  await page.keyboard.press('Escape');
  await page.reload();
  await expect(warning).toHaveText('2 rules are off');
});

test('options change the protocol: with PreVote a server asks before it starts an election', async ({ page }) => {
  await openAt(page, quietRun(3, 5), 900);
  await runPaletteCommand(page, 'Protocol options');
  const options = sheet(page, 'Protocol options');
  await options.getByRole('checkbox', { name: 'PreVote' }).check();
  await page.keyboard.press('Escape');
  const follower = page.getByRole('button', { name: /^S\d, follower/ }).first();
  const id = ((await follower.getAttribute('aria-label')) ?? '').charAt(1);
  await page.keyboard.press(id);
  await page.keyboard.press('t');
  await page.keyboard.press('ArrowRight');
  await expect(serverLocator(page, Number(id))).toHaveAccessibleName(/pre-candidate/);
});

test('a client reads bypassing the log, crashes, and restarts', async ({ page }) => {
  await openAt(page, quietRun(3, 5), 900);
  const client = page.getByRole('region', { name: 'Client' });
  await page.locator('.composer').getByRole('textbox', { name: 'Operation' }).fill('x? ReadIndex');
  await page.locator('.composer').getByRole('button', { name: 'Send' }).click();
  await letSecondsPass(page, 1);
  await expect(client.getByRole('listitem').last()).toContainText(/x\? ReadIndex.*is empty/);
  await client.getByRole('button', { name: /^More/ }).click();
  const compose = sheet(page, 'Write or read');
  await compose.getByRole('combobox', { name: 'Operation' }).selectOption({ label: 'Read' });
  await compose.getByText('Consul: stale').click();
  await compose.getByRole('combobox', { name: 'Target server' }).selectOption({ label: 'To S5' });
  await compose.getByRole('button', { name: 'Send' }).click();
  await letSecondsPass(page, 1);
  await compose.getByRole('button', { name: 'Crash this client' }).click();
  await expect(compose.getByRole('button', { name: 'Restart this client' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(client.getByRole('listitem').last()).toContainText(/x\? stale.*S5.*is empty/);
  await page.locator('.composer').getByRole('button', { name: 'Send' }).click();
  await expect(page.locator('.notice')).toBeVisible();
});

test('three groups share five servers: one crash starts elections in the groups that the server led', async ({
  page,
}) => {
  await openPage(page, '#scenario=multi-raft&t=290');
  const chooser = page.getByRole('group', { name: 'Raft group shown' });
  await expect(chooser.getByText('α S1')).toBeVisible();
  await expect(chooser.getByText('β S2')).toBeVisible();
  await expect(chooser.getByText('γ S2')).toBeVisible();
  await expect(serverLocator(page, 2)).toHaveAccessibleName(/^S2, follower, term 1/);
  await expect(page.locator('.stage-text', { hasText: /^group / })).toHaveText(['group α', 'group β', 'group γ']);
  await chooser.getByRole('radio', { name: 'γ S2' }).check();
  await expect(serverLocator(page, 2)).toHaveAccessibleName(/^S2, leader/);
  await letSecondsPass(page, 1);
  await expect(chooser.getByText('α S1')).toBeVisible();
  await expect(chooser.getByText('β S5')).toBeVisible();
  await expect(chooser.getByText('γ S4')).toBeVisible();
});

import type { Page } from '@playwright/test';
import {
  ANY,
  ANY_TEXT,
  describeServer,
  en,
  facts,
  inOrder,
  inState,
  matching,
  serverLabel,
  startingWith,
} from '../src/testing/wording';
import {
  expect,
  letSecondsPass,
  logOf,
  openAt,
  openInspector,
  openPage,
  openSendForm,
  quietRun,
  runPaletteCommand,
  serverLocator,
  test,
  waitForPaint,
} from './helpers.ts';

test.use({ drawers: ['timeline'] });

const sheet = (page: Page, name: string) => page.getByRole('dialog', { name });

test('a new server that crashes blocks other changes until it’s removed', async ({ page }) => {
  await openAt(page, quietRun(3, 3, 60), 900);
  await page.keyboard.press('a');
  await serverLocator(page, 4).focus();
  await page.keyboard.press('c');
  await letSecondsPass(page, 1);
  const refusal = en.actionRefusal.catchingUp({ newcomers: [4] });
  await serverLocator(page, 2).focus();
  await page.keyboard.press('u');
  await expect(page.getByText(refusal)).toBeVisible();
  await page.keyboard.press('Shift+M');
  const members = sheet(page, en.panels.panels.members);
  await members.getByRole('button', { name: en.dialogs.members.votes(2) }).click();
  await expect(members.getByText(refusal)).toBeVisible();
  await expect(members.getByText(en.dialogs.members.disruption)).toHaveCount(0);
  await members.getByRole('button', { name: en.dialogs.members.joins(4) }).click();
  // Canceling leaves S2 in the cluster, although it's deselected.
  const { now, remove, unstarted } = en.dialogs.members;
  await expect(members.locator('.members li > span')).toHaveText([now, now, now, remove, unstarted, unstarted]);
  await members.getByRole('button', { name: en.dialogs.members.cancel }).click();
  await expect(members.getByText(en.dialogs.members.learner)).toHaveCount(0);
  await members.getByRole('button', { name: en.dialogs.members.change }).click();
  await expect(members.getByText(en.dialogs.members.now)).toHaveCount(2);
});

test('a server is added, catches up without a vote, and votes', async ({ page }) => {
  await openAt(page, quietRun(3, 3, 60), 900);
  await page.keyboard.press('Shift+M');
  const members = sheet(page, en.panels.panels.members);
  await expect(members.getByRole('button', { name: en.dialogs.members.votes(3) })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await members.getByRole('button', { name: en.dialogs.members.votes(4) }).click();
  await expect(members.getByText(en.dialogs.members.majority([1, 2, 3, 4], 3))).toBeVisible();
  await members.getByRole('button', { name: en.dialogs.members.change }).click();
  await expect(serverLocator(page, 4)).toHaveAccessibleName(serverLabel(4, 'learner'));
  await expect(members.getByText(en.dialogs.members.learner)).toBeVisible();
  await letSecondsPass(page, 1);
  await expect(serverLocator(page, 4)).toHaveAccessibleName(serverLabel(4, 'follower'));
  await expect(members.getByRole('button', { name: en.dialogs.members.votes(4) })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await expect(members.getByText(en.dialogs.members.now)).toHaveCount(4);
  // Opening the URL again restores the membership change.
  const address = page.url();
  await openPage(page, address.slice(address.indexOf('#')));
  await expect(serverLocator(page, 4)).toHaveAccessibleName(serverLabel(4, 'follower'));
  // Before the server is added, its place in the picture is empty.
  await openPage(page, address.slice(address.indexOf('#')).replace(/&t=.*/, '&t=800'));
  await expect(serverLocator(page, 3)).toBeVisible();
  await expect(serverLocator(page, 4)).toHaveCount(0);
  await letSecondsPass(page, 1);
  await expect(serverLocator(page, 4)).toHaveAccessibleName(/^S4, /);
});

test('members change jointly, with majorities of the old and the new configuration', async ({ page }) => {
  await openPage(page, '#scenario=joint-consensus&t=198');
  await page.keyboard.press('Shift+M');
  const members = sheet(page, en.panels.panels.members);
  const vote = (id: number) => members.getByRole('button', { name: en.dialogs.members.votes(id) });
  for (const id of [1, 2, 4, 5]) await vote(id).click();
  const change = members.getByRole('button', { name: en.dialogs.members.change });
  await expect(members.getByRole('radio', { name: en.dialogs.members.joint })).toBeChecked();
  await members.getByRole('radio', { name: en.dialogs.members.single }).check();
  await expect(change).toBeDisabled();
  await expect(members.getByText(matching(en.actionRefusal.oneAtATime(facts({})))).last()).toBeVisible();
  await members.getByRole('radio', { name: en.dialogs.members.joint }).check();
  await expect(members.getByText(en.dialogs.members.majority([3, 4, 5], 2))).toBeVisible();
  await change.click();
  await expect(change).toBeDisabled();
  await expect(serverLocator(page, 5)).toHaveAccessibleName(serverLabel(5, 'learner'));
  for (let i = 0; i < 80 && (await page.locator('.strip').count()) < 2; i++) {
    await page.keyboard.press('ArrowRight');
    await waitForPaint(page);
  }
  await expect(page.locator('.strip')).toHaveCount(2);
  await expect(serverLocator(page, 1)).toHaveAccessibleName(matching(en.stage.half.old));
  await expect(serverLocator(page, 4)).toHaveAccessibleName(matching(en.stage.half.new));
  await page.keyboard.press('Escape');
  await expect(await openInspector(page)).toContainText(
    en.inspector.app.server.configurationValue([1, 2, 3], [3, 4, 5]),
  );
  await letSecondsPass(page, 1);
  await expect(serverLocator(page, 1)).toHaveAccessibleName(matching(en.stage.standing.removed));
  expect(await page.locator('.strip').count()).toBeLessThan(2);
});

test('a follower that was away for long receives the snapshot', async ({ page }) => {
  await openAt(page, quietRun(3, 3, 40), 900);
  const name = (await page.getByRole('button', { name: inState('leader') }).getAttribute('aria-label')) ?? '';
  const id = Number(name.charAt(1));
  const away = (id % 3) + 1;
  await page.keyboard.press(String(away));
  await page.keyboard.press('c');
  await letSecondsPass(page, 2);
  await page.keyboard.press(String(id));
  await runPaletteCommand(page, en.commands.compact.label);
  await expect
    .poll(() => logOf(page, id))
    .toContainEqual(expect.stringContaining(en.decisionCard.spoken.logs.states.snapshot));
  await expect(await openInspector(page)).toContainText(matching(en.inspector.app.server.snapshotValue(ANY, 1, true)));
  await page.keyboard.press(String(away));
  await page.keyboard.press('c');
  await letSecondsPass(page, 1);
  await expect(await openInspector(page)).toContainText(matching(en.inspector.app.server.snapshotValue(ANY, 1, true)));
});

test('the leader transfers leadership to the selected server', async ({ page }) => {
  await openAt(page, quietRun(3, 5), 900);
  const name = (await page.getByRole('button', { name: inState('leader') }).getAttribute('aria-label')) ?? '';
  const next = (Number(name.charAt(1)) % 5) + 1;
  await page.keyboard.press(String(next));
  await page.keyboard.press('v');
  await expect(
    page.getByRole('button', { name: inOrder(describeServer(ANY, 'leader'), en.stage.handsOver(next)) }),
  ).toBeVisible();
  await letSecondsPass(page, 1);
  await expect(serverLocator(page, next)).toHaveAccessibleName(serverLabel(next, 'leader', 2));
});

test('a rule can be switched off and on; the page shows it, and undo reverts it', async ({ page }) => {
  await openAt(page, quietRun(3, 5), 900);
  const warning = page.locator('.head__off');
  await expect(warning).toHaveCount(0);
  await runPaletteCommand(page, en.commands.rules.label);
  const rules = sheet(page, en.panels.panels.rules);
  await rules.getByText(en.dialogs.rules.moreRules).click();
  const oneVote = rules.getByRole('checkbox', { name: en.ruleNames.voteTwice });
  await expect(oneVote).toBeChecked();
  await oneVote.click();
  await expect(warning).toHaveText(en.app.header.rulesOff(1));
  await expect(warning).toHaveAttribute('title', en.app.header.rulesOffHint([en.ruleNames.voteTwice]));
  await rules.getByRole('checkbox', { name: en.ruleNames.noPersistVote }).click();
  await expect(warning).toHaveText(en.app.header.rulesOff(2));
  await rules.getByRole('button', { name: en.dialogs.rules.allOn }).click();
  await expect(warning).toHaveCount(0);
  await page.keyboard.press('Control+z');
  await expect(warning).toHaveText(en.app.header.rulesOff(2));
  await page.keyboard.press('Escape');
  await page.reload();
  await expect(warning).toHaveText(en.app.header.rulesOff(2));
});

test('options change the protocol: with PreVote a server asks before it starts an election', async ({ page }) => {
  await openAt(page, quietRun(3, 5), 900);
  await page.keyboard.press('q');
  const options = sheet(page, en.panels.panels.rules);
  await options.getByRole('checkbox', { name: en.dialogs.options.preVote }).check();
  await page.keyboard.press('Escape');
  const follower = page.getByRole('button', { name: inState('follower') }).first();
  const id = ((await follower.getAttribute('aria-label')) ?? '').charAt(1);
  await page.keyboard.press(id);
  await page.keyboard.press('t');
  await page.keyboard.press('ArrowRight');
  await expect(serverLocator(page, Number(id))).toHaveAccessibleName(inState('precandidate'));
});

test('a client reads bypassing the log, crashes, and restarts', async ({ page }) => {
  await openAt(page, quietRun(3, 5), 900);
  const client = page.getByRole('region', { name: en.app.regions.client });
  await (await openSendForm(page)).getByRole('textbox', { name: en.client.operation }).fill('x? ReadIndex');
  await page.locator('.composer').getByRole('button', { name: en.client.send }).click();
  await letSecondsPass(page, 1);
  await expect(client.getByRole('listitem').last()).toContainText(
    inOrder('x? ReadIndex', en.client.outcome(facts({ outcome: 'read', value: null }))),
  );
  await client.getByText(en.client.more).click();
  const compose = sheet(page, en.panels.panels.write);
  await compose.getByRole('radio', { name: en.dialogs.compose.modes.stale }).check();
  await compose.getByRole('combobox', { name: en.client.target }).selectOption({ label: en.client.toServer(5) });
  await compose.getByRole('button', { name: en.client.read, exact: true }).click();
  await letSecondsPass(page, 1);
  await compose.getByRole('button', { name: en.dialogs.compose.crash }).click();
  await expect(compose.getByRole('button', { name: en.dialogs.compose.restart })).toBeVisible();
  await expect(client.getByRole('listitem').last()).toContainText(
    inOrder('x? stale', 'S5', en.client.outcome(facts({ outcome: 'read', value: null }))),
  );
  await page.locator('.composer').getByRole('button', { name: en.client.send }).click();
  await expect(page.locator('.notice')).toBeVisible();
});

test('three groups share five servers: one crash starts elections in the groups that the server led', async ({
  page,
}) => {
  await openPage(page, '#scenario=multi-raft&t=290');
  const chooser = page.getByRole('group', { name: en.app.groups.label });
  await expect(chooser.getByText('α S1')).toBeVisible();
  await expect(chooser.getByText('β S2')).toBeVisible();
  await expect(chooser.getByText('γ S2')).toBeVisible();
  await expect(serverLocator(page, 2)).toHaveAccessibleName(serverLabel(2, 'follower', 1));
  await expect(page.locator('.stage-text', { hasText: startingWith(en.stage.group(ANY_TEXT)) })).toHaveText([
    en.stage.group('α'),
    en.stage.group('β'),
    en.stage.group('γ'),
  ]);
  await chooser.getByRole('radio', { name: 'γ S2' }).check();
  await expect(serverLocator(page, 2)).toHaveAccessibleName(serverLabel(2, 'leader'));
  await letSecondsPass(page, 1);
  await expect(chooser.getByText('α S1')).toBeVisible();
  await expect(chooser.getByText('β S5')).toBeVisible();
  await expect(chooser.getByText('γ S4')).toBeVisible();
});

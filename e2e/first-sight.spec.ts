/** The sandbox as somebody sees it who comes for the first time. */
import {
  actOnServer,
  chooseFromMenu,
  expect,
  letSecondsPass,
  linkTo,
  openPage,
  quietRun,
  serverIdOf,
  serverLocator,
  serversInState,
  test,
  toggleTool,
} from './helpers.ts';

test('by default one sees timers, a vote, a term, a heartbeat and an entry; a crash and a cut have their effect', async ({
  page,
}) => {
  const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
  // Looks in every frame: what travels is gone between two of the usual polls.
  const seen = (selector: string) => page.waitForFunction((one) => document.querySelector(one) !== null, selector);
  await openPage(page, '#play');
  await page.waitForFunction(() => {
    const arcs = [...document.querySelectorAll<SVGPathElement>('.stage-svg .rim')];
    return new Set(arcs.map((arc) => Math.round(arc.getTotalLength()))).size >= 3;
  });
  await seen('.stage-svg .strip__seats.is-yes');
  const first = await serverIdOf(serversInState(page, 'leader'));
  await expect(page.locator(`[data-server="${first}"]`)).toContainText('term 1');
  await seen('.stage-svg .pill.is-heartbeat');
  await press('Send');
  await expect(page.locator('[data-cell]', { hasText: 'x←8' })).toHaveCount(5);

  await press(`Crash S${first}`);
  await expect(serversInState(page, 'crashed')).toHaveCount(1);
  const second = await serverIdOf(serversInState(page, 'leader'));
  expect(second).not.toBe(first);
  await press(/^Pause/);
  await actOnServer(page, second, 'Isolate');
  await expect(page.locator('.why__sentence')).toContainText(`S${second} can’t reach a majority`);
  // The reader's pause has held.
  await press(/^Play/);
  await expect(serversInState(page, 'leader')).toHaveCount(2);
});

test('the leader can be crashed at once, and everybody can go back', { tag: '@slow' }, async ({ page }) => {
  await openPage(page, '#seed=3');
  const leader = await serverIdOf(serversInState(page, 'leader').first());
  await page.getByRole('button', { name: `Crash S${leader}` }).click();
  await expect(serversInState(page, 'crashed')).toHaveCount(1);
  // The next leader, in a cluster without the first.
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  await page.getByRole('button', { name: 'Go back' }).click();
  await expect(serversInState(page, 'crashed')).toHaveCount(0);
  expect(await serverIdOf(serversInState(page, 'leader'))).toBe(leader);

  await openPage(page, '#scenario=first-election');
  const task = page.getByText('Crash S4. Who times out next?');
  await expect(task).toBeVisible();
  await page.getByRole('button', { name: 'Crash S4' }).click();
  await expect(page.locator('.why__sentence')).toContainText('S4 is down');
  await expect(task).toBeHidden({ timeout: 30_000 });

  // A user who acts before a task appears gets none.
  await openPage(page, '#scenario=two-phase-commit/all-say-yes');
  await page.getByRole('button', { name: 'Crash S1' }).click();
  await expect(page.getByRole('button', { name: 'Restart S1' })).toBeVisible();
  await expect(page.getByText('Select S4 and make it vote no.')).toBeHidden();
});

test('choosing a message pauses, so that it can be dropped', async ({ page }) => {
  await openPage(page, '#seed=3');
  const play = page.getByRole('button', { name: 'Play', exact: true });
  await expect(async () => {
    await page.keyboard.press('.');
    await expect(play).toBeVisible({ timeout: 200 });
  }).toPass({ intervals: [50] });
  await page.keyboard.press('x');
  await expect(page.locator('.why__sentence')).toContainText(/lost|dropped/);
});

test('an embed without parameters is a running cluster in which only the reader writes', async ({ page }) => {
  await page.goto('./embed.html');
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  await page.getByRole('button', { name: 'Write' }).click();
  await expect(page.locator('[data-cell]', { hasText: '←' })).toHaveText(Array(5).fill(/x←1/));
});

test('after Enter on a server, the next stop crashes it', async ({ page }) => {
  await openPage(page, linkTo(quietRun(), 400));
  for (const hasInspector of [false, true]) {
    if (hasInspector) await toggleTool(page, 'Inspector');
    await serverLocator(page, 2).press('Enter');
    const crash = page.getByRole('button', { name: /^Crash/ }).first();
    await expect(crash).toBeVisible();
    await page.keyboard.press('Tab');
    await expect(crash).toBeFocused();
    await page.keyboard.press('Escape');
  }
});

test('another protocol is a new cluster, and looks the same', async ({ page }) => {
  await openPage(page, '#seed=3');
  await chooseFromMenu(page, 'More', 'New cluster…');
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('Paxos');
  await expect(page.locator('.head__run')).toContainText('Paxos');
  await expect(page.getByRole('button', { name: /^Crash S\d/ })).toBeVisible();
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
});

test('tools open beside the stage, and stay as the reader left them @slow', async ({ page }) => {
  await openPage(page, linkTo(quietRun(), 400));
  const regions = ['Inspector', 'Client'].map((name) => page.getByRole('region', { name, exact: true }));
  for (const region of regions) await expect(region).toHaveCount(0);
  for (const name of ['Timeline', 'Inspector', 'Clients', 'Diagram']) await toggleTool(page, name);
  await toggleTool(page, 'Inspector');
  await expect(page).toHaveURL(/view=diagram/);
  await page.reload();
  await page.getByRole('button', { name: 'Views' }).click();
  const open = page.getByRole('menuitemcheckbox', { checked: true });
  await expect(open).toHaveText(['Timeline', 'Clients', 'Diagram']);
  await page.keyboard.press('Escape');
  await expect(page.locator('.diagram canvas').first()).toBeVisible();
  await toggleTool(page, 'Diagram');
  for (const shown of [regions[1], serverLocator(page, 1)]) await expect(shown).toBeInViewport();
  await expect(regions[0]).toHaveCount(0);
});

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 664 },
]) {
  test.describe(`at ${viewport.width} px`, () => {
    test.use({ viewport, contextOptions: { reducedMotion: 'reduce' } });

    test('the classic demo fits one screen, and ends on the confirmed value', async ({ page }) => {
      const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
      const sentence = page.locator('.why__sentence');
      const write = async (to: number, operation: string) => {
        await page.getByLabel('Target server').selectOption(String(to));
        await page.getByRole('textbox', { name: 'Operation' }).fill(operation);
        await press('Send');
      };
      await openPage(page, linkTo(quietRun(), 400));
      await expect(sentence).toContainText('heartbeats');
      const controls = page.locator(':is(a[href], button, input, select, [role=slider]):not(svg *, .skip):visible');
      expect(await controls.count()).toBeLessThanOrEqual(25);
      for (const control of await controls.all()) await expect(control).toBeInViewport();

      const old = await serverIdOf(serversInState(page, 'leader'));
      await press('Partition the network');
      await expect(sentence).toContainText('There are two leaders');
      const leaders = await Promise.all((await serversInState(page, 'leader').all()).map(serverIdOf));
      await write(old, 'x ← 2');
      await write(leaders.find((id) => id !== old) ?? 0, 'x ← 7');
      await expect(sentence).toContainText('A majority stores x←7');
      await press('Heal the network');
      await page.locator('#stage').focus();
      await letSecondsPass(page, 4);
      await expect(sentence).toContainText('Your write x←2 was lost before it committed');
      await expect(page.locator('.stage-svg')).toContainText(/x←2\s*no\s*reply/);
      await expect(page.locator('[data-cell]', { hasText: 'x←7' })).toHaveCount(5);
      await expect(page.locator('[data-cell]', { hasText: 'x←2' })).toHaveCount(0);
      await press('Send again');
      await expect(sentence).toContainText('A majority stores x←2');

      await page.keyboard.press('Escape');
      await chooseFromMenu(page, 'More', 'Time out all at once');
      await expect(sentence).toContainText(/vote is split|split vote|broke the tie/);
      await chooseFromMenu(page, 'More', 'Add a server');
      await letSecondsPass(page, 2);
      await expect(sentence).toContainText('S6 has joined. A majority is now four of six.');
    });
  });
}

test('a scenario’s question stays while the run plays again with the rule', { tag: '@slow' }, async ({ page }) => {
  await openPage(page, '#protocol=paxos&scenario=own-value');
  const question = page.locator('.moment__tries');
  await page.getByRole('button', { name: 'Rules…' }).click({ timeout: 40_000 });
  await page.getByRole('checkbox', { name: 'Propose what others have accepted' }).check();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('region', { name: 'Why' })).toContainText('S1 picks ballot');
  await expect(question).toHaveText(/What does S3 propose now\?$/);
  await expect(question).toBeVisible();
});

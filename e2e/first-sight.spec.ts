/** The sandbox as a first-time visitor sees it. */

import { ANY, en, facts, matching, narration, startingWith } from '../src/testing/wording';
import {
  actOnServer,
  chooseFromMenu,
  expect,
  letSecondsPass,
  linkTo,
  openInspector,
  openPage,
  openSendForm,
  quietRun,
  serverIdOf,
  serverLocator,
  serversInState,
  test,
  toggleTool,
} from './helpers.ts';

test('by default one sees timers, a vote, a term, a heartbeat and an entry; a crash and a cut have their effect @slow', async ({
  page,
}) => {
  const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
  // Check on every animation frame, because a message can come and go between two of Playwright's polls.
  const seen = (selector: string) => page.waitForFunction((one) => document.querySelector(one) !== null, selector);
  await openPage(page, '#play');
  await page.waitForFunction(() => {
    const arcs = [...document.querySelectorAll<SVGPathElement>('.stage-svg .rim')];
    return new Set(arcs.map((arc) => Math.round(arc.getTotalLength()))).size >= 3;
  });
  await seen('.stage-svg .strip__seats.is-yes');
  const first = await serverIdOf(serversInState(page, 'leader'));
  await expect(page.locator(`[data-server="${first}"]`)).toContainText(en.stage.chip(1));
  await seen('.stage-svg .pill.is-heartbeat');
  await press(en.move.write());
  await expect(page.locator('[data-cell]', { hasText: 'x←8' })).toHaveCount(5);

  await press(en.move.crash(first));
  await expect(serversInState(page, 'crashed')).toHaveCount(1);
  const second = await serverIdOf(serversInState(page, 'leader'));
  expect(second).not.toBe(first);
  await press(startingWith(en.app.transport.pause));
  await actOnServer(page, second, en.commands.isolate.states![0]);
  await expect(page.locator('.why__sentence')).toContainText(narration('leaderCutOff', { leader: second }));
  // The run is still paused, as the reader left it.
  await press(startingWith(en.app.transport.play));
  await expect(serversInState(page, 'leader')).toHaveCount(2);
});

test('the leader can be crashed at once, and Undo brings it back', { tag: '@slow' }, async ({ page }) => {
  await openPage(page, '#seed=3');
  const leader = await serverIdOf(serversInState(page, 'leader').first());
  await page.getByRole('button', { name: en.move.crash(leader) }).click();
  await expect(serversInState(page, 'crashed')).toHaveCount(1);
  // The remaining servers elect a new leader.
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  await page.getByRole('button', { name: en.commands.undo.label }).click();
  await expect(serversInState(page, 'crashed')).toHaveCount(0);
  expect(await serverIdOf(serversInState(page, 'leader'))).toBe(leader);

  await openPage(page, '#scenario=first-election');
  const task = page.getByText(en.scenarioClimax['first-election'].tries);
  await page.getByRole('button', { name: en.app.few.task }).click();
  await expect(task).toBeVisible();
  await page.getByRole('button', { name: en.move.crash(4) }).click();
  await expect(page.locator('.why__sentence')).toContainText(
    matching(narration('leaderless', { fallen: 4 }), narration('stopped', { server: 4 })),
  );
  await expect(task).toBeHidden({ timeout: 30_000 });

  // A reader who acts before the first task appears isn't given one.
  await openPage(page, '#scenario=two-phase-commit/all-say-yes');
  await page.getByRole('button', { name: en.move.crash(1) }).click();
  await expect(page.getByRole('button', { name: en.move.restart(1) })).toBeVisible();
  await expect(page.getByRole('button', { name: en.app.few.task })).toBeHidden();
});

test('choosing a message pauses, so that it can be dropped @slow', async ({ page }) => {
  await openPage(page, '#seed=3');
  const play = page.getByRole('button', { name: en.app.transport.play, exact: true });
  await expect(async () => {
    await page.keyboard.press('.');
    await expect(play).toBeVisible({ timeout: 200 });
  }).toPass({ intervals: [50] });
  await page.keyboard.press('x');
  await expect(page.locator('.why__sentence')).toContainText(
    matching(
      en.simulatorEventExplanations.drop.why(facts({})),
      ...(['vote', 'granted', 'heartbeat', 'append'] as const).map((symbol) => narration('lostMessage', { symbol })),
    ),
  );
});

test('an embed without parameters is a running cluster in which only the reader writes @slow', async ({ page }) => {
  await page.goto('./embed.html');
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  await page.getByRole('button', { name: en.move.write() }).click();
  await expect(page.locator('[data-cell]', { hasText: '←' })).toHaveText(Array(5).fill(/x←8/));
});

test('after Enter on a server, the next stop crashes it @slow', async ({ page }) => {
  await openPage(page, linkTo(quietRun(), 400));
  for (const hasInspector of [false, true]) {
    if (hasInspector) await expect(await openInspector(page)).toBeVisible();
    await serverLocator(page, 2).press('Enter');
    const crash = page.getByRole('button', { name: matching(en.commands.crash.states![0], en.move.crash(2)) }).first();
    await expect(crash).toBeVisible();
    await page.keyboard.press('Tab');
    await expect(crash).toBeFocused();
    await page.keyboard.press('Escape');
  }
});

test('another protocol is a new cluster, and looks the same @slow', async ({ page }) => {
  await openPage(page, '#seed=3');
  await chooseFromMenu(page, en.app.few.more, en.commands.newCluster.label);
  await page.getByRole('combobox', { name: en.app.header.protocol }).selectOption(en.app.header.protocols.paxos);
  await expect(page.locator('.head__run')).toContainText(en.app.header.protocols.paxos);
  await expect(page.getByRole('button', { name: startingWith(en.move.crash(ANY)) })).toBeVisible();
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
});

test('tools open beside the stage, and stay as the reader left them @slow', async ({ page }) => {
  await openPage(page, linkTo(quietRun(), 400));
  for (const name of [en.app.tools.names.timeline, en.app.tools.names.diagram]) await toggleTool(page, name);
  await expect(page).toHaveURL(/view=diagram/);
  await page.reload();
  await page.getByRole('button', { name: en.app.tools.label }).click();
  const open = page.getByRole('menuitemcheckbox', { checked: true });
  await expect(open).toHaveText([en.app.tools.names.diagram, en.app.tools.names.timeline]);
  await page.keyboard.press('Escape');
  await expect(page.locator('.sequence__rows')).toBeVisible();
  await toggleTool(page, en.app.tools.names.diagram);
  await expect(serverLocator(page, 1)).toBeInViewport();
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
        await openSendForm(page);
        await page.getByLabel(en.client.target).selectOption(String(to));
        await page.getByRole('textbox', { name: en.client.operation }).fill(operation);
        await page.getByRole('button', { name: en.client.send, exact: true }).click();
      };
      await openPage(page, linkTo(quietRun(), 400));
      await expect(sentence).toContainText(matching(narration('heartbeats')));
      const controls = page.locator(':is(a[href], button, input, select, [role=slider]):not(svg *, .skip):visible');
      expect(await controls.count()).toBeLessThanOrEqual(27);
      for (const control of await controls.all()) await expect(control).toBeInViewport();

      const old = await serverIdOf(serversInState(page, 'leader'));
      await press(en.move.partition);
      await expect(sentence).toContainText(
        matching(
          narration('twoLeaders', {
            leaders: [
              { id: ANY, term: ANY },
              { id: ANY, term: ANY },
            ],
          }),
        ),
      );
      const leaders = await Promise.all((await serversInState(page, 'leader').all()).map(serverIdOf));
      await write(old, 'x ← 2');
      await write(leaders.find((id) => id !== old) ?? 0, 'x ← 7');
      await expect(sentence).toContainText(matching(narration('committed', { write: 'x←7', isByRules: true })));
      // The old leader still has one follower.
      await expect(page.locator('[data-cell]', { hasText: 'x←2' })).toHaveCount(2);
      await press(en.move.heal);
      await page.locator('#stage').focus();
      await letSecondsPass(page, 4);
      await expect(sentence).toContainText(
        matching(en.situationSentences.lostWrite(facts({ writes: ['x←2'], retried: [], isMinority: true }), true)),
      );
      await expect(page.locator('.stage-svg')).toContainText(
        matching(`x←2 ${en.decisionCard.clientResult('unknown', null)}`),
      );
      await expect(page.locator('[data-cell]', { hasText: 'x←7' })).toHaveCount(5);
      await expect(page.locator('[data-cell]', { hasText: 'x←2' })).toHaveCount(0);
      await press(en.situation.details.lostWrite!(facts({ writes: ['x←2'], retried: [] })).button!);
      await expect(sentence).toContainText(matching(narration('committed', { write: 'x←2', isByRules: true })));

      await page.keyboard.press('Escape');
      await chooseFromMenu(page, en.app.few.more, en.commands.alignTimers.label);
      await expect(sentence).toContainText(
        matching(
          narration('splitVote'),
          en.situationSentences.election({ candidates: [ANY], term: ANY, isAfterTie: true }, false),
          narration('recovered', { isNew: true, isAfterTie: true }),
        ),
      );
      await page.keyboard.press('a');
      await letSecondsPass(page, 2);
      await expect(sentence).toContainText(narration('joined', { server: 6, members: 6 }));
    });
  });
}

test('a scenario’s question stays while the run plays again with the rule', { tag: '@slow' }, async ({ page }) => {
  await openPage(page, '#protocol=paxos&scenario=own-value');
  const question = page.getByRole('button', { name: en.app.few.task });
  await question.click();
  await page.getByRole('button', { name: en.commands.rules.label }).click({ timeout: 40_000 });
  await page.getByRole('checkbox', { name: en.protocols.switches.adoptValue.name }).check();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('region', { name: en.app.regions.why })).toContainText(
    matching(en.protocols.rules.prepare(facts({ s: 'S1' }))),
  );
  await question.click();
  await expect(page.getByText(en.protocols.scenes['own-value'].tryIt)).toBeVisible();
});

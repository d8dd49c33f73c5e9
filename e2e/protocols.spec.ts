import { readFileSync } from 'node:fs';
import { emptyRun } from '../src/engine/protocols/default-config';
import { NON_RAFT_PROTOCOL_IDS } from '../src/engine/protocols/protocol-registry';
import { encodeAnyRun } from '../src/engine/protocols/run-link';
import { ANY, ANY_TEXT, describeServer, en, facts, inOrder, matching, startingWith } from '../src/testing/wording';
import { accessibilityViolations } from './axe';
import { chunkNamed } from './chunks.ts';
import { emulateReducedMotion, expect, openPage, presetSettings, runPaletteCommand, test } from './helpers';
import { clipboardText, goTo, timeInAddress } from './helpers.ts';

test.use({ drawers: ['timeline'] });

test('two-phase commit waits for its coordinator, and a link keeps what was done', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await emulateReducedMotion(page);
  await page.goto('./#protocol=two-phase-commit&scenario=coordinator-gone');
  await expect(page.getByText(en.protocols.scenes['coordinator-gone'].see)).toBeVisible();
  await expect(
    page.getByRole('button', { name: startingWith(`S${ANY}, ${en.protocolStage.states.inDoubt([])}`) }),
  ).toHaveCount(4);
  expect(await accessibilityViolations(page)).toEqual([]);

  // The build has no preview page to link to.
  await runPaletteCommand(page, en.commands.share.label);
  await expect(page.getByRole('group', { name: en.panels.share.address, exact: true })).toBeVisible();
  await expect(page.getByRole('group', { name: en.panels.share.preview })).toHaveCount(0);
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: `S1, ${en.protocolStage.status.crashed}` }).click();
  await page.getByRole('button', { name: en.move.restart(1) }).click();
  await page.getByRole('button', { name: en.app.transport.play, exact: true }).first().click();
  await expect(
    page.getByRole('button', { name: startingWith(`S${ANY}, ${en.protocolStage.states.aborted([])}`) }),
  ).toHaveCount(4, { timeout: 20_000 });
  await page.getByRole('button', { name: en.app.transport.pause, exact: true }).first().click();
  await expect(page.getByRole('cell', { name: `x=5, ${en.decisionCard.spoken.logs.states.aborted}` })).toHaveCount(5);

  await page.getByRole('button', { name: en.app.header.copy }).click();
  await expect(page.getByRole('button', { name: en.app.header.copied })).toBeVisible();
  const link = await clipboardText(page);
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.getByRole('cell', { name: `x=5, ${en.decisionCard.spoken.logs.states.aborted}` })).toHaveCount(5);

  await page.goto('./#challenge=who-waits&v=1');
  await expect(page.getByText(matching(en.twoPhaseCommitChallenges['who-waits'].ask.some))).toBeVisible();
  await page.getByRole('button', { name: '0', exact: true }).click();
  await expect(page.getByText(en.challenges.right)).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('button', { name: en.app.few.more }).click();
  await page.getByRole('menuitem', { name: startingWith(en.challenges.changeOne) }).click();
  await page.getByRole('link', { name: en.pages.backToChallenges }).click();
  await expect(page).toHaveURL(/#challenge=who-waits&v=1$/);
});

test('copies of an embed follow each other from protocol to protocol, and into a lecture', async ({ page }) => {
  await page.goto('./redirect.js');
  await page.evaluate(() => {
    const copy = '<iframe width="600" height="500" src="embed.html?sync=copies"></iframe>';
    document.body.innerHTML = copy + copy;
  });
  const [one, other] = [0, 1].map((n) => page.frameLocator(`iframe >> nth=${n}`));
  await expect(one.getByRole('button', { name: /^S2, / })).toBeVisible();
  await expect(other.getByRole('button', { name: /^S2, / })).toBeVisible();
  for (const protocol of NON_RAFT_PROTOCOL_IDS) {
    await page.evaluate((name) => frames[0].postMessage({ raftarium: 1, type: 'load', protocol: name }, '*'), protocol);
    // A Raft server's label has more parts, so this only matches once the other protocol has loaded.
    await one.getByRole('button', { name: new RegExp(`^S2, (?!${en.protocolStage.status.crashed})[^,]+$`) }).click();
    await page.keyboard.press('c');
    await expect(other.getByRole('button', { name: `S2, ${en.protocolStage.status.crashed}` })).toBeVisible();
  }
  await page.keyboard.press('s');
  const slide = other.getByRole('region', { name: en.lecture.picture });
  await expect(slide).toContainText(en.protocolStage.states.backsUp([1]));
  await expect(slide).toContainText(en.protocols.actionsDone.crash(facts({ s: 'S2' })));
});

test('a lecturer finds lectures, handouts and a course to copy', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('./#teach');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(en.teach.title);
  for (const fold of [en.teach.chapters, en.teach.courses]) await page.getByText(fold, { exact: true }).click();
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('button', { name: en.teach.copy }).first().click();
  await page.getByLabel(en.lecture.qrAsk).fill('raft.example.org');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: en.teach.copied })).toBeVisible();
  expect(await clipboardText(page)).toContain('(https://raft.example.org/#story=tour-2&cue=repair)');
  await page.getByRole('button', { name: en.teach.downloadOf(en.chapters['earlier-terms'].title) }).click();
  for (const [where, name] of [
    [en.share.destinations.image, en.download.formats.gif],
    [en.share.destinations.slides, en.download.pictures],
  ]) {
    await page.getByRole('radio', { name: where }).check();
    await expect(page.getByRole('button', { name, exact: true })).toBeVisible();
    expect(await accessibilityViolations(page)).toEqual([]);
  }
  await page.getByRole('link', { name: en.download.handout }).click();
  const steps = page.locator('.handout__steps > li:not(.is-heading)');
  await expect(steps).toHaveCount(22);
  await expect(steps.first()).toContainText(matching(en.earlierTermsChapter.steps.a.say));

  await page.goto('./#teach');
  await page.getByText(en.teach.sheets).click();
  await page.getByRole('link', { name: en.teach.openSheets }).click();
  await page.getByRole('checkbox', { name: en.challenges.titles['short-log'] }).uncheck();
  await page.getByRole('combobox', { name: en.worksheet.variant(en.challenges.titles.healing) }).selectOption('7');
  await page.getByRole('checkbox', { name: en.challenges.titles['who-waits'] }).check();
  await expect(page).toHaveURL(/#sheet=first-candidate\.1,whose-answer\.1,healing\.7,who-waits\.1$/);
  const papers = page.getByRole('article');
  await expect(papers).toHaveCount(4);
  await expect(papers.first()).toContainText(en.electionsChallenges['first-candidate'].parts.first);
  await expect(papers.first().getByRole('link')).toHaveCount(0);
  // With seven servers, there's no room beside them for the times that the question is about, so they're listed.
  await expect(papers.nth(1)).toContainText('S6 136 ms');
  await expect(papers.last().getByRole('link', { name: en.worksheet.watchHere })).toHaveCount(4);
  expect(await accessibilityViolations(page)).toEqual([]);

  await page.getByRole('link', { name: en.worksheet.online }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(en.worksheet.quiz.step(1, 4));
  for (const name of ['S2', en.challenges.choices.yes, en.challenges.skip])
    await page.getByRole('button', { name, exact: true }).click();
  await page.getByRole('button', { name: en.worksheet.quiz.next }).click();
  // After a reload, the quiz resumes where it left off.
  await page.reload();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(en.worksheet.quiz.step(2, 4));
  expect(await accessibilityViolations(page)).toEqual([]);

  await page.goto('./#story=paxos');
  await expect(page.locator('#root .step-progress')).toHaveAttribute('aria-valuenow', '1');
  // The keyboard shortcuts load a moment after the chapter.
  await expect(async () => {
    await page.keyboard.press('s');
    await expect(page).toHaveURL(/#lecture=paxos&cue=/, { timeout: 1000 });
  }).toPass();
  await expect(page.getByRole('link', { name: en.lecture.leave })).toBeAttached();
  // Press only once and wait. On a busy machine, a second press could skip a step.
  await page.keyboard.press('PageDown');
  await expect(page.getByText(en.lecture.step(2, 15))).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('link', { name: en.lecture.leave }).click();
  await expect(page).toHaveURL(/#story=paxos&cue=/);
  await expect(page.locator('.step-progress')).toHaveAttribute('aria-valuenow', '2');

  // Printing from the browser's menu must shrink the layout to fit the sheet, so that nothing is cut off.
  await page.emulateMedia({ media: 'print' });
  await expect(async () => {
    await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
    expect((await page.getByRole('main').boundingBox())?.width).toBeLessThanOrEqual(960);
  }).toPass();
  await page.evaluate(() => window.dispatchEvent(new Event('afterprint')));
  await page.emulateMedia({ media: null });
});

test('a protocol speaks in its own words from the first picture on', async ({ page }) => {
  await page.addInitScript(() => {
    const seen = new Set<string>();
    Object.assign(window, { seen });
    const look = () => {
      for (const text of document.querySelectorAll('#root .stage text')) seen.add(text.textContent);
      requestAnimationFrame(look);
    };
    look();
  });
  // The texts and the code of the protocol load late.
  for (const source of ['protocols', 'paxos']) {
    await page.route(chunkNamed(source), async (route) => {
      await new Promise((done) => setTimeout(done, 500));
      await route.continue();
    });
  }
  for (const address of ['#question=paxos', '#lecture=paxos', '#handout=paxos', '#protocol=paxos']) {
    await page.goto('about:blank');
    await page.goto(`./${address}`);
    await expect(
      page
        .locator('#root .stage-svg')
        .getByText(
          startingWith(
            ...(['acceptor', 'promised', 'proposing', 'preparing'] as const).map((state) =>
              en.protocolStage.states[state]([ANY]),
            ),
          ),
        )
        .first(),
    ).toBeVisible();
    const seen: string[] = await page.evaluate('[...seen]');
    expect(
      seen.filter((text) => /term|commit/.test(text)),
      address,
    ).toEqual([]);
  }
  // Open a Raft run with a rule off while the Paxos texts are still in use.
  await page.evaluate("location.hash = '#question=paxos'");
  await expect(page.getByRole('heading', { name: /Paxos/ }).first()).toBeVisible();
  await page.evaluate("location.hash = '#question=lying-disk'");
  await expect(
    page
      .getByRole('button', { name: matching(describeServer(ANY, 'leader'), describeServer(ANY, 'follower')) })
      .first(),
  ).toBeVisible();
});

test('on a projector, the header names the protocol', async ({ page }) => {
  await presetSettings(page, { theme: 'projector' });
  await page.goto('./#protocol=paxos');
  await expect(page.locator('.head__run')).toHaveText(startingWith(en.app.header.protocols.paxos));
});

test('a changed scenario is not shared under its name, and what is shared says which branch it has', async ({
  page,
}) => {
  await presetSettings(page, { theme: 'light' });
  await emulateReducedMotion(page);
  await page.goto('./#protocol=two-phase-commit&scenario=coordinator-gone&t=20');
  await expect(
    page.getByText(`${en.app.header.protocols['two-phase-commit']} · ${en.protocols.scenes['coordinator-gone'].title}`),
  ).toBeVisible();
  await page.getByRole('button', { name: en.move.crash(1) }).click();
  await expect(page.getByText(en.app.header.changed(en.protocols.scenes['coordinator-gone'].title))).toBeVisible();
  await runPaletteCommand(page, en.commands.share.label);
  const panel = page.getByRole('dialog');
  await expect(panel.getByText(en.panels.share.oneBranch).first()).toBeVisible();
  await expect(panel.getByRole('group', { name: en.playback.share.kinds.markdown })).toHaveText(
    inOrder(
      '[',
      en.app.header.protocols['two-phase-commit'],
      en.app.header.changed(en.protocols.scenes['coordinator-gone'].title),
    ),
  );
});

test('a picture says which rule is off, and which promise is broken', async ({ page }) => {
  await openPage(page, '#protocol=two-phase-commit&scenario=giving-up&t=600');
  await runPaletteCommand(page, en.commands.share.label);
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'SVG', exact: true }).click();
  const picture = readFileSync(await (await saved).path(), 'utf8').replace(/(<[^>]*>|\s)+/g, ' ');
  expect(picture).toContain(en.dialogs.rulesOff([en.protocols.switches.waitInDoubt.name]));
  expect(picture).toContain(en.protocols.promises.agreement.broken(facts({}), []));
});

test('in the lecture of an embed, a bookmark without words says what happened', async ({ page }) => {
  await emulateReducedMotion(page);
  const bookmarks = [
    { at: 20_000, name: '', caption: '', notes: '' },
    { at: 30_000, name: '', caption: 'Look', notes: '' },
  ];
  const actions = [{ at: 10_000, action: { type: 'crash', server: 2 } }] as const;
  await page.goto(
    `./embed.html?t=20#run=${encodeAnyRun({ ...emptyRun('two-phase-commit', 1, 5), actions, bookmarks })}`,
  );
  await page.getByRole('button', { name: en.embed.lecture }).press('Enter');
  await expect(page.locator('.slide__caption')).toContainText(en.protocols.actionsDone.crash(facts({ s: 'S2' })));
});

test('an embed says which promise is broken, from then on', async ({ page }) => {
  await page.goto('./embed.html?protocol=viewstamped-replication&scenario=forgotten-word&t=236.2');
  await expect(page.getByText(en.protocols.promises.confirmed.broken(facts({}), []))).toBeVisible();
  await page.getByRole('slider').press('Home');
  await expect(page.getByText(en.protocols.promises.confirmed.broken(facts({}), []))).toBeHidden();
});

test('the button of a task follows the selection while playback rests', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#protocol=two-phase-commit&scenario=slowest-disk');
  await page.getByRole('button', { name: /^S5,/ }).click();
  await page.mouse.move(0, 0);
  await page.getByRole('button', { name: en.app.few.task }).click();
  await page.locator('.slot').getByRole('button', { name: en.commands.machine.label }).click();
  await expect(page.getByRole('dialog', { name: en.panels.panels.machine(5) })).toBeVisible();
});

test('the page says that a promise is broken, also in the run beside it', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#protocol=zab&scenario=nothing-cut&t=5000');
  await expect(page.locator('.slot__broken')).toHaveAccessibleName(
    startingWith(
      `${en.safety.broke(en.protocols.promises.totalOrder.name, 1_022_000)} ${en.safety.rulesWereOff([ANY_TEXT])}`,
    ),
  );
  await openPage(page, '#protocol=paxos&scenario=late-proposer&t=400');
  await expect(page.locator('.slot__broken')).toHaveCount(0);
  await goTo(page, '#protocol=paxos&scenario=late-proposer&compare=adoptValue');
  const { name } = en.protocols.promisesOf.paxos!.agreement!;
  await expect(page.locator('.compare__words')).toContainText([en.dialogs.comparison.spared.holds(name), name]);
  expect(Math.floor(timeInAddress(page))).toBe(202);
});

test('the lecture of a run says which rule is off, and what has broken since', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#protocol=paxos&scenario=broken-promise&t=2000');
  await expect(page.locator('.slot__broken')).toBeVisible();
  await page.keyboard.press('s');
  await expect(page.locator('.slide__faults')).toContainText(
    inOrder(
      en.protocols.switches.keepPromise.name,
      `${en.protocols.promisesOf.paxos!.agreement!.name} ${en.safety.brokenAt(124_000)}`,
    ),
  );
});

test('on a projector, a server that is down can be restarted, and arrows step after a click on a speed', async ({
  page,
}) => {
  await presetSettings(page, { theme: 'projector' });
  await page.goto('./#protocol=zab&scenario=leader-dies&t=900');
  await expect(page.getByRole('button', { name: en.move.restart(5) })).toBeVisible();
  await page.getByRole('button', { name: startingWith(en.app.transport.speed) }).click();
  await page.getByRole('menuitemradio', { name: '1/20' }).click();
  await page.keyboard.press('ArrowLeft');
  await expect(page).toHaveURL(/&t=8\d\d/);
  await expect(page.getByRole('button', { name: startingWith(en.app.transport.speed) })).toHaveText('1/20');
});

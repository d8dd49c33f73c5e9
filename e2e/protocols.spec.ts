import { readFileSync } from 'node:fs';
import { emptyRun } from '../src/engine/protocols/default-config';
import { NON_RAFT_PROTOCOL_IDS } from '../src/engine/protocols/protocol-registry';
import { encodeAnyRun } from '../src/engine/protocols/run-link';
import { accessibilityViolations } from './axe';
import { chunkNamed } from './chunks.ts';
import { emulateReducedMotion, expect, openPage, presetSettings, runPaletteCommand, test } from './helpers';

test.use({ drawers: ['timeline'] });

test('two-phase commit waits for its coordinator, and a link keeps what was done', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await emulateReducedMotion(page);
  await page.goto('./#protocol=two-phase-commit&scenario=coordinator-gone');
  await expect(page.getByText('now they’re stuck')).toBeVisible();
  await expect(page.getByRole('button', { name: /^S\d, prepared/ })).toHaveCount(4);
  expect(await accessibilityViolations(page)).toEqual([]);

  await page.getByRole('button', { name: 'S1, down' }).click();
  await page.getByRole('button', { name: 'Restart S1' }).click();
  await page.getByRole('button', { name: 'Play', exact: true }).first().click();
  await expect(page.getByRole('button', { name: /^S\d, aborted/ })).toHaveCount(4, { timeout: 20_000 });
  await page.getByRole('button', { name: 'Pause', exact: true }).first().click();
  await expect(page.getByRole('cell', { name: 'x=5, aborted' })).toHaveCount(5);

  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.getByRole('cell', { name: 'x=5, aborted' })).toHaveCount(5);

  await page.goto('./#challenge=who-waits&v=1');
  await expect(page.getByText(/can’t reach S4, and crashes/)).toBeVisible();
  await page.getByRole('button', { name: '0', exact: true }).click();
  await expect(page.getByText('You were right.')).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: /^Change one thing/ }).click();
  await page.getByRole('link', { name: 'Back to the challenges' }).click();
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
    // Raft says more about a server.
    await one.getByRole('button', { name: /^S2, (?!down)[^,]+$/ }).click();
    await page.keyboard.press('c');
    await expect(other.getByRole('button', { name: 'S2, down' })).toBeVisible();
  }
  await page.keyboard.press('s');
  const slide = other.getByRole('region', { name: 'What the audience sees' });
  await expect(slide).toContainText('backs up S1');
  await expect(slide).toContainText('S2 crashes');
});

test('a lecturer finds lectures, handouts and a course to copy', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('./#teach');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Teach Raft');
  for (const fold of ['Chapters', 'Course outlines']) await page.getByText(fold, { exact: true }).click();
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('button', { name: 'Copy outline' }).first().click();
  await page.getByLabel('Enter the URL of a public copy').fill('raft.example.org');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain(
    '(https://raft.example.org/#story=tour-2&cue=repair)',
  );
  await page.getByRole('button', { name: 'Download “Figure 8' }).click();
  await expect(page.getByRole('button', { name: 'GIF' })).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('link', { name: 'Handout' }).click();
  const steps = page.locator('.handout__steps > li:not(.is-heading)');
  await expect(steps).toHaveCount(22);
  await expect(steps.first()).toContainText('reach a majority');

  await page.goto('./#teach');
  await page.getByText('Exercise sheets with pictures').click();
  await page.getByRole('link', { name: 'Make a sheet' }).click();
  await page.getByRole('checkbox', { name: 'The short log' }).uncheck();
  await page.getByRole('combobox', { name: 'Variant of “After the partition”' }).selectOption('7');
  await page.getByRole('checkbox', { name: 'Who is left waiting?' }).check();
  await expect(page).toHaveURL(/#sheet=first-candidate\.1,whose-answer\.1,healing\.7,who-waits\.1$/);
  const papers = page.getByRole('article');
  await expect(papers).toHaveCount(4);
  await expect(papers.first()).toContainText('Who becomes a candidate first');
  await expect(papers.first().getByRole('link')).toHaveCount(0);
  // Seven servers leave no room beside them for the times that the question is about.
  await expect(papers.nth(1)).toContainText('S6 136 ms');
  await expect(papers.last().getByRole('link', { name: 'Watch the run' })).toHaveCount(4);
  expect(await accessibilityViolations(page)).toEqual([]);

  await page.getByRole('link', { name: 'Open as an online quiz' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Question 1 of 4');
  for (const name of ['S2', 'Yes', 'Skip']) await page.getByRole('button', { name, exact: true }).click();
  await page.getByRole('button', { name: 'Next question' }).click();
  // It goes on where it was left.
  await page.reload();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Question 2 of 4');
  expect(await accessibilityViolations(page)).toEqual([]);

  await page.goto('./#story=paxos');
  await expect(page.locator('#root .step-progress')).toHaveAttribute('aria-valuenow', '1');
  // The keyboard shortcuts load a moment after the chapter.
  await expect(async () => {
    await page.keyboard.press('s');
    await expect(page).toHaveURL(/#lecture=paxos&cue=/, { timeout: 1000 });
  }).toPass();
  await expect(page.getByRole('link', { name: 'Exit' })).toBeAttached();
  // It plays there by itself; a second press on a busy machine could mean the step after.
  await page.keyboard.press('PageDown');
  await expect(page.getByText('2 of 15')).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('link', { name: 'Exit' }).click();
  await expect(page).toHaveURL(/#story=paxos&cue=/);
  await expect(page.locator('.step-progress')).toHaveAttribute('aria-valuenow', '2');

  // From the browser's menu, the whole window is printed, not what fits on a sheet of it.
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
        .getByText(/^(ready|promised|proposing|preparing)/)
        .first(),
    ).toBeVisible();
    const seen: string[] = await page.evaluate('[...seen]');
    expect(
      seen.filter((text) => /term|commit/.test(text)),
      address,
    ).toEqual([]);
  }
  // A run of Raft without one of its rules is opened while the texts of Paxos are still in use.
  await page.evaluate("location.hash = '#question=paxos'");
  await expect(page.getByRole('heading', { name: /Paxos/ }).first()).toBeVisible();
  await page.evaluate("location.hash = '#question=lying-disk'");
  await expect(page.getByRole('button', { name: /^S\d, (leader|follower)/ }).first()).toBeVisible();
});

test('on a projector, the header names the protocol', async ({ page }) => {
  await presetSettings(page, { theme: 'projector' });
  await page.goto('./#protocol=paxos');
  await expect(page.locator('.head__run')).toHaveText(/^Paxos/);
});

test('a changed scenario is not shared under its name, and what is shared says which branch it has', async ({
  page,
}) => {
  await presetSettings(page, { theme: 'light' });
  await emulateReducedMotion(page);
  await page.goto('./#protocol=two-phase-commit&scenario=coordinator-gone&t=20');
  await expect(page.getByText('Two-phase commit · The coordinator dies at the worst moment')).toBeVisible();
  await page.getByRole('button', { name: 'Crash S1' }).click();
  await expect(page.getByText('Modified: The coordinator dies')).toBeVisible();
  await runPaletteCommand(page, 'Share and save');
  const panel = page.getByRole('dialog');
  await expect(panel.getByText('only the current branch').first()).toBeVisible();
  await expect(panel.getByRole('textbox', { name: 'Markdown' })).toHaveValue(
    /^\[Two-phase commit · Modified: The coordinator dies/,
  );
});

test('a picture says which rule is off, and which promise is broken', async ({ page }) => {
  await openPage(page, '#protocol=two-phase-commit&scenario=giving-up&t=600');
  await runPaletteCommand(page, 'Share and save');
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'SVG', exact: true }).click();
  const picture = readFileSync(await (await saved).path(), 'utf8').replace(/(<[^>]*>|\s)+/g, ' ');
  expect(picture).toContain('Turned off in this run: “Keep your promise while you wait”');
  expect(picture).toContain('Agreement was violated');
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
  await page.getByRole('button', { name: 'Lecture' }).press('Enter');
  await expect(page.locator('.slide__caption')).toContainText('S2 crashes');
});

test('an embed says which promise is broken, from then on', async ({ page }) => {
  await page.goto('./embed.html?protocol=viewstamped-replication&scenario=forgotten-word&t=236.2');
  await expect(page.getByText('Durability was violated')).toBeVisible();
  await page.getByRole('slider').press('Home');
  await expect(page.getByText('Durability was violated')).toBeHidden();
});

test('the button of a task follows the selection while playback rests', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#protocol=two-phase-commit&scenario=slowest-disk');
  await page.getByRole('button', { name: /^S5,/ }).click();
  await page.locator('.moment').getByRole('button', { name: 'Clock and disk' }).click();
  await expect(page.getByRole('dialog', { name: 'S5’s clock and disk' })).toBeVisible();
});

test('the page says that a promise is broken, also in the branch beside it', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#protocol=zab&scenario=nothing-cut&t=5000');
  await expect(page.locator('.moment__broken')).toHaveText(
    /^Total order was violated at 1,022\sms. This happened because “.+” was off/,
  );
  await openPage(page, '#protocol=paxos&scenario=late-proposer&t=400');
  await expect(page.locator('.moment__broken')).toHaveCount(0);
  await page.keyboard.press('Shift+Y');
  await page.getByLabel('Rule', { exact: true }).selectOption('adoptValue');
  await page.getByRole('button', { name: 'Show side by side' }).click();
  await expect(page.locator('.broken-mark')).toHaveText('Agreement violated at 202 ms');
  await expect(page.getByRole('region', { name: /^Without/ }).locator('.broken-mark')).toBeVisible();
});

test('the lecture of a run says which rule is off, and what has broken since', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#protocol=paxos&scenario=broken-promise&t=2000');
  await expect(page.locator('.moment__broken')).toBeVisible();
  await page.keyboard.press('s');
  await expect(page.locator('.slide__faults')).toContainText(/Reject lower ballots.*Agreement violated at 124\sms/);
});

test('on a projector, a server that is down can be restarted, and arrows step after a click on a speed', async ({
  page,
}) => {
  await presetSettings(page, { theme: 'projector' });
  await page.goto('./#protocol=zab&scenario=leader-dies&t=900');
  await expect(page.getByRole('button', { name: 'Restart S5' })).toBeVisible();
  await page.getByRole('button', { name: /^Speed/ }).click();
  await page.getByRole('menuitemradio', { name: '1/20' }).click();
  await page.keyboard.press('ArrowLeft');
  await expect(page).toHaveURL(/&t=8\d\d/);
  await expect(page.getByRole('button', { name: /^Speed/ })).toHaveText('1/20');
});

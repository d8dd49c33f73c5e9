import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { ANY, ANY_TEXT, en, exactly, facts, matching, serverLabel, startingWith } from '../src/testing/wording';
import {
  clipboardText,
  displayedTime,
  expect,
  openAt,
  openPage,
  pageState,
  quietRun,
  runPaletteCommand,
  test,
  timeInAddress,
  waitForPaint,
} from './helpers.ts';

const BREAKPOINT = { type: 'number', server: 0, what: 'commitIndex', comparison: 'atLeast', value: 4 } as const;
const CONDITION = en.breakpoint.rule(BREAKPOINT, en.breakpoint.names);

test.use({ drawers: ['timeline'] });

test('steps, breakpoints and a loop by keyboard', async ({ page }) => {
  await openAt(page, quietRun(7, 5, 200), 600);
  await test.step('along an RPC and back to the same state', async () => {
    const seen = [await pageState(page)];
    for (let n = 0; n < 3; n++) {
      const before = page.url();
      await page.keyboard.press("'");
      await expect.poll(() => page.url()).not.toBe(before);
      await waitForPaint(page);
      seen.push(await pageState(page));
    }
    for (let n = 2; n > 0; n--) {
      await page.keyboard.press(';');
      await waitForPaint(page);
      expect(await pageState(page)).toBe(seen[n]);
    }
  });

  await test.step('from event to event of a server', async () => {
    await page.keyboard.press('2');
    const before = timeInAddress(page);
    await page.keyboard.press('Shift+ArrowDown');
    await expect.poll(() => timeInAddress(page)).toBeGreaterThan(before);
    await page.keyboard.press('Shift+ArrowUp');
    await expect.poll(() => timeInAddress(page)).toBeLessThanOrEqual(before);
  });

  await test.step('playback stops on a condition, explains it, and remembers it', async () => {
    await page.keyboard.press('Shift+p');
    const panel = page.getByRole('dialog', { name: en.panels.panels.stops });
    await panel.getByRole('button', { name: en.playback.stops.own }).click();
    await panel
      .getByLabel(en.playback.stops.what, { exact: true })
      .selectOption({ label: en.playback.stops.whats.commitIndex });
    await panel.getByLabel(en.playback.stops.value, { exact: true }).fill('4');
    await expect(panel.getByText(CONDITION)).toBeVisible();
    await panel.getByRole('button', { name: en.playback.stops.add }).click();
    await panel.getByRole('button', { name: en.app.close }).click();
    await expect(page.getByText(en.playback.watch.stops([CONDITION]))).toBeVisible();
    await page.keyboard.press(']');
    await page.keyboard.press(']');
    await page.keyboard.press('k');
    await expect(
      page.getByRole('status').filter({
        hasText: matching(en.breakpoint.stopped(BREAKPOINT, facts({ index: 4 }), ANY, en.breakpoint.names)),
      }),
    ).toBeVisible({
      timeout: 20_000,
    });
    await page.reload();
    await expect(page.getByText(en.playback.watch.stops([CONDITION]))).toBeVisible();
    await page.getByRole('button', { name: en.playback.watch.clearStops }).click();
  });

  await test.step('a part of the run repeats', async () => {
    const from = timeInAddress(page);
    await page.keyboard.press('(');
    await page.keyboard.press('l');
    await expect.poll(() => timeInAddress(page)).toBeGreaterThan(from);
    const to = timeInAddress(page);
    await page.keyboard.press(')');
    await expect(page.getByText(startingWith(en.playback.watch.loop(ANY, ANY)))).toBeVisible();
    await page.keyboard.press('k');
    await expect.poll(() => displayedTime(page)).toBeLessThan(Math.floor(to));
    await page.keyboard.press('k');
    expect(timeInAddress(page)).toBeGreaterThanOrEqual(from);
    await page.keyboard.press('*');
    await expect(page.getByText(startingWith(en.playback.watch.loop(ANY, ANY)))).toBeHidden();
  });
});

test('a scenario with and without its rule, side by side in step', async ({ page }) => {
  await openPage(page, '#scenario=figure-8&t=600');
  await runPaletteCommand(page, en.commands.branches.label);
  const panel = page.getByRole('dialog', { name: en.panels.panels.branches });
  await panel.getByRole('combobox', { name: en.playback.branches.rule }).selectOption(en.ruleNames.commitOldTerm);
  await panel.getByRole('button', { name: en.playback.branches.show }).click();
  const both = page.getByRole('region', { name: en.playback.beside.region });
  await expect(both).toContainText(en.playback.beside.first(52_000));
  await expect(both).toContainText(
    en.common.labeled(
      en.branch.name('A'),
      en.ruleExplanations.holdBackOldTerm.step(facts({ server: 1, index: 1, otherTerm: 1 })),
    ),
  );
  await expect(both).toContainText(en.ruleExplanations.commitByCounting.step(facts({ server: 1, from: 1, index: 1 })));
  await expect(both).toContainText(en.playback.beside.differ([2, 3, 4, 5]));
  await expect(both.getByRole('button', { name: serverLabel(5, 'leader') })).toHaveCount(2);
  await both.getByRole('button', { name: en.playback.beside.go }).click();
  await expect(both).toContainText(en.playback.beside.differ([1]));
  await page.keyboard.press('ArrowLeft');
  await expect(both).toContainText(en.playback.beside.differ([]));
  const server = both
    .getByRole('region', { name: en.branch.name('A') })
    .getByRole('button', { name: /^S3, / })
    .first();
  await server.click();
  await page.getByRole('menuitem', { name: en.commands.inspector.label }).click();
  await expect(page.getByRole('dialog', { name: en.panels.panels.inspector })).toContainText('S3');
  await page.keyboard.press('Escape');
  await server.click();
  await page.getByRole('menuitem', { name: en.commands.crash.states![0] }).click();
  await expect(both).toContainText(
    en.common.labeled(en.branch.name('A'), en.simulatorEventExplanations.crash.step(facts({ server: 3, broken: '' }))),
  );
  await page.keyboard.press('Control+z');
  await both.getByRole('button', { name: en.playback.beside.swap }).click();
  await expect(both.getByRole('heading')).toHaveText([
    en.branch.name('A'),
    startingWith(en.playback.branches.without(ANY_TEXT)),
  ]);
  await expect(both.getByRole('region', { name: startingWith(en.playback.branches.without(ANY_TEXT)) })).toHaveClass(
    /is-on-stage/,
  );

  await runPaletteCommand(page, en.commands.branches.label);
  await panel.getByRole('button', { name: startingWith(en.playback.branches.renameOf(ANY_TEXT)) }).click();
  await page.keyboard.type('Unsafe');
  await page.keyboard.press('Enter');
  await expect(panel.getByText('Unsafe', { exact: true }).first()).toBeVisible();
  await panel.getByRole('button', { name: en.playback.branches.deleteOf('Unsafe') }).click();
  await panel.getByRole('button', { name: en.app.close }).click();
  await expect(both).toBeHidden();
  await page.keyboard.press('Control+z');
  await runPaletteCommand(page, en.commands.branches.label);
  await expect(panel.getByText('Unsafe', { exact: true }).first()).toBeVisible();
});

test('an instant is exported as text, as a standalone picture, and as frames where recording is impossible', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.addInitScript('delete window.VideoEncoder');
  await openAt(page, quietRun(7, 5, 200), 700);
  // Speed up playback, and set a loop over one second of the run.
  await page.keyboard.press(']');
  await page.keyboard.press(']');
  await page.keyboard.press('(');
  await page.keyboard.press('l');
  await expect.poll(() => timeInAddress(page)).toBeGreaterThan(700);
  await page.keyboard.press(')');
  await page.keyboard.press('j');
  await expect.poll(() => timeInAddress(page)).toBe(700);
  await runPaletteCommand(page, en.commands.share.label);
  const panel = page.getByRole('dialog', { name: en.panels.panels.share });
  await panel.getByLabel(en.playback.share.kind).selectOption({ label: en.playback.share.kinds.iframe });
  await panel.getByRole('button', { name: en.playback.share.copy, exact: true }).click();
  await expect(panel.getByRole('button', { name: en.playback.share.copied, exact: true })).toBeVisible();
  const copied = await clipboardText(page);
  const caption = matching(en.playback.share.at('', '700 ms'));
  const title = /^<iframe src="http[^"]*\/embed\.html#t=700&amp;run=[\w-]+" title="([^"]+)"/.exec(copied)?.[1];
  expect(title, copied).toMatch(exactly(en.playback.share.at(ANY_TEXT, '700 ms')));

  const saved = async (name: string) => {
    const download = page.waitForEvent('download');
    await panel.getByRole('button', { name, exact: true }).click();
    return readFileSync(await (await download).path());
  };
  const plain = String(await saved('SVG'));
  expect(plain).toContain(`>${en.stage.role.leader}<`);
  const preview = panel.getByRole('img', { name: en.playback.share.preview });
  await expect(preview).toHaveAttribute('src', `data:image/svg+xml;charset=utf-8,${encodeURIComponent(plain)}`);
  expect(plain).not.toMatch(caption);
  expect(plain).not.toMatch(/127\.0\.0\.1/);
  expect((await saved('PNG')).readUInt32BE(16)).toBe(2 * Number(/width="(\d+)"/.exec(plain)?.[1]));
  await panel.getByLabel(en.playback.share.captioned).check();
  const text = String(await saved('SVG'));
  expect(text).toMatch(/^<svg xmlns="http:\/\/www\.w3\.org\/2000\/svg" width="960"/);
  expect(text).not.toMatch(/class=|style=|var\(--|url\((?!&#34;data:)|href=/);
  for (const word of ['S1', 'S5', en.stage.role.leader, en.stage.chip(1)]) expect(text).toContain(word);
  expect(text).toMatch(caption);

  const [film] = await Promise.all([
    page.waitForEvent('download'),
    panel.getByRole('button', { name: en.playback.share.films.loop, exact: true }).click(),
  ]);
  expect(film.suggestedFilename()).toMatch(/\.svg\.zip$/);
  const frames = Object.entries(unzipSync(readFileSync(await film.path())));
  expect(frames.length).toBeGreaterThan(3);
  expect(frames.map(([name]) => name)).toEqual(
    frames.map((_, n) => `frame-${String(n + 1).padStart(String(frames.length).length, '0')}.svg`),
  );
  const texts = frames.map(([, bytes]) => strFromU8(bytes));
  for (const frame of texts) {
    expect(frame).toMatch(/^<svg xmlns="http:\/\/www\.w3\.org\/2000\/svg" width="960"/);
    expect(frame).not.toMatch(/class=|style=|var\(--|url\((?!&#34;data:)|href=/);
  }
  expect(texts[0]).toMatch(caption);
  expect(new Set(texts).size).toBe(texts.length);
});

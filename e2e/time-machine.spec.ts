import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { ANY, ANY_TEXT, en, exactly, facts, matching, startingWith } from '../src/testing/wording';
import {
  clipboardText,
  displayedTime,
  expect,
  openAt,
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
  await panel.getByLabel(en.playback.share.kind).selectOption({ label: en.playback.share.kinds.markdown });
  await panel.getByRole('button', { name: en.share.copy, exact: true }).click();
  await expect(panel.getByRole('button', { name: en.share.copied, exact: true })).toBeVisible();
  const copied = await clipboardText(page);
  const caption = matching(en.playback.share.at('', '700 ms'));
  const title = /^\[([^\]]+)\]\(http[^)]*#run=[\w-]+&t=700\b/.exec(copied)?.[1];
  expect(title, copied).toMatch(exactly(en.playback.share.at(ANY_TEXT, '700 ms')));

  const onScreen = await page.locator('.slot .why__sentence > span').first().textContent();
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
  const squeezed = (words: string | null) => words?.replaceAll(/<[^>]*>|\s/g, '');
  expect(squeezed(text)).toContain(squeezed(onScreen));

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

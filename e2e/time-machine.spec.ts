import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import {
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
    const panel = page.getByRole('dialog', { name: 'Stepping and breakpoints' });
    await panel.getByRole('button', { name: 'Custom condition' }).click();
    await panel.getByLabel('What', { exact: true }).selectOption({ label: 'has a commitIndex' });
    await panel.getByLabel('Number', { exact: true }).fill('4');
    await expect(panel.getByText('commitIndex of any server ≥ 4')).toBeVisible();
    await panel.getByRole('button', { name: 'Add' }).click();
    await panel.getByRole('button', { name: 'Close' }).click();
    await expect(page.getByText('Stops when commitIndex of any server ≥ 4')).toBeVisible();
    await page.keyboard.press(']');
    await page.keyboard.press(']');
    await page.keyboard.press('k');
    await expect(page.getByRole('status').filter({ hasText: /Stopped at .*: commitIndex of S\d is 4/ })).toBeVisible({
      timeout: 20_000,
    });
    await page.reload();
    await expect(page.getByText('Stops when commitIndex of any server ≥ 4')).toBeVisible();
    await page.getByRole('button', { name: 'Clear breakpoints' }).click();
  });

  await test.step('a part of the run repeats', async () => {
    const from = timeInAddress(page);
    await page.keyboard.press('(');
    await page.keyboard.press('l');
    await expect.poll(() => timeInAddress(page)).toBeGreaterThan(from);
    const to = timeInAddress(page);
    await page.keyboard.press(')');
    await expect(page.getByText(/^Loop /)).toBeVisible();
    await page.keyboard.press('k');
    await expect.poll(() => displayedTime(page)).toBeLessThan(Math.floor(to));
    await page.keyboard.press('k');
    expect(timeInAddress(page)).toBeGreaterThanOrEqual(from);
    await page.keyboard.press('*');
    await expect(page.getByText(/^Loop /)).toBeHidden();
  });
});

test('a scenario with and without its rule, side by side in step', async ({ page }) => {
  await openPage(page, '#scenario=figure-8&t=600');
  await runPaletteCommand(page, 'Branches');
  const panel = page.getByRole('dialog', { name: 'Branches' });
  await panel.getByRole('combobox', { name: 'Rule' }).selectOption('Count replicas only in the current term');
  await panel.getByRole('button', { name: 'Show side by side' }).click();
  const both = page.getByRole('region', { name: 'Two branches side by side' });
  await expect(both).toContainText('First difference at 52 ms');
  await expect(both).toContainText('Branch A: S1 held off on committing entry 1 from term 1');
  await expect(both).toContainText('S1 committed entry 1');
  await expect(both).toContainText('S2, S3, S4, and S5 differ now.');
  await expect(both.getByRole('button', { name: /^S5, leader/ })).toHaveCount(2);
  await both.getByRole('button', { name: 'Go there' }).click();
  await expect(both).toContainText('S1 differs now.');
  await page.keyboard.press('ArrowLeft');
  await expect(both).toContainText('Right now, every server is in the same state in both runs.');
  const server = both.getByRole('region', { name: 'Branch A' }).getByRole('button', { name: /^S3, / }).first();
  await server.click();
  await page.getByRole('menuitem', { name: 'Inspector' }).click();
  await expect(page.getByRole('dialog', { name: 'Inspector' })).toContainText('S3');
  await page.keyboard.press('Escape');
  await server.click();
  await page.getByRole('menuitem', { name: 'Crash' }).click();
  await expect(both).toContainText('Branch A: S3 crashed');
  await page.keyboard.press('Control+z');
  await both.getByRole('button', { name: 'Control this run' }).click();
  await expect(both.getByRole('heading')).toHaveText(['Branch A', /^Without/]);
  await expect(page.getByRole('status').filter({ hasText: 'Switched to Without “' })).toBeVisible();
  await expect(both.getByRole('region', { name: /^Without/ })).toHaveClass(/is-on-stage/);

  await runPaletteCommand(page, 'Branches');
  await panel.getByRole('button', { name: /^Rename/ }).click();
  await page.keyboard.type('Unsafe');
  await page.keyboard.press('Enter');
  await expect(panel.getByText('Unsafe', { exact: true }).first()).toBeVisible();
  await panel.getByRole('button', { name: 'Delete Unsafe' }).click();
  await panel.getByRole('button', { name: 'Close' }).click();
  await expect(both).toBeHidden();
  await page.keyboard.press('Control+z');
  await runPaletteCommand(page, 'Branches');
  await expect(panel.getByText('Unsafe', { exact: true }).first()).toBeVisible();
});

test('an instant is exported as text, as a standalone picture, and as frames where recording is impossible', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.addInitScript('delete window.VideoEncoder');
  await openAt(page, quietRun(7, 5, 200), 700);
  // One second of the run at full speed.
  await page.keyboard.press(']');
  await page.keyboard.press(']');
  await page.keyboard.press('(');
  await page.keyboard.press('l');
  await expect.poll(() => timeInAddress(page)).toBeGreaterThan(700);
  await page.keyboard.press(')');
  await page.keyboard.press('j');
  await expect.poll(() => timeInAddress(page)).toBe(700);
  await runPaletteCommand(page, 'Share and save');
  const panel = page.getByRole('dialog', { name: 'Share and save' });
  await panel.getByLabel('Format').selectOption({ label: 'HTML iframe' });
  await panel.getByRole('button', { name: 'Copy', exact: true }).click();
  await expect(panel.getByRole('button', { name: 'Copied', exact: true })).toBeVisible();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toMatch(/^<iframe src="http[^"]*\/embed\.html#t=700&amp;run=[\w-]+" title="[^"]+at 700\sms"/);

  const saved = async (name: string) => {
    const download = page.waitForEvent('download');
    await panel.getByRole('button', { name, exact: true }).click();
    return readFileSync(await (await download).path());
  };
  const plain = String(await saved('SVG'));
  expect(plain).toContain('>Leader<');
  expect(plain).not.toMatch(/at 700|127\.0\.0\.1/);
  expect((await saved('PNG')).readUInt32BE(16)).toBe(2 * Number(/width="(\d+)"/.exec(plain)?.[1]));
  await panel.getByLabel('Include title, caption, and link').check();
  const text = String(await saved('SVG'));
  expect(text).toMatch(/^<svg xmlns="http:\/\/www\.w3\.org\/2000\/svg" width="960"/);
  expect(text).not.toMatch(/class=|style=|var\(--|url\(|href=/);
  for (const word of ['S1', 'S5', 'Leader', 'term 1', 'at 700']) expect(text).toContain(word);

  const [film] = await Promise.all([
    page.waitForEvent('download'),
    panel.getByRole('button', { name: 'Video of the loop', exact: true }).click(),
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
    expect(frame).not.toMatch(/class=|style=|var\(--|url\(|href=/);
  }
  expect(texts[0]).toContain('at 700');
  expect(new Set(texts).size).toBe(texts.length);
});

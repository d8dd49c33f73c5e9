import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { en, inState, zh } from '../src/testing/wording';
import {
  chooseFromMenu,
  emulateReducedMotion,
  expect,
  goTo,
  openPage,
  presetSettings,
  runPaletteCommand,
  test,
  timeInAddress,
} from './helpers.ts';
import { LOST_WRITE } from './lost-write.ts';

/** S5 is cut off while S4 commits x←1, and then the network heals. */
const LAGGING = '#run=AQBQaG3Bq4wAACAhvkT4GMAe';
/** S1 is cut off and comes back with a higher term. */
const RETURNING = '#run=Af8CMwaQVL2cQ8GAJc4';

const { comparison } = en.dialogs;
const WITHOUT = comparison.title('noElectionRestriction', '', false);

const side = (page: Page, title: string) => page.getByRole('region', { name: title, exact: true });
const serverIn = (page: Page, title: string, id: number) =>
  side(page, title).getByRole('button', { name: new RegExp(`^S${id}, `) });

test('Rules names what the run depended on, and its link plays the run beside the one without it', async ({ page }) => {
  await openPage(page, `${LAGGING}&t=2021.996`);
  await page.getByRole('button', { name: en.proposal.rules }).click();
  const first = page.locator('.rule-consequence').first();
  await expect(first).toContainText(comparison.needed.consequence(LOST_WRITE));
  await first.getByRole('link').click();
  await expect(side(page, WITHOUT)).toContainText(comparison.harm(LOST_WRITE));
  await expect(side(page, comparison.yours)).toContainText(comparison.spared.writeCommitted('x←1'));
  await expect(page).toHaveURL(/&t=1135.063&compare=noElectionRestriction$/);

  await page.reload();
  await expect(side(page, WITHOUT)).toContainText(comparison.harm(LOST_WRITE));
  await page.getByRole('button', { name: en.move.crash(5) }).click();
  for (const title of [comparison.yours, WITHOUT])
    await expect(serverIn(page, title, 5)).toHaveAccessibleName(inState('crashed'));
  await expect(page.locator('.notice')).toHaveCount(0);

  await page.getByRole('button', { name: comparison.keep }).click();
  await expect(page.getByRole('button', { name: en.app.header.rulesOff(1) })).toBeVisible();
  await expect(page.locator('#stage')).toBeFocused();
  await expect(page).not.toHaveURL(/compare/);
});

test('after a lucky crash, Rules offers a near miss that fits a phone and leaves the run alone @slow', async ({
  page,
}) => {
  const CRASHED = '#run=AUH0EDPWogCbOg&t=900';
  const story = { type: 'tie', server: 2, rival: 3, left: 38_000, hasWon: true } as const;
  const harm = { type: 'twoLeaders', at: 0, servers: [2, 3], term: 2 } as const;
  const { nearMiss } = comparison;
  await page.setViewportSize({ width: 390, height: 664 });
  await emulateReducedMotion(page);
  await openPage(page, CRASHED);
  await page.getByRole('button', { name: en.proposal.rules }).click();
  await expect(page.locator('.near-miss')).toContainText(nearMiss.ifNot({ story, rule: 'voteTwice', harm }));
  const link = page.getByRole('link', { name: nearMiss.see });
  await expect(link).toBeInViewport({ ratio: 1 });
  await link.click();
  const [withRule, without] = [true, false].map((isOn) => side(page, comparison.title('voteTwice', '', isOn)));
  await expect(withRule).toContainText(comparison.spared.oneLeader(2, 3));
  await expect(without).toContainText(comparison.harm(harm));
  for (const part of [
    page.getByRole('heading', { name: nearMiss.whatIf(story) }),
    page.getByText(nearMiss.really(story)),
  ])
    await expect(part).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: comparison.back }).click();
  await expect(page).toHaveURL(new RegExp(`${CRASHED}$`));

  await goTo(page, `${CRASHED}&compare=voteTwice&luck=t5at432`);
  await expect(page.getByText(en.notices.badLink({ part: 'luck', error: null }))).toBeVisible();
  await expect(page.locator('.compare')).toHaveCount(0);
});

test('on a phone, the offer to replay with PreVote shows two rings, and Back returns @slow', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await emulateReducedMotion(page);
  await openPage(page, `${RETURNING}&t=1060`);
  await page.getByRole('link', { name: en.situation.details.disrupted?.({ server: 1, leader: 2 }).button }).click();
  const other = side(page, comparison.title('noPreVote', '', true));
  await expect(other).toContainText(comparison.spared.stillLeader(2, 'noPreVotes', 1));
  for (const part of [other, side(page, comparison.yours), page.getByRole('group', { name: en.app.few.label })])
    await expect(part).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.stage-svg.is-ring')).toHaveCount(2);
  await page.goBack();
  await expect(other).toBeHidden();
  expect(timeInAddress(page)).toBe(1060);
  await expect(page.getByRole('button', { name: en.notices.back })).toBeHidden();
});

test('Why? offers the comparison after a denied vote, and the image shows both sides @slow', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, `${LAGGING}&t=1110`);
  await page.getByRole('button', { name: en.app.few.why }).click();
  await page.locator('.rule-that-acted').getByRole('link').click();
  await expect(side(page, WITHOUT)).toContainText(comparison.harm(LOST_WRITE));
  await runPaletteCommand(page, en.commands.share.label);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'SVG' }).click();
  const svg = await readFile(await (await download).path(), 'utf8');
  for (const text of [comparison.yours, WITHOUT, comparison.harm(LOST_WRITE)]) expect(svg).toContain(text);
});

test('acting in a comparison says where the later actions went @slow', async ({ page }) => {
  await goTo(page, `${LAGGING}&t=700&compare=noElectionRestriction`);
  await page.getByRole('button', { name: en.move.crash(4) }).click();
  await expect(side(page, comparison.yours)).toContainText(comparison.notes.dropped('A'));
});

test('two branches use the same screen, and closing it returns to where the reader was @slow', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, `${LAGGING}&t=700`);
  await page.getByRole('button', { name: en.move.crash(4) }).click();
  await expect(page).not.toHaveURL(new RegExp(`${LAGGING}&`));
  const left = timeInAddress(page);
  await chooseFromMenu(page, en.app.header.menu, en.commands.branches.label);
  const branch = en.branch.name('A');
  await page.getByRole('button', { name: en.playback.branches.besideOf(branch) }).click();
  await expect(serverIn(page, comparison.yours, 4)).toHaveAccessibleName(inState('crashed'));
  await expect(serverIn(page, branch, 4)).not.toHaveAccessibleName(inState('crashed'));
  await expect(side(page, comparison.yours).locator('.compare__note')).toContainText('S4');
  await page.getByRole('button', { name: comparison.close }).click();
  await expect.poll(() => timeInAddress(page)).toBe(left);
});

test('a link with an unknown rule opens the run by itself and says why @slow', async ({ page }) => {
  await presetSettings(page, { language: 'zh-CN' });
  await page.goto(`./${LAGGING}&t=2000&compare=noElectionRestriction`);
  await expect(page.getByText(zh.dialogs.comparison.harm(LOST_WRITE))).toBeVisible();
  await goTo(page, `${LAGGING}&t=900&compare=toString`);
  await expect(page.getByText(zh.notices.badLink({ part: 'compare', error: null }))).toBeVisible();
  await expect(page.locator('.compare')).toHaveCount(0);
});

test('a reload keeps a comparison with a branch, and what the reader did to both sides @slow', async ({ page }) => {
  const branch = en.branch.name('1');
  await openPage(page, '#run=AQBAAP-4&t=600');
  for (const key of ['ArrowRight', 'y', '2', 'c', 'l', 'Shift+Y']) await page.keyboard.press(key);
  await page.getByRole('button', { name: en.playback.branches.besideOf(branch) }).click();
  await expect(serverIn(page, branch, 1)).toBeVisible();
  for (const key of ['l', 'ArrowRight', '3', 'c', 'l']) await page.keyboard.press(key);
  await expect(serverIn(page, branch, 3)).toHaveAccessibleName(inState('crashed'));
  await page.reload();
  await expect(serverIn(page, branch, 3)).toHaveAccessibleName(inState('crashed'));
  await expect(serverIn(page, branch, 2)).not.toHaveAccessibleName(inState('crashed'));
});

test('a reload in a comparison keeps the rows, and the time that closing returns to @slow', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, `${LAGGING}&t=2000`);
  await chooseFromMenu(page, en.app.tools.label, en.app.few.arrange.rows);
  await goTo(page, `${LAGGING}&compare=noElectionRestriction`);
  await expect(side(page, WITHOUT)).toContainText(comparison.harm(LOST_WRITE));
  await page.reload();
  await page.getByRole('button', { name: comparison.close }).click();
  await expect.poll(() => timeInAddress(page)).toBe(2000);
  await expect(page.locator('.stage-svg.is-rows')).toHaveCount(1);
});

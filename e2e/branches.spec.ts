import type { Page } from '@playwright/test';
import { ANY_TEXT, en, inState, matching } from '../src/testing/wording';
import {
  chooseFromMenu,
  displayedTime,
  expect,
  openAt,
  openPage,
  pageState,
  quietRun,
  serverLocator,
  test,
  timeInAddress,
  waitForPaint,
} from './helpers.ts';

test.use({ drawers: ['timeline'] });

/** Seeks to a time by entering it. */
async function goTo(page: Page, milliseconds: number): Promise<void> {
  await page.keyboard.press('g');
  await page.keyboard.type(String(milliseconds));
  await page.keyboard.press('Enter');
  await expect.poll(() => timeInAddress(page)).toBe(milliseconds);
  await waitForPaint(page);
}

test('going back by mouse and keys and acting there keeps both futures exactly', async ({ page }) => {
  await openAt(page, quietRun(7, 5, 200), 1400);
  await waitForPaint(page);
  const end = await pageState(page);

  const slider = page.getByRole('slider', { name: en.tables.timeline.slider });
  const handle = await slider.boundingBox();
  if (handle === null) throw new Error('The slider has no handle.');
  const [x, y] = [handle.x + handle.width / 2, handle.y + handle.height / 2];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 60, y, { steps: 3 });
  await page.mouse.move(x - 160, y, { steps: 5 });
  await page.mouse.up();
  await expect.poll(() => displayedTime(page)).toBeLessThan(1350);
  const dragged = timeInAddress(page);
  await slider.focus();
  await page.keyboard.press('ArrowLeft');
  await expect.poll(() => timeInAddress(page)).toBeLessThan(dragged);
  await expect(slider).toHaveAttribute('aria-valuenow', String(Math.floor(timeInAddress(page))));
  await goTo(page, 900);
  const past = await pageState(page);

  await serverLocator(page, 2).click();
  await page.keyboard.press('c');
  await expect(serverLocator(page, 2)).toHaveAccessibleName(inState('crashed'));
  const notice = page.getByRole('status').filter({ hasText: matching(en.notices.branchKept({ name: ANY_TEXT })) });
  await expect(notice).toContainText(en.notices.branchKept({ name: 'A' }));
  await waitForPaint(page);
  const forked = await pageState(page);
  expect(forked).not.toBe(past);

  await chooseFromMenu(page, en.app.header.menu, en.commands.branches.label);
  await page
    .getByRole('dialog', { name: en.panels.panels.branches })
    .getByRole('button', { name: en.playback.branches.openOf(en.branch.name('A')) })
    .click();
  await expect(
    page.getByRole('status').filter({ hasText: en.notices.branchOpened({ name: en.branch.name('A') }) }),
  ).toBeVisible();
  await page.keyboard.press('Escape');
  await waitForPaint(page);
  expect(await pageState(page)).toBe(past);
  await goTo(page, 1400);
  expect(await pageState(page)).toBe(end);

  await page.keyboard.press('Control+z');
  await expect(serverLocator(page, 2)).toHaveAccessibleName(inState('crashed'));
  await goTo(page, 900.001);
  expect((await pageState(page)).split('\n').slice(1)).toEqual(forked.split('\n').slice(1));
  await page.keyboard.press('Control+z');
  await expect(serverLocator(page, 2)).not.toHaveAccessibleName(inState('crashed'));
  await waitForPaint(page);
  expect(await pageState(page)).toBe(past);
});

test('a reload keeps the other futures too', async ({ page }) => {
  await openAt(page, quietRun(7, 5, 200), 1400);
  await goTo(page, 900);
  await serverLocator(page, 2).click();
  await page.keyboard.press('c');
  await expect(serverLocator(page, 2)).toHaveAccessibleName(inState('crashed'));
  await page.reload();
  await expect(serverLocator(page, 2)).toHaveAccessibleName(inState('crashed'));
  await chooseFromMenu(page, en.app.header.menu, en.commands.branches.label);
  await page
    .getByRole('dialog', { name: en.panels.panels.branches })
    .getByRole('button', { name: en.playback.branches.openOf(en.branch.name('A')) })
    .click();
  await expect(serverLocator(page, 2)).not.toHaveAccessibleName(inState('crashed'));
  await expect.poll(() => timeInAddress(page)).toBe(900);
});

test('each branch says where it differs from the current run', async ({ page }) => {
  const texts = en.playback.branches;
  await openPage(page, '#run=AQBAAP-4&t=600');
  for (const key of ['y', 'c', 'y', 'y', 'Shift+Y']) await page.keyboard.press(key);
  const same = page.getByText(texts.parts(Number.POSITIVE_INFINITY));
  await expect(same).toHaveCount(2);
  await page.getByRole('button', { name: texts.openOf(en.branch.name('1')) }).click();
  await expect(same).toHaveCount(1);
});

for (const address of ['#scenario=replication&t=500', '#protocol=paxos&scenario=duel&t=100']) {
  test(`a branch of ${address} that the reader saved opens after its tab has closed`, async ({ page, context }) => {
    const texts = en.playback.branches;
    const first = await context.newPage();
    await openPage(first, address);
    await first.keyboard.press('y');
    await first.keyboard.press('Shift+Y');
    await first.getByRole('button', { name: texts.renameOf(en.branch.name('1')) }).dblclick();
    await first.keyboard.type('Mine');
    await first.keyboard.press('Enter');
    await expect(first.getByRole('button', { name: texts.renameOf('Mine') })).toBeFocused();
    const saved = first.url();
    await first.close();

    await openPage(page, '#run=AQBAAP-4&t=600');
    await page.keyboard.press('Shift+Y');
    await page.getByRole('button', { name: texts.openOf('Mine') }).click();
    // Unlike the first tab, this one has the Timeline open, which its URL says.
    await expect(page).toHaveURL(`${saved}&show=timeline`);
    await page.goBack();
    await expect(page).toHaveURL(/#run=AQBAAP-4&t=600&show=timeline$/);
  });
}

test('a bookmarked run is listed after a reload and New cluster, and Back returns to it', async ({ page }) => {
  await openPage(page, '#run=AQBAAP-4&t=600');
  await page.keyboard.press('m');
  await expect(page).not.toHaveURL(/AQBAAP-4/);
  const bookmarked = page.url();
  await page.reload();
  await chooseFromMenu(page, en.app.few.more, en.commands.newCluster.label);
  await page.getByRole('button', { name: en.panels.newCluster.create }).click();
  await chooseFromMenu(page, en.app.header.menu, en.commands.branches.label);
  await expect(page.getByRole('heading', { name: en.playback.branches.elsewhere })).toBeVisible();
  await page.goBack();
  await expect(page.getByText(en.playback.branches.bookmarks(1))).toBeVisible();
  await expect(page).toHaveURL(bookmarked);
});

test('a new bookmark takes the focus, but an old one doesn’t when the run branches', async ({ page }) => {
  await openPage(page, '#run=AQBAAP-4&t=600');
  const name = page.getByRole('textbox', { name: en.bookmark.nameLabel });
  const marked = page.locator('.bookmark__go');
  const seek = async (milliseconds: number) => {
    await page.evaluate((t) => location.assign(location.hash.replace(/&t=[\d.]+/, `&t=${t}`)), milliseconds);
    await waitForPaint(page);
  };
  await page.keyboard.press('m');
  await expect(name).toBeFocused();
  await page.keyboard.type('One');
  await seek(900);
  await page.getByRole('button', { name: en.bookmark.add }).click();
  await expect(name).toBeFocused();
  await expect(name).toHaveValue('');
  await seek(600);
  await seek(700);
  await page.getByRole('button', { name: en.move.partition }).click();
  await expect(marked).toHaveCount(1);
  await page.keyboard.press('m');
  await expect(marked).toHaveCount(2);
  await expect(marked.first().locator('.bookmark__name')).toHaveText('One');
});

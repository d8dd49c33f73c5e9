import { MILLISECOND as MS, withRecordedAction } from '../src/engine/sim';
import { en } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { clipboardText, expect, linkTo, openPage, quietRun, serverLocator, test, toggleTool } from './helpers.ts';
import { overlapsOf } from './overlaps.ts';

/** S5 has just lowered its nextIndex for S1 to 3, and S1's log conflicts from its first entry on. */
const REPAIR = '#run=AfO6M4mRB-pWxwQ9zIf4wFEK438YCO4t0_jAS33hr_xgKYwaJ_jARRmjfuAABo9E&t=1261.673';
const { variables } = en.explanation;

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

test('a reader finds Variables, and follows one server’s repair in the paper’s words', async ({ page }) => {
  await openPage(page, REPAIR);
  await page.getByRole('button', { name: variables.offer }).click();
  const [stage, caption] = [page.locator('.stage'), page.locator('.why__sentence')];
  await expect(stage).toContainText(en.stage.verdicts.variables.viewpoint(5));
  await expect(stage).toContainText(/4 ?→ ?3/);
  await expect(caption).toContainText(variables.request(2, 2));
  const crosses = stage.locator('.is-refused');
  await expect(crosses).toHaveCount(2);
  expect(await overlapsOf(crosses, stage.locator('.entry text'), 3)).toEqual([]);
  await serverLocator(page, 1).click();
  await expect(page.getByRole('button', { name: en.app.transport.eventOf(1, 1) })).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  const steps = [
    variables.rejects('S1', 2, 2),
    variables.request(1, 2),
    variables.rejects('S1', 1, 2),
    '',
    variables.request(0, 0),
    '',
    variables.passes(0),
    variables.next(5),
  ];
  for (const sentence of steps) {
    await page.keyboard.press('ArrowRight');
    await expect(caption).toContainText(sentence);
  }
  // The setting outlasts the run.
  await openPage(page, linkTo(quietRun(), 400));
  await expect(stage).toContainText('matchIndex');
});

test('Follow leaves the focus on the stage @slow', async ({ page }) => {
  await openPage(page, REPAIR);
  await page.getByRole('button', { name: variables.offer }).press('Enter');
  await expect(page.getByRole('button', { name: variables.follow('S1') })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: en.app.transport.eventOf(1, 1) })).toBeVisible();
  await expect(page.locator('#stage')).toBeFocused();
});

test('a link opens the same views and both branches, without changing the settings @slow', async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await openPage(page, REPAIR);
  await toggleTool(page, en.app.tools.names.timeline);
  await page.getByRole('button', { name: en.app.header.copy }).click();
  const withTimeline = await clipboardText(page);
  await toggleTool(page, en.app.tools.names.timeline);
  await openPage(page, new URL(withTimeline).hash);
  await expect(page.locator('.drawer--timeline')).toBeVisible();

  const [own, other] = [1, 2].map((server) => withRecordedAction(quietRun(), 400 * MS, { type: 'crash', server }));
  const beside = `&beside=${new URLSearchParams(linkTo(other, 0).slice(1)).get('run')}`;
  await openPage(page, linkTo(own, 450));
  await expect(page.locator('.drawer--timeline')).toBeHidden();
  await page.goto(`./${linkTo(own, 450)}${beside}`);
  await expect(page.locator('.compare__side')).toHaveCount(2);
  await page.getByRole('button', { name: en.app.header.copy }).click();
  expect(await clipboardText(page)).toContain(beside);
});

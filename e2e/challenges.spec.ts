/** Challenges from a user's view: by keyboard, a task, and on a phone in Chinese. */
import type { Locator, Page } from '@playwright/test';
import {
  CHALLENGES,
  type ChallengeInstance,
  type ChallengeQuestionPart,
  challengeInstanceOf,
  findChallenge,
} from '../src/content/challenges';
import { accessibilityViolations } from './axe.ts';
import {
  chooseFromMenu,
  expect,
  goTo,
  playAtRealSpeed,
  presetSettings,
  serversInState,
  test,
  waitForPaint,
} from './helpers.ts';

async function posed(id: string, variant: number): Promise<ChallengeInstance> {
  const challenge = await findChallenge(id)?.load();
  if (challenge === undefined) throw new Error(`there is no challenge ${id}`);
  return challengeInstanceOf(challenge, variant);
}

const partOf = ({ parts }: ChallengeInstance, id: string): ChallengeQuestionPart => {
  const part = parts.find((one) => one.id === id);
  if (part === undefined) throw new Error(`there is no part ${id}`);
  return part;
};

/** Presses Tab until the element has the focus. */
async function tabTo(page: Page, wanted: Locator): Promise<void> {
  for (let i = 0; i < 60; i++) {
    if (await wanted.evaluate((element) => element === document.activeElement)) return;
    await page.keyboard.press('Tab');
  }
  throw new Error('the focus never came there');
}

const sideways = (page: Page) => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);

test('a challenge by keyboard: predicted, locked, watched, explained, saved, and forked', async ({ page }) => {
  const situation = await posed('first-candidate', 2);
  const stands = partOf(situation, 'first');
  await page.goto('./#challenges&v=2');
  await expect(page.getByText('Your first guess?')).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await tabTo(page, page.getByRole('link', { name: 'The first candidate' }));
  await page.keyboard.press('Enter');
  const first = page.getByRole('group', { name: /^First candidate/ });
  await tabTo(page, first.getByRole('radio').first());
  await page.keyboard.press('Space');
  for (let i = 0; i < stands.answer[0]; i++) await page.keyboard.press('ArrowRight');
  const [right] = stands.answer.map((place) => stands.choices[place]);
  const name = right.type === 'server' ? `S${right.id}` : '';
  await expect(first.getByRole('radio', { name })).toBeChecked();
  const lock = page.getByRole('button', { name: 'Lock it in' });
  await expect(lock).toBeDisabled();
  // A wrong answer for the other part.
  const [truth] = partOf(situation, 'wins').answer;
  const other = page.getByRole('group', { name: 'Wins that election' });
  await tabTo(page, other.getByRole('radio').first());
  await page.keyboard.press('Space');
  if (truth === 0) await page.keyboard.press('ArrowRight');
  await tabTo(page, page.getByRole('radio', { name: 'A guess' }));
  await page.keyboard.press('Space');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await tabTo(page, lock);
  await page.keyboard.press('Enter');
  await expect(page.getByText(/^Locked: S\d · /)).toBeVisible();
  await expect(page.getByRole('button', { name: 'To the end' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByText('1 of 2 right. Remember this one.')).toBeVisible();
  await expect(page.getByRole('definition').filter({ hasText: 'You said' })).toHaveCount(1);
  // Beside the wrong answer, the right one is called so for everybody.
  await expect(page.getByText('It was').and(page.locator(':not(.unseen)'))).toHaveCount(1);
  await tabTo(page, page.getByText('The rule behind it'));
  await page.keyboard.press('Enter');
  await expect(page.getByText('The rule: Election restriction.')).toBeVisible();
  await waitForPaint(page);
  expect(await accessibilityViolations(page)).toEqual([]);
  await tabTo(page, page.getByRole('link', { name: /^Change one thing/ }));
  await page.keyboard.press('Enter');
  const back = page.getByRole('link', { name: 'Back to the challenges' });
  await expect(back).toBeVisible();
  await back.press('Enter');
  await expect(page).toHaveURL(/#challenge=first-candidate&v=2$/);
  await page.getByRole('link', { name: /^All challenges/ }).press('Enter');
  await expect(page.getByText('0 of 1 predictions right')).toBeVisible();
  await page.reload();
  await expect(page.getByRole('link', { name: /^The first candidate.*0 of 1 right/ })).toBeVisible();
  await page.getByRole('button', { name: 'Clear' }).press('Enter');
  await page.getByRole('button', { name: 'Yes, clear it' }).press('Enter');
  await expect(page.getByText('Your first guess?')).toBeVisible();
});

test('a level of “Be a server” by keyboard: two votes break the term, taken back, and passed', async ({ page }) => {
  await presetSettings(page, { motion: 'reduce' });
  await page.goto('./#challenges');
  await page.getByRole('link', { name: 'Be a server' }).press('Enter');
  await page.getByRole('link', { name: 'Two candidates', exact: true }).press('Enter');
  await expect(page.getByRole('group', { name: 'S1 wants your vote in term 1.' })).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('group', { name: 'S4 wants your vote in term 1.' })).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    'S1 and S4 both lead term 1, because you voted twice.',
  );
  await expect(serversInState(page, 'leader')).toHaveCount(2);
  await page.getByRole('button', { name: 'Take it back' }).press('Enter');
  await page.getByRole('button', { name: 'Refuse' }).press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^Level passed/);
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  await page.getByRole('link', { name: 'Next level' }).press('Enter');
  await expect(page.getByText('Level 3 of 10')).toBeVisible();
  await page.getByRole('link', { name: /^All levels/ }).press('Enter');
  await expect(page.getByRole('link', { name: /^Two candidates\s*Passed/ })).toBeVisible();
});

test('a task is completed in the sandbox, and the user’s run is saved', async ({ page }) => {
  await presetSettings(page, { theme: 'projector' });
  await page.goto('./#course=weeks');
  await page.locator('.teach__fold > summary').click();
  await page.getByRole('link', { name: /^Two leaders at once/ }).click();
  const task = page.getByRole('region', { name: 'Task' });
  await expect(task.getByText('two servers lead: not yet')).toBeAttached();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  await serversInState(page, 'leader').click();
  await page.keyboard.press('i');
  await expect(task.getByText('the leader is cut off from other servers: reached')).toBeAttached();
  await chooseFromMenu(page, 'Views', 'Timeline');
  await playAtRealSpeed(page);
  await expect(task.getByText(/^Done at /)).toBeVisible({ timeout: 60_000 });
  await expect(serversInState(page, 'leader')).toHaveCount(2);
  expect(await accessibilityViolations(page, { within: '.task-bar' })).toEqual([]);
  await page.getByRole('link', { name: 'Back to the challenges' }).click();
  await page.getByRole('link', { name: 'Done. Your run' }).click();
  await expect(serversInState(page, 'leader')).toHaveCount(2);
});

/** Runs in the page: what stands beside servers, or became of an operation, and cannot be read whole. */
function cutLabels(): string[] {
  const texts = [...document.querySelectorAll('.stage-text, .pick text, .operation > *')];
  return texts
    .filter((text) => {
      const box = text.getBoundingClientRect();
      const around = text.closest('.stage, .operations')?.getBoundingClientRect() ?? box;
      const isBeside = box.left < Math.max(0, around.left) - 0.5 || box.right > around.right + 0.5;
      const isShortened =
        text instanceof HTMLElement ? text.scrollWidth > text.clientWidth + 1 : /\d.*ms?…$| m…$/.test(text.textContent);
      return isBeside || isShortened || box.bottom > around.bottom + 0.5;
    })
    .map(({ textContent }) => textContent ?? '');
}

test('no label of a challenge is cut on a phone', async ({ page }) => {
  // Chinese labels are shorter.
  const cut: string[] = [];
  for (const [i, { id }] of [...CHALLENGES.entries()]) {
    await goTo(page, `#challenge=${id}&v=1`);
    await expect(page.locator('.challenge__number')).toContainText(`Challenge ${i + 1} of`);
    // What fits on the narrowest phone fits on wider ones.
    for (const [width, height] of [
      [844, 390],
      [320, 640],
    ]) {
      await page.setViewportSize({ width, height });
      await waitForPaint(page);
      const labels = await page.evaluate(cutLabels);
      cut.push(...labels.map((label) => `${id} at ${width}: ${label}`));
      // The notes are needed for the answer, however small the screen is.
      const { notes } = await posed(id, 1);
      if (notes === undefined) continue;
      const noted = page.locator('.stage-text').filter({ hasText: /\d+ ms/ });
      expect(await noted.count(), `notes of ${id} at ${width}`).toBeGreaterThanOrEqual(4);
      await expect(noted.last()).toBeInViewport();
    }
  }
  expect(cut).toEqual([]);
});

test.describe('on a phone, in Chinese', () => {
  test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });

  test('a log is dragged, and a server is tapped', async ({ page }) => {
    await presetSettings(page, { language: 'zh-CN', theme: 'dark' });
    const situation = await posed('silent-leader', 1);
    await page.goto('./#challenge=silent-leader&v=1');
    for (const part of situation.parts) {
      const slider = page.getByRole('slider', { name: part.id === 'quiet' ? /写入之前/ : /写入之后/ });
      const box = await slider.boundingBox();
      if (box === null) throw new Error('the log is not there');
      const steps = part.choices.length - 1;
      await slider.tap({ position: { x: 22 + ((box.width - 44) * part.answer[0]) / steps, y: 22 } });
    }
    await page.getByRole('radio', { name: '比较确定' }).tap();
    await page.getByRole('button', { name: '锁定预测' }).tap();
    await page.getByRole('button', { name: '直接到结果' }).tap();
    await expect(page.getByText('预测正确。')).toBeVisible();
    await waitForPaint(page);
    expect(await sideways(page)).toBeLessThanOrEqual(0);
    expect(await accessibilityViolations(page)).toEqual([]);
    const [answer] = partOf(await posed('whose-answer', 1), 'server').answer;
    const choice = partOf(await posed('whose-answer', 1), 'server').choices[answer];
    await page.goto('./#challenge=whose-answer&v=1');
    if (choice.type === 'server') await page.getByRole('button', { name: new RegExp(`^S${choice.id}`) }).tap();
    await expect(page.getByRole('radio', { name: choice.type === 'server' ? `S${choice.id}` : '' })).toBeChecked();
    await page.getByRole('radio', { name: '很确定' }).tap();
    await page.getByRole('button', { name: '锁定预测' }).tap();
    await expect(page.getByText('预测正确。')).toBeVisible();
    expect(await sideways(page)).toBeLessThanOrEqual(0);
  });
});

test('on a phone the lock comes into sight, and wrong answers are marked as the reader’s', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#challenge=legal-logs&v=2');
  const yes = page.getByRole('radio', { name: 'Yes' });
  await expect(yes).toHaveCount(4);
  // Without the scrolling that Playwright adds to a click.
  for (const radio of await yes.all()) await radio.dispatchEvent('click');
  const lock = page.getByRole('button', { name: 'Lock it in' });
  await expect(lock).toBeInViewport({ ratio: 1 });
  await page.getByRole('radio', { name: 'A guess' }).check();
  await lock.click();
  await page.getByRole('button', { name: 'To the end' }).click();
  await expect(page.locator('.verdict__judged li')).toHaveText([
    /You said YesImpossible$/,
    /You said YesImpossible$/,
    /\dPossible$/,
    /You said YesImpossible$/,
  ]);
  await page.goto('./#challenges');
  const score = page.getByRole('link', { name: /^Which logs are possible/ }).locator('.challenges__score');
  await expect(score).toHaveText('0 of 1 right');
  await expect(score.locator('svg')).toHaveCount(0);
});

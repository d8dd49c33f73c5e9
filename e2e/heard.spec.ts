/** The page with a screen reader: announcements are whole sentences, and the focus is never lost. */
import type { Page } from '@playwright/test';
import {
  displayedTime,
  expect,
  goTo,
  linkTo,
  playAtRealSpeed,
  presetSettings,
  quietRun,
  serverIdOf,
  serverLocator,
  serversInState,
  test,
} from './helpers.ts';
import { recordAnnouncements, takeAnnouncements } from './live-regions.ts';

test.use({ drawers: ['timeline'] });

/** Everything announced until a matching sentence. */
async function heardUntil(page: Page, last: RegExp): Promise<string[]> {
  const all: string[] = [];
  await expect
    .poll(async () => {
      all.push(...(await takeAnnouncements(page)));
      return all.join('\n');
    })
    .toMatch(new RegExp(last, 'm'));
  return all;
}

/** Whole sentences, from their start. */
const SENTENCES = /^[\w“].*[.?!]$/;

test('a chapter, a crash, steps and writes are announced in whole sentences', async ({ page }) => {
  await recordAnnouncements(page);
  await presetSettings(page, { motion: 'reduce' });
  await goTo(page, '#reference');
  await page.getByRole('link', { name: /The leader crashes/ }).press('Enter');
  await expect(page.getByRole('heading', { level: 1, name: 'The leader crashes' })).toBeFocused();

  const step = page.getByRole('slider');
  const count = Number(await step.getAttribute('aria-valuemax'));
  expect(count).toBeGreaterThan(4);
  await takeAnnouncements(page);
  const next = page.locator('.controls__next');
  await next.focus();
  for (let i = 2; i <= count; i++) {
    await page.keyboard.press('Enter');
    await expect(step).toHaveAttribute('aria-valuenow', String(i));
    const shown = await page.locator('.tour__sentence').allInnerTexts();
    const said: string[] = [];
    await expect.poll(async () => said.push(...(await takeAnnouncements(page)))).toBeGreaterThan(0);
    expect(said).toEqual([shown.join(' ').replaceAll(/\s+/g, ' ')]);
    expect(shown[0]).toMatch(SENTENCES);
  }
  const back = page.getByRole('button', { name: 'Back', exact: true });
  await back.focus();
  for (let i = count - 1; i >= 1; i--) {
    await page.keyboard.press('Enter');
    await expect(step).toHaveAttribute('aria-valuenow', String(i));
  }
  await expect(back).toBeFocused();

  await page.getByRole('button', { name: 'Take over' }).press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
  await expect(page.getByRole('region', { name: 'Text description of the cluster' })).toHaveText(/\S/);
  // What announces steps loads after the first picture.
  await expect(page.locator('p.unseen[aria-live]')).toHaveCount(3);
  await goTo(page, linkTo(quietRun(), 400));
  await expect.poll(() => displayedTime(page)).toBe(400);
  // What was taken over has been playing.
  await takeAnnouncements(page);
  await page.keyboard.press('Space');
  await heardUntil(page, /^Playing\.$/);
  await page.keyboard.press('Space');
  await heardUntil(page, /^Paused(\.| at) [\d,]+\sms/);

  const leader = await serverIdOf(serversInState(page, 'leader'));
  await page.keyboard.press('w');
  await heardUntil(page, /^[\d,]+\sms: Client 1 sends x←1\.$/);
  await page.keyboard.press('ArrowLeft');
  await heardUntil(page, /^[\d,]+\sms.*\.$/);
  await page.keyboard.press('ArrowRight');
  await heardUntil(page, /Client 1 sends x←1\.$/);
  await playAtRealSpeed(page);
  await page.getByRole('group', { name: 'Playback' }).getByRole('button', { name: 'Play' }).press('Enter');
  await heardUntil(page, /^x←1: ok, committed at index \d+ after .*\.$/);
  await serverLocator(page, leader).focus();
  await page.keyboard.press('c');
  const said = await heardUntil(page, new RegExp(`S[^${leader}] is the leader in term \\d+\\.`));
  expect(said.join(' ')).toContain(`S${leader} crashed.`);
  for (const sentence of said) expect(sentence).toMatch(SENTENCES);

  await page.keyboard.press('Space');
  await page.keyboard.press('e');
  const dialog = page.getByRole('dialog', { name: 'Why' });
  await expect(dialog.locator('.why__sentence')).toHaveText(SENTENCES);
  await expect(dialog.getByRole('list')).toBeVisible();
});

test('while a chapter moves on, each of its sentences is said once', async ({ page }) => {
  await recordAnnouncements(page);
  await goTo(page, '#story=leader-election&cue=requests');
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', '3');
  await takeAnnouncements(page);
  await page.keyboard.press('ArrowRight');
  const said = await heardUntil(page, /^S5 hasn’t voted/);
  expect(new Set(said).size).toBe(said.length);
});

test('a prediction is announced with its step', async ({ page }) => {
  await recordAnnouncements(page);
  await presetSettings(page, { motion: 'reduce' });
  await goTo(page, '#story=earlier-terms&cue=c');
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await heardUntil(page, /Is entry 2 committed once the leader knows that\?$/);
});

test('each round of Paxos is announced in the words that one reads', async ({ page }) => {
  await recordAnnouncements(page);
  await goTo(page, '#protocol=paxos');
  const said = await heardUntil(page, / concludes that x=5 is chosen\.$/);
  expect(said).toContain('S1 has promises from a majority, so it proposes x=5.');
  for (const sentence of said) expect(sentence).toMatch(SENTENCES);
  // What happened is no election.
  expect(said.join(' ')).not.toMatch(/election|leader/);
});

test('a lab run is announced at its start and end, and keeps the focus', async ({ page }) => {
  await recordAnnouncements(page);
  await goTo(page, '#lab=figure-16&trials=40');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('group', { name: 'Run', exact: true })).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: 'Run', exact: true })).toBeFocused();
  await takeAnnouncements(page);
  await page.keyboard.press('Enter');
  expect(await heardUntil(page, /^Done/)).toEqual(['Running 400 trials.', 'Done: 400 of 400 trials']);
  await expect(page.getByRole('group', { name: 'Run', exact: true })).toBeFocused();
});

test('a step is told as it is shown: the words that the servers hold, and nothing of leaders or terms', async ({
  page,
}) => {
  await page.goto('./#story=tour&cue=disagree');
  const words = page.getByRole('region', { name: 'Text description of the cluster' });
  await expect(words).toContainText('stores tea');
  await expect(words).toContainText('stores milk');
  await expect(words).not.toContainText(/lead|follow|term/);
  await expect(page.locator('#root [data-server="1"] .hit')).toHaveAccessibleName(/^S1, stores \w+$/);
});

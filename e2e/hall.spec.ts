/** A question that the class answers by phone. */
import { expect } from '@playwright/test';
import { test } from './class-fixture.ts';

test('the class’s wrong answer is named, played once, and undone, and phones follow', async ({
  browser,
  classServer: { forPhones, forYou },
}) => {
  const context = await browser.newContext({ serviceWorkers: 'block', reducedMotion: 'reduce' });
  const projector = await context.newPage();
  await projector.goto(forYou);
  await expect(projector.getByText('No one has joined yet')).toBeVisible();
  const phone = await browser.newPage({ serviceWorkers: 'block', viewport: { width: 390, height: 664 } });
  await phone.goto(forPhones);
  await projector.goto(new URL('#lecture=45-minutes&cue=tour-lacks', forYou).href);
  await projector.getByRole('button', { name: 'Ask the class' }).click();
  await phone.getByRole('button', { name: 'A. Yes' }).click();
  await expect(projector.getByText('1 of 1 answered')).toBeVisible();
  await projector.keyboard.press('PageDown');
  await expect(projector.locator('.hall__bars')).toBeVisible();
  const bothTell = async (key: string, sentence: string) => {
    await projector.keyboard.press(key);
    await expect(projector.locator('.slide__caption')).toContainText(sentence);
    await expect(phone.locator('.class__sentence')).toContainText(sentence);
  };
  await projector.emulateMedia({ reducedMotion: 'no-preference' });
  await projector.keyboard.press('PageDown');
  // The first words, while the choice still plays.
  expect(await projector.locator('.hall__choice').textContent()).toContain('The class chose “Yes”');
  await projector.emulateMedia({ reducedMotion: 'reduce' });
  await expect(phone.locator('.class__sentence')).toContainText('S3 wins without');
  await expect(projector.getByText('The class chose “Yes”')).toBeVisible();
  await expect(projector.locator('.hall__bars .is-right')).toHaveCount(0);
  await bothTell('PageDown', 'wants your vote');
  await expect(projector.getByText('Let’s undo “Yes”')).toBeVisible();
  await bothTell('PageDown', 'You vote no');
  await bothTell('PageUp', 'wants your vote');
  await bothTell('PageDown', 'You vote no');
  await phone.close();
  await context.close();
});

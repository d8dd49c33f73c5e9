/** A question that the class answers by phone. */
import { expect } from '@playwright/test';
import { en, slideCaptionOf, turnOf } from '../src/testing/wording';
import { test } from './class-fixture.ts';

test('the class’s wrong answer is named, played once, and undone, and phones follow', async ({
  browser,
  classServer: { forPhones, forYou },
}) => {
  const context = await browser.newContext({ serviceWorkers: 'block', reducedMotion: 'reduce' });
  const projector = await context.newPage();
  await projector.goto(forYou);
  await expect(projector.getByText(en.classPoll.desk.phones(0))).toBeVisible();
  const phone = await browser.newPage({ serviceWorkers: 'block', viewport: { width: 390, height: 664 } });
  await phone.goto(forPhones);
  await projector.goto(new URL('#lecture=45-minutes&cue=tour-lacks', forYou).href);
  await projector.getByRole('button', { name: en.classPoll.ask }).click();
  await phone.getByRole('button', { name: `A. ${turnOf('tour/lacks').wrong}` }).click();
  await expect(projector.getByText(en.classPoll.answered(1, 1))).toBeVisible();
  await projector.keyboard.press('PageUp');
  const option = phone.getByRole('button', { name: `A. ${turnOf('tour/lacks').wrong}` });
  await expect(option).toHaveCount(0);
  await projector.reload();
  await expect(projector.locator('.slide')).toBeVisible();
  await projector.keyboard.press('PageDown');
  await expect(option).toBeEnabled();
  await expect(projector.getByText(en.classPoll.answered(1, 1))).toBeVisible();
  await projector.keyboard.press('PageDown');
  await expect(projector.locator('.class-poll__bars')).toBeVisible();
  const bothTell = async (key: string, sentence: string) => {
    await projector.keyboard.press(key);
    await expect(projector.locator('.slide__caption')).toContainText(sentence);
    await expect(phone.locator('.class__sentence')).toContainText(sentence);
  };
  await projector.emulateMedia({ reducedMotion: 'no-preference' });
  await projector.keyboard.press('PageDown');
  // Read the text without retrying, because it must appear while the choice is still playing.
  expect(await projector.locator('.class-poll__choice').textContent()).toContain(
    en.classPoll.chose(turnOf('tour/lacks').wrong),
  );
  await projector.emulateMedia({ reducedMotion: 'reduce' });
  await expect(phone.locator('.class__sentence')).toContainText(turnOf('tour/lacks').harm);
  await expect(projector.getByText(en.classPoll.chose(turnOf('tour/lacks').wrong))).toBeVisible();
  await expect(projector.locator('.class-poll__bars .is-right')).toHaveCount(0);
  await bothTell('PageDown', slideCaptionOf('tour-lacks'));
  await expect(projector.getByText(en.classPoll.takenBack(turnOf('tour/lacks').wrong))).toBeVisible();
  await bothTell('PageDown', slideCaptionOf('tour-refused'));
  await bothTell('PageUp', slideCaptionOf('tour-lacks'));
  await bothTell('PageDown', slideCaptionOf('tour-refused'));
  await phone.close();
  await context.close();
});

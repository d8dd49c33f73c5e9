/** A question that the class answers by phone. */
import { readFileSync } from 'node:fs';
import { type Browser, expect, type Page } from '@playwright/test';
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

test('Next says so when it closes a poll that nobody answered', async ({
  browser,
  classServer: { forPhones, forYou },
}) => {
  const context = await browser.newContext({ serviceWorkers: 'block', reducedMotion: 'reduce' });
  const [projector, phone] = [await context.newPage(), await browser.newPage({ serviceWorkers: 'block' })];
  await projector.goto(forYou);
  await phone.goto(forPhones);
  await expect(projector.getByText(en.classPoll.desk.phones(1))).toBeVisible();
  await projector.goto(new URL('#lecture=45-minutes&cue=tour-lacks', forYou).href);
  await projector.getByRole('button', { name: en.classPoll.ask }).click();
  await expect(projector.getByText(en.classPoll.answered(0, 1))).toBeVisible();
  await projector.keyboard.press('PageDown');
  await expect(projector.getByText(en.classPoll.noAnswers)).toBeVisible();
  await phone.close();
  await context.close();
});

test('a second section gets its own vote, with a student who wanders off and an outage', async ({
  browser,
  classServer: { forPhones, forYou, stop },
}) => {
  const { answered, earlier, desk, questionOpen, answerNow, own, waiting, hands, show, ask } = en.classPoll;
  const context = await browser.newContext({ serviceWorkers: 'block', reducedMotion: 'reduce' });
  const projector = await context.newPage();
  const bars = projector.locator('.class-poll__bars');
  const lecture = new URL('#lecture=45-minutes&cue=tour-lacks', forYou).href;
  await projector.goto(forYou);
  await expect(projector.getByText(desk.phones(0))).toBeVisible();
  const phone = await browser.newPage({ serviceWorkers: 'block', viewport: { width: 390, height: 664 } });
  const option = phone.getByRole('button', { name: `A. ${turnOf('tour/lacks').wrong}` });
  await phone.goto(forPhones.toUpperCase());
  await projector.goto(lecture);
  await phone.getByRole('link', { name: own }).click();
  await projector.getByRole('button', { name: ask }).click();
  await expect(phone.getByText(questionOpen)).toBeVisible();
  await phone.getByRole('link', { name: answerNow, exact: true }).click();
  await option.click();
  await expect(projector.getByText(answered(1, 1))).toBeVisible();
  await projector.getByRole('link', { name: en.lecture.leave }).press('Enter');
  await expect(phone.getByText(waiting)).toBeVisible();

  await projector.goto(lecture);
  await expect(projector.getByText(earlier.onSlide(1))).toBeVisible();
  await expect(bars).toHaveCount(0);
  await projector.keyboard.press('PageDown');
  await expect(projector.getByText(answered(0, 1))).toBeVisible();
  await option.click();
  await phone.getByText(en.classPoll.sent).waitFor();
  await phone.close();
  const other = await context.newPage();
  await other.goto(forYou);
  await expect(other.getByText(desk.phones(0))).toBeVisible();
  await expect(other.getByText(earlier.held(1))).toBeVisible();
  await expect(projector.getByText(answered(1, 1))).toBeVisible();
  const download = other.waitForEvent('download');
  await other.getByRole('button', { name: desk.save }).click();
  expect(readFileSync(await (await download).path(), 'utf8').match(/\d(?=\r\n)/g)).toEqual(['1', '2']);
  expect((await download).suggestedFilename()).toMatch(/-\d{4}-\d\d-\d\d\.csv$/);
  await other.close();

  stop();
  await expect(projector.getByRole('button', { name: hands })).toBeVisible();
  await expect(bars).toHaveCount(0);
  await projector.getByRole('button', { name: hands }).click();
  await projector.getByRole('spinbutton').first().fill('17');
  await projector.getByRole('button', { name: show }).click();
  await expect(bars).toContainText('17');
  await context.close();
});

/** Opens the poll on a slide of the first lecture, with one phone in the class. */
async function openPoll(browser: Browser, { forPhones, forYou }: { forPhones: string; forYou: string }, cue: string) {
  const projector = await (await browser.newContext({ serviceWorkers: 'block', reducedMotion: 'reduce' })).newPage();
  const phone = await browser.newPage({ serviceWorkers: 'block', viewport: { width: 390, height: 664 } });
  await phone.goto(forPhones);
  await projector.goto(forYou);
  await expect(projector.getByText(en.classPoll.desk.phones(1))).toBeVisible();
  await projector.goto(new URL(`#lecture=45-minutes&cue=${cue}`, forYou).href);
  await projector.getByRole('button', { name: en.classPoll.ask }).click();
  await phone.getByRole('button', { name: /^A\. / }).click();
  await expect(projector.getByText(en.classPoll.answered(1, 1))).toBeVisible();
  return { projector, phone };
}

test('Ctrl+C resumes an open poll, and offers a new class after a closed one', async ({ browser, classServer }) => {
  test.skip(process.platform === 'win32', 'On Windows a program cannot send Ctrl+C to another.');
  const { sent, closed, earlier } = en.classPoll;
  const { projector, phone } = await openPoll(browser, classServer, 'figure-7-who');
  await expect(phone.getByText(sent)).toBeInViewport({ ratio: 1 });
  const resumed = projector.waitForResponse((response) => response.url().endsWith('/sitting'));
  await classServer.restart();
  await resumed;
  await phone.getByRole('button', { name: /^D\. / }).click();
  await expect(phone.getByText(sent)).toBeVisible();
  await projector.keyboard.press('PageDown');
  await expect(projector.locator('.class-poll__bar')).toHaveText(['0', '0', '0', '1']);
  await expect(phone.getByText(closed)).toBeInViewport({ ratio: 1 });
  await classServer.restart();
  await expect(projector.getByText(earlier.onSlide(1))).toBeVisible();
  await phone.close();
  await projector.context().close();
});

test('a partial count says so, and the remote submits the tied show of hands that replaces it', async ({
  browser,
  classServer,
}) => {
  const { outages, partial, hands, tried, tied } = en.classPoll;
  const { wrong } = turnOf('tour/lacks');
  const { projector, phone } = await openPoll(browser, classServer, 'tour-lacks');
  await phone.close();
  classServer.stop();
  const warning = projector.getByText(outages.away);
  await expect(warning).toBeVisible();
  const [banner, title] = [await warning.boundingBox(), await projector.locator('.slide__title').boundingBox()];
  expect(banner && title && title.y >= banner.y + banner.height).toBe(true);
  await projector.keyboard.press('PageDown');
  await expect(projector.getByText(partial)).toBeVisible();
  await expect(projector.locator('.is-needed').getByRole('button', { name: hands })).toBeVisible();
  await projector.keyboard.press('PageDown');
  await expect(projector.getByText(tried(wrong))).toBeVisible();
  await expect(projector.getByText(partial)).toBeVisible();

  await projector.keyboard.press('PageDown');
  await projector.getByRole('button', { name: hands }).click();
  await expect(projector.getByText(`A. ${wrong}`).filter({ visible: true })).toHaveCount(1);
  for (const key of ['7', 'Tab', '7', 'PageDown']) await projector.keyboard.press(key);
  await expect(projector.locator('.class-poll__bar')).toHaveText(['7', '7']);
  await expect(projector.getByText(partial)).toHaveCount(0);
  await projector.getByRole('button', { name: en.classPoll.play(`A. ${wrong}`) }).click();
  await expect(projector.getByText(tied(wrong))).toBeVisible();
  await projector.context().close();
});

test('the phones stay with one window, and the presenter is asked about a new audience', async ({
  browser,
  classServer,
}) => {
  const { elsewhere, useThisWindow, earlier, answered } = en.classPoll;
  const { projector, phone } = await openPoll(browser, classServer, 'tour-lacks');
  const option = (page: Page) => page.getByRole('button', { name: /^B\. / });
  const other = await projector.context().newPage();
  await other.goto(new URL('#lecture=second-lecture', classServer.forYou).href);
  await expect(other.getByText(elsewhere)).toBeVisible();
  await other.getByRole('link', { name: en.lecture.leave }).press('Enter');
  await expect(other).not.toHaveURL(/lecture=/);
  await projector.reload();
  await expect(projector.getByText(answered(1, 1))).toBeVisible();
  await expect(option(phone)).toBeEnabled();

  await other.goBack();
  await expect(other.getByText(elsewhere)).toBeVisible();
  const [otherPresenter] = await Promise.all([other.waitForEvent('popup'), other.keyboard.press('s')]);
  await expect(otherPresenter.getByText(en.lecture.presenter.inStep)).toBeVisible();
  await otherPresenter.getByRole('button', { name: useThisWindow }).click();
  await expect(otherPresenter.getByText(elsewhere)).toBeHidden();
  await otherPresenter.close();
  await expect(option(phone)).toBeHidden();
  await expect(projector.getByText(elsewhere)).toBeVisible();
  await other.close();
  await expect(option(phone)).toBeEnabled();
  await expect(projector.getByText(elsewhere)).toBeHidden();

  await phone.close();
  // A phone that closes between two requests is missed only when the next one is overdue.
  const desk = await projector.context().newPage();
  await desk.goto(classServer.forYou);
  await expect(desk.getByText(en.classPoll.desk.phones(0))).toBeVisible();
  await desk.close();
  const newcomer = await browser.newPage({ serviceWorkers: 'block' });
  await newcomer.goto(classServer.forPhones);
  await expect(projector.getByText(earlier.departed(1, true))).toBeVisible();
  await option(newcomer).waitFor();
  for (const _ of [1, 2, 3]) await projector.keyboard.press('PageDown');
  await expect(projector.getByText(answered(1, 2))).toBeVisible();
  const opened = projector.waitForEvent('popup');
  await projector.keyboard.press('s');
  const presenter = await opened;
  await expect(presenter.getByText(earlier.departed(1, true))).toBeVisible();
  await expect(projector.getByText(earlier.departed(1, true))).toBeHidden();
  await presenter.getByRole('button', { name: earlier.startNew }).click();
  await expect(projector.getByText(answered(0, 1))).toBeVisible();
  await option(newcomer).click();
  await expect(projector.getByText(answered(1, 1))).toBeVisible();
  await newcomer.close();
  await projector.context().close();
});

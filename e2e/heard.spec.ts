/** The page with a screen reader: announcements are whole sentences, and the focus is never lost. */
import type { Page } from '@playwright/test';
import { editorAddress } from '../src/store/route.ts';
import { ANY, ANY_TEXT, en, exactly, facts, frozenTextsOf, matching } from '../src/testing/wording';
import { guess } from './exercises.ts';
import {
  chooseFromMenu,
  displayedTime,
  expect,
  goTo,
  linkTo,
  openAt,
  openPage,
  playAtRealSpeed,
  presetSettings,
  quietRun,
  serverIdOf,
  serverLocator,
  serversInState,
  test,
} from './helpers.ts';
import { recordAnnouncements, takeAnnouncements } from './live-regions.ts';
import { LOST_WRITE } from './lost-write.ts';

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

/** The sandbox's caption, once it has stopped changing. */
async function settledCaption(page: Page): Promise<RegExp> {
  const read = () => page.locator('.why__sentence > span').first().innerText();
  let shown = '';
  await expect
    .poll(
      async () => {
        const before = shown;
        shown = await read();
        return shown === before;
      },
      { intervals: [1000] },
    )
    .toBe(true);
  return matching(shown);
}

/** Matches complete sentences only. */
const SENTENCES = /^[\w“].*[.?!]$/;

test('a chapter, a crash, steps and writes are announced in whole sentences', async ({ page }) => {
  await recordAnnouncements(page);
  await presetSettings(page, { motion: 'reduce' });
  await goTo(page, '#reference');
  await page.getByRole('link', { name: matching(en.chapters['leader-crashes'].title) }).press('Enter');
  await expect(page.getByRole('heading', { level: 1, name: en.chapters['leader-crashes'].title })).toBeFocused();

  const step = page.getByRole('slider');
  const count = Number(await step.getAttribute('aria-valuemax'));
  expect(count).toBeGreaterThan(4);
  await heardUntil(page, matching(await page.locator('.tour__sentence').innerText()));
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
  const back = page.getByRole('button', { name: en.pages.story.back, exact: true });
  await back.focus();
  for (let i = count - 1; i >= 1; i--) {
    await page.keyboard.press('Enter');
    await expect(step).toHaveAttribute('aria-valuenow', String(i));
  }
  await expect(back).toBeFocused();

  await page.getByRole('button', { name: en.pages.story.takeOver }).press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
  await expect(page.getByRole('region', { name: en.app.regions.describe })).toHaveText(/\S/);
  await goTo(page, linkTo(quietRun(), 400));
  await expect.poll(() => displayedTime(page)).toBe(400);
  // Discard whatever was announced while the run was playing.
  await takeAnnouncements(page);
  await page.keyboard.press('Space');
  await heardUntil(page, matching(en.screenReader.playing));
  await page.keyboard.press('Space');
  await heardUntil(page, matching(en.screenReader.pausedAt(ANY), en.screenReader.pausedWhen(`${ANY} ms`)));

  const leader = await serverIdOf(serversInState(page, 'leader'));
  const request = en.simulatorEventExplanations.clientRequest.step(facts({ client: 1, command: 'x←8' }));
  const written = matching(en.screenReader.happened(ANY, 0, request));
  await page.keyboard.press('w');
  await heardUntil(page, /x←8/);
  await page.keyboard.press('ArrowLeft');
  await heardUntil(page, /^[\d,]+\sms.*\.$/);
  await page.keyboard.press('ArrowRight');
  await heardUntil(page, written);
  await playAtRealSpeed(page);
  await page
    .getByRole('group', { name: en.app.transport.label })
    .getByRole('button', { name: en.app.transport.play })
    .press('Enter');
  await heardUntil(page, await settledCaption(page));
  await serverLocator(page, leader).focus();
  await page.keyboard.press('c');
  await expect(serversInState(page, 'leader')).not.toHaveAttribute('data-server', String(leader));
  const said = await heardUntil(page, await settledCaption(page));
  for (const sentence of said) expect(sentence).toMatch(SENTENCES);

  await page.keyboard.press('Space');
  // A lasting situation has no chain of causes, so go back to the election.
  const elected = en.tables.timeline.mark(facts({ kind: 'leader', others: 0, said: undefined }));
  await page
    .getByRole('button', { name: matching(elected) })
    .first()
    .press('Enter');
  await page.keyboard.press('e');
  const dialog = page.getByRole('dialog', { name: en.app.regions.why });
  await expect(dialog.locator('.why__sentence')).toHaveText(SENTENCES);
  await expect(dialog.getByRole('list')).toBeVisible();
});

test('every caption of the first tour is heard whole and once, with its terms', async ({ page }) => {
  test.slow();
  await recordAnnouncements(page);
  await presetSettings(page, { motion: 'reduce' });
  await goTo(page, '#story=tour');
  const step = page.getByRole('slider');
  const count = Number(await step.getAttribute('aria-valuemax'));
  const caption = page.locator('.tour__sentence');
  const [shown, heard]: string[][] = [[], []];
  let terms = 0;
  for (let i = 1; i <= count; i++) {
    await expect(step).toHaveAttribute('aria-valuenow', String(i));
    const text = ((await caption.textContent()) ?? '').replaceAll(/\s+/g, ' ').trim();
    shown.push(text);
    heard.push(...(await heardUntil(page, exactly(text))));
    terms += await caption.getByRole('button').count();
    if (i < count) await step.press('ArrowRight');
  }
  expect(terms).toBeGreaterThan(10);
  expect(heard.filter((text) => shown.includes(text))).toEqual(shown);
});

test('the outcome of a wrong answer is heard as one', async ({ page }) => {
  await recordAnnouncements(page);
  await presetSettings(page, { motion: 'reduce' });
  await goTo(page, '#story=tour&cue=lacks');
  await page.getByRole('button', { name: en.challenges.choices.yes, exact: true }).click();
  await heardUntil(page, matching(en.tour.detour));
  await page.locator('.controls__next').click();
  await expect(page.getByText(en.tour.detour)).toHaveCount(0);
});

test('a question is heard once, after the focus has moved, and the verdict comes before the reason', async ({
  page,
}) => {
  await recordAnnouncements(page);
  await goTo(page, '#story=partition&cue=down');
  const { question, options } = frozenTextsOf('partition/down');
  await heardUntil(page, matching(question));
  await page.keyboard.press('ArrowLeft');
  await heardUntil(page, /\S/);
  await page.locator('.controls__next').press('Enter');
  await heardUntil(page, matching(question));
  expect(await page.evaluate(() => document.activeElement?.ariaLabel)).toBe(en.stepQuestion.question);
  await page.getByRole('button', { name: options[0] }).press('Enter');
  await expect(page.getByText(en.stepQuestion.right)).toBeVisible();
  const reason = await page.locator('.tour__sentence').innerText();
  expect((await heardUntil(page, matching(reason))).join(' ')).toMatch(exactly(`${en.stepQuestion.right} ${reason}`));
});

test('a test question’s verdict is heard before its reason', async ({ page }) => {
  await recordAnnouncements(page);
  await presetSettings(page, { motion: 'reduce' });
  await goTo(page, '#quiz=short-log.99');
  await heardUntil(page, /\S/);
  await guess(page);
  const verdict = (await page.locator('[data-verdict]').textContent()) ?? '';
  const reason = await page.locator('.tour__sentence > span').evaluate((span) => span.firstChild?.textContent ?? '');
  const said = await heardUntil(page, matching(verdict));
  expect(said.at(-1)?.startsWith(verdict)).toBe(true);
  expect(said.at(-1)).toMatch(matching(reason));
  expect(said.slice(0, -1).join(' ')).not.toMatch(matching(reason));
});

test('the proof says which ways the reader can pick', async ({ page }) => {
  await recordAnnouncements(page);
  await goTo(page, '#story=tour-2&cue=overlap');
  const ways = page.locator('.proof__way.is-open');
  await expect(ways).toHaveCount(3);
  await heardUntil(page, matching(en.proof.spoken.choices(await ways.allTextContents())));
});

test('the sandbox says that there are two leaders and that a write was lost, and nothing of older writes', async ({
  page,
}) => {
  await recordAnnouncements(page);
  await goTo(page, '#run=AeUvbZjQSatVxwWHOZv4wFEgcEg&t=1474.666');
  const description = page.getByRole('region', { name: en.app.regions.describe });
  await expect(description.getByRole('heading')).toHaveText(en.app.regions.describe);
  await expect(description.locator('p').first()).toContainText(en.decisionCard.spoken.leader(5, 1, [4]));
  const said = await heardUntil(page, /two leaders/);
  await serverLocator(page, 5).click();
  await page.getByRole('button', { name: en.app.few.writeHere }).click();
  await page.keyboard.press('Escape');
  await page.keyboard.press('k');
  const afterWrite = await heardUntil(page, /S5.*majority/);
  expect(afterWrite.join()).not.toContain('x←1');
  await page.getByRole('button', { name: en.move.heal }).click();
  said.push(...afterWrite);
  await expect(page.locator('.why__sentence')).toContainText(/lost/);
  said.push(...(await heardUntil(page, /lost/)));
  expect(said.filter((text, i) => text === said[i - 1])).toEqual([]);
});

test('while a chapter moves on, each of its sentences is said once', async ({ page }) => {
  await recordAnnouncements(page);
  await goTo(page, '#story=leader-election&cue=requests');
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', '3');
  await takeAnnouncements(page);
  await page.keyboard.press('ArrowRight');
  const said = await heardUntil(page, matching(frozenTextsOf('leader-election/vote').say));
  expect(new Set(said).size).toBe(said.length);
});

test('a prediction is announced with its step', async ({ page }) => {
  await recordAnnouncements(page);
  await presetSettings(page, { motion: 'reduce' });
  await goTo(page, '#story=earlier-terms&cue=c');
  await page.getByRole('button', { name: en.pages.story.next, exact: true }).click();
  await heardUntil(page, matching(en.earlierTermsChapter.steps['c-copy'].predict.question));
});

test('each round of Paxos is announced in the words that one reads', async ({ page }) => {
  await recordAnnouncements(page);
  await goTo(page, '#protocol=paxos');
  const said = await heardUntil(page, matching(en.protocols.rules.choose(facts({ value: 'x=5' }))));
  expect(said).toContain(en.protocols.rules.proposeOwn(facts({ s: 'S1', value: 'x=5' })));
  for (const sentence of said) expect(sentence).toMatch(SENTENCES);
  // Paxos has no elections, so the announcements must not use Raft's terms.
  expect(said.join(' ')).not.toMatch(/election|leader/);
});

test('a lab run is announced at its start and end, and keeps the focus', async ({ page }) => {
  await recordAnnouncements(page);
  await goTo(page, '#lab=figure-16&trials=40');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('group', { name: en.lab.run, exact: true })).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: en.lab.run, exact: true })).toBeFocused();
  await takeAnnouncements(page);
  await page.keyboard.press('Enter');
  expect(await heardUntil(page, matching(en.lab.finished(ANY_TEXT)))).toEqual([
    en.lab.begun(400),
    en.lab.finished(en.lab.done(400, 400)),
  ]);
  await expect(page.getByRole('group', { name: en.lab.run, exact: true })).toBeFocused();
});

test('a step is told as it is shown: the words that the servers hold, and nothing of leaders or terms', async ({
  page,
}) => {
  await page.goto('./#story=tour&cue=disagree');
  const words = page.getByRole('region', { name: en.app.regions.describe });
  await expect(words).toContainText(en.decisionCard.spoken.values(['tea'], false));
  await expect(words).toContainText(en.decisionCard.spoken.values(['milk'], false));
  await expect(words).not.toContainText(/lead|follow|term/);
  await expect(page.locator('#root [data-server="1"] .hit')).toHaveAccessibleName(
    exactly(...['tea', 'milk'].map((word) => `S1, ${en.stage.holds([word])}`)),
  );
});

test('a comparison announces the outcome on each side', async ({ page }) => {
  const { comparison } = en.dialogs;
  await recordAnnouncements(page);
  await goTo(page, '#run=AQBQaG3Bq4wAACAhvkT4GMAe&t=2021.996');
  await page.getByRole('button', { name: en.proposal.rules }).click();
  await page.locator('.rule-consequence').first().getByRole('link').click();
  const heard = await heardUntil(page, matching(comparison.harm(LOST_WRITE)));
  expect(heard.join(' ')).toContain(comparison.spared.writeCommitted('x←1'));
});

test('a busy, playing picture exposes only its servers and the leader’s +, under stable names', async ({ page }) => {
  await openAt(page, quietRun(3, 5, 100), 600);
  const picture = page.locator('.stage-svg');
  await page.locator('#stage').press('Space');
  await expect(picture.getByRole('button')).toHaveCount(6);
  const leader = await serverIdOf(serversInState(page, 'leader'));
  await expect(picture.getByRole('button', { name: en.app.byHand.write(leader) })).toBeVisible();
  // A paused picture's names include the logs, and it takes a moment to leave that state.
  await expect(picture.getByRole('button', { name: /no-op/ })).toHaveCount(0);
  const exposed = await picture.ariaSnapshot();
  await expect.poll(() => displayedTime(page)).toBeGreaterThan(900);
  await expect(picture.locator('[data-message]').first()).toBeAttached();
  expect(await picture.ariaSnapshot()).toBe(exposed);
});

test('the editor speaks each step, and says where the reader is and that an export is ready', async ({ page }) => {
  const { step, actions } = en.editor;
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const hear = async (number: number, count: number) => {
    await expect(page.getByText(step.place(number, count))).toBeAttached();
    const caption = await page.locator('.story-editor__sentence').innerText();
    await heardUntil(page, matching(`${step.place(number, count)}. ${caption}`));
  };
  await recordAnnouncements(page);
  await presetSettings(page, { motion: 'reduce' });
  await openPage(page, editorAddress('servers 3\n> Calm.\nelect S1'));
  await button(en.pages.story.next).press('Enter');
  await hear(1, 1);
  await button(en.stage.moves.labels.write()).press('Enter');
  await hear(2, 2);
  await button(en.pages.story.back).press('Enter');
  await hear(1, 2);
  await button(en.pages.story.next).press('Enter');
  await hear(2, 2);
  await button(en.editor.undo).press('Enter');
  await expect(page.locator('.story-editor__sentence')).toHaveText('Calm.');
  await hear(1, 1);

  await chooseFromMenu(page, step.menu, 'S2');
  await expect(page.getByRole('menuitem', { name: en.app.byHand.stand(1, 2) })).toBeFocused();
  await page.keyboard.press('Tab');

  await button(actions.share).press('Enter');
  await expect(page.getByRole('dialog', { name: en.share.title, exact: true })).toBeFocused();
  await page.getByRole('radio', { name: en.share.destinations.image }).check();
  await button(en.download.formats.animation).press('Enter');
  await heardUntil(page, matching(en.download.fileMade(ANY_TEXT)));
});

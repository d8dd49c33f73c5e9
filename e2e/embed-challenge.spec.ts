/** Challenges embedded in other pages, and the messages and errors that those pages receive. */
import { expect, type Page, test } from '@playwright/test';
import type { EmbedOptions } from '../src/engine/share/embed-options';
import { embedRelativeUrl } from '../src/engine/share/serialize-embed-options';
import { en, facts, startingWith, zh } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { chunkNamed } from './chunks.ts';
import { answersIn, posed } from './exercises.ts';
import { servedSites } from './hosts/sites';

const sites = servedSites();

type Fields = Record<string, unknown>;
const ask = (page: Page, type: string, fields: Fields = {}): Promise<unknown> =>
  page.evaluate(`ask(${JSON.stringify(type)}, ${JSON.stringify(fields)})`);
const heardOf = (page: Page, type: string): Promise<Fields[]> => page.evaluate(`heardOf(${JSON.stringify(type)})`);

async function open(page: Page, options: Partial<EmbedOptions>, width = 640, height = 302): Promise<void> {
  await page.goto(`${sites.hosts.url}class.html`);
  const src = `${sites.build.url}${embedRelativeUrl({ ...options, origin: new URL(sites.hosts.url).origin })}`;
  await page.locator('iframe').evaluate(
    (frame, { src, width, height }) => {
      Object.assign(frame, { width, height, src });
    },
    { src, width, height },
  );
}

test('a challenge is predicted, decided and reported to the host, right and wrong, by keyboard, in low and narrow frames', async ({
  page,
}) => {
  const faults: string[] = [];
  page.on('pageerror', (error) => faults.push(error.message));
  const embed = page.frameLocator('iframe');
  const situation = await posed('first-candidate', 2);
  const [first, wins] = situation.parts;
  await open(page, { challenge: 'first-candidate', seed: 2 });
  await expect(answersIn(embed).last()).toBeInViewport({ ratio: 1 });
  // The reader needs the four running servers' timers to answer, even in a short frame.
  for (const height of [375, 302]) {
    await page.locator('iframe').evaluate((frame, height) => Object.assign(frame, { height }), height);
    await expect(embed.locator('.stage-text', { hasText: /^\d+ ms/ })).toHaveCount(4);
  }
  expect(await accessibilityViolations(page)).toEqual([]);
  expect(await ask(page, 'getState')).toMatchObject({
    challenge: 'first-candidate',
    variant: 2,
    phase: 'predict',
    t: situation.instant / 1000,
    playing: false,
  });
  // Nothing reveals the outcome before the prediction.
  expect(await ask(page, 'play')).toMatch(/until the reader has predicted/);
  expect(await ask(page, 'seek', { t: situation.play.until / 1000 })).toMatch(/hidden until the reader has predicted/);
  expect(await ask(page, 'act', { action: { type: 'crash', server: 1 } })).toMatch(/does not accept act/);
  await embed.locator('body').press('c');
  await embed.locator('body').press(' ');
  expect(await ask(page, 'getState')).toMatchObject({ t: situation.instant / 1000, untouched: true });
  expect(await ask(page, 'getLink')).toMatch(/#challenge=first-candidate&v=2$/);
  expect(await ask(page, 'getEmbedCode')).toContain('challenge=first-candidate&amp;seed=2');

  // Answer the first part correctly by clicking in the picture, and the second part incorrectly by keyboard.
  await embed.getByRole('button', { name: en.challenges.menu }).click();
  await embed.getByRole('menuitem', { name: en.challenges.confidence }).click();
  await embed.getByRole('menuitemradio', { name: en.challenges.confidences.certain }).click();
  const right = first.choices[first.answer[0]];
  await embed.getByRole('button', { name: new RegExp(`^S${'id' in right && right.id}, `) }).click();
  await answersIn(embed)
    .nth(1 - wins.answer[0])
    .press('Enter');
  await expect(embed.getByRole('button', { name: en.challenges.skip })).toBeFocused();
  const [predicted] = await heardOf(page, 'challenge:predict');
  expect(predicted).toMatchObject({ challenge: 'first-candidate', variant: 2, confidence: 'certain' });
  expect(predicted).toMatchObject({ xapi: { verb: { id: 'http://adlnet.gov/expapi/verbs/responded' } } });
  await expect(embed.getByText(`${en.challenges.partly(1, 2)} ${en.challenges.overconfident}`)).toBeAttached();
  await expect
    .poll(() => heardOf(page, 'challenge:answer'))
    .toMatchObject([{ success: false, right: 1, of: 2, xapi: { result: { success: false, score: { raw: 1 } } } }]);
  const opened = page.waitForEvent('popup');
  await embed.getByRole('button', { name: en.challenges.menu }).click();
  await embed.getByRole('menuitem', { name: startingWith(en.challenges.changeOne) }).click();
  await expect(await opened).toHaveURL(/\/raftarium\/#run=.*&back=challenge:first-candidate\.2/);
  await (await opened).close();

  // A replay doesn't report the result again, but a different variant counts as a new question.
  await ask(page, 'play');
  await embed.getByRole('button', { name: en.challenges.another }).click();
  await expect.poll(() => ask(page, 'getState')).toMatchObject({ variant: 3, phase: 'predict' });
  expect(await heardOf(page, 'challenge:answer')).toHaveLength(1);

  // The host loads another challenge, in Chinese, on a phone, in the dark theme, and all answers are right.
  await page.setViewportSize({ width: 360, height: 640 });
  await page.locator('iframe').evaluate((frame) => Object.assign(frame, { width: 320, height: 480 }));
  await ask(page, 'setLang', { lang: 'zh-CN' });
  await ask(page, 'setTheme', { theme: 'dark' });
  await ask(page, 'load', { challenge: 'four-or-five', seed: 1 });
  const next = await posed('four-or-five', 1);
  await expect(embed.getByText(zh.partitionsChallenges['four-or-five'].parts.crashes)).toBeVisible();
  for (const part of next.parts) await answersIn(embed).nth(part.answer[0]).click();
  await expect(embed.locator('.tour__stage')).toBeInViewport({ ratio: 0.9 });
  await expect(embed.getByText(zh.challenges.right)).toBeInViewport();
  const answers = await heardOf(page, 'challenge:answer');
  expect(answers).toHaveLength(2);
  expect(answers[1]).toMatchObject({ challenge: 'four-or-five', success: true, confidence: 'fair' });
  const sideways = await embed.locator('html').evaluate((root) => root.scrollWidth - root.clientWidth);
  expect(sideways).toBeLessThanOrEqual(0);
  expect(await accessibilityViolations(page)).toEqual([]);
  expect(faults).toEqual([]);
});

test('a frame that shrank with its column shows the question and its answers', async ({ page }) => {
  const embed = page.frameLocator('iframe');
  await open(page, { challenge: 'first-candidate', seed: 1 }, 560, 328);
  await expect(embed.locator('.tour__sentence')).toBeInViewport({ ratio: 1 });
  await expect(answersIn(embed).last()).toBeInViewport({ ratio: 1 });
});

test('a level of “Be a server” stands still until the reader decides, and leaves the focus to the host', async ({
  page,
}) => {
  const embed = page.frameLocator('iframe');
  await open(page, { challenge: 'server-second-candidate', motion: 'reduce' }, 640, 420);
  await expect(embed.locator('#narration')).toContainText(en.levels.ask.grantVote(1, 1));
  expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('BODY');
  expect(await accessibilityViolations(page)).toEqual([]);
  expect(await ask(page, 'getState')).toMatchObject({ challenge: 'server-second-candidate', phase: 'predict' });
  await embed.getByRole('button', { name: en.levels.answers.grantVote[0] }).click();
  await embed.getByRole('button', { name: en.levels.answers.grantVote[0] }).click();
  await expect(embed.locator('#narration')).toContainText(
    en.levels.harm.electionSafety(en.levels.because.refuseSecondVote, facts({ servers: [1, 4], term: 1 })),
  );
  await embed.getByRole('button', { name: en.levels.takeBack }).click();
  await embed.getByRole('button', { name: en.levels.answers.grantVote[1] }).click();
  await embed.getByRole('button', { name: en.pages.nextExercise }).click();
  await expect(embed.getByRole('heading', { level: 1 })).toHaveText(en.levels.titles['stale-log']);
});

test('the host is told about unreadable input, failed requests and exceptions', async ({ page }) => {
  const errors = async () => (await heardOf(page, 'error')).map(({ error }) => String(error));
  const embed = page.frameLocator('iframe');
  await open(page, { run: 'AAAA' });
  await expect.poll(errors).toEqual(['The run cannot be read: a fresh cluster is shown.']);
  await open(page, { challenge: 'nothing' });
  await expect.poll(errors).toEqual(['There is no such challenge: a fresh cluster is shown.']);
  await expect(embed.getByText(en.embed.faults.challenge)).toBeVisible();
  // If a part fails to load, the rest keeps working, and the part is requested again when needed.
  await page.route(chunkNamed('SafetyPanel'), (route) => route.abort());
  await open(page, { scenario: 'split-vote', views: ['cluster', 'safety'] }, 640, 640);
  await expect.poll(async () => (await errors()).filter((error) => error.includes('/SafetyPanel-'))).toHaveLength(1);
  await expect(embed.getByRole('button', { name: /^S1, / })).toBeVisible();
  await page.unrouteAll();
  // The content fails to load.
  await page.route(chunkNamed('slow-disks'), (route) => route.abort());
  await open(page, { story: 'slow-disks', views: ['cluster'] });
  await expect(embed.getByText(en.embed.missing)).toBeVisible();
  // The chapter's script and its captions each report one error.
  await expect.poll(errors).toEqual(Array(2).fill(expect.stringContaining('/slow-disks-')));
  // If even the startup texts fail to load, the fallback figure stays.
  await page.route(chunkNamed('en-startup-texts'), (route) => route.abort());
  await open(page, {});
  await expect(embed.getByRole('img', { name: /S4 .*leader in term 1/ })).toBeVisible();
  await expect.poll(async () => (await errors()).length).toBe(1);
  await page.unrouteAll();
  // The host is told about an exception from the embed's own code, but not about one from an injected script.
  await open(page, { scenario: 'split-vote', views: ['cluster', 'inspector'] }, 640, 640);
  await expect(embed.getByRole('button', { name: /^S1, / })).toBeVisible();
  await embed.locator('body').evaluate(() => {
    setTimeout(() => {
      throw new Error('of an injected script');
    });
    setTimeout(() => {
      throw Object.assign(new Error('out of nowhere'), { stack: `at ${new URL('embed/ours.js', location.href)}:1:1` });
    });
  });
  await expect.poll(errors).toEqual(['out of nowhere']);
  // An embed has no panels, so the inspector doesn't link to any.
  await embed.getByRole('button', { name: /^S1, / }).click();
  await expect(embed.getByRole('button', { name: en.commands.crash.states![0], exact: true })).toBeVisible();
  await expect(embed.locator('.inspector__head button')).toHaveCount(0);
  // The frame is too short for all views, so it shows one at a time. Announcements and focus must still work.
  await open(page, { scenario: 'split-vote', views: ['cluster', 'log', 'safety', 'clients', 'inspector'] }, 320, 480);
  await embed.getByRole('button', { name: /^S1, / }).click();
  await expect(embed.getByRole('button', { name: en.commands.crash.states![0], exact: true })).toBeInViewport();
  expect(await accessibilityViolations(page)).toEqual([]);
  await embed.getByRole('radio', { name: en.embed.safety }).check();
  await expect(embed.getByText(en.propertyNames.electionSafety).first()).toBeInViewport();
  expect(await accessibilityViolations(page)).toEqual([]);
});

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import {
  type Experiment,
  experimentSeriesOf,
  findExperiment,
  resultsToCsv,
  runGeneratorToEnd,
  runTrialBatch,
} from '../src/lab';
import { ANY, ANY_TEXT, describeServer, en, matching, startingWith, zh } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { expect, presetSettings, test } from './helpers.ts';

const status = (page: Page) => page.locator('.run-bar__status');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const doneOf = async (page: Page): Promise<number> =>
  Number(
    ((await status(page).textContent()) ?? '').replaceAll(',', '').match(matching(en.lab.done(ANY, ANY)))?.[1] ?? 0,
  );
const curve = (page: Page) => page.locator('.plot__line').last();
const lengthOf = async (page: Page): Promise<number> => ((await curve(page).getAttribute('d')) ?? '').length;

test('Figure 16 grows, can be paused and resumed, and a point of it opens as a run', async ({ page }) => {
  await page.goto('./#home');
  await page.getByRole('navigation', { name: en.pages.nav }).getByRole('link', { name: en.pages.reference }).click();
  await page.getByRole('link', { name: startingWith(en.pages.lab) }).click();
  await page.getByRole('link', { name: en.lab.experiments['figure-16'].title }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText(en.lab.experiments['figure-16'].title);
  await expect(page.locator('.plot__paper').filter({ visible: true }).first()).toBeVisible();
  await expect.poll(() => doneOf(page)).toBeGreaterThan(0);

  // Enough trials to pause and cancel them.
  await page.goto('./#lab=figure-16&trials=10000');
  await button(page, en.lab.run).click();
  const often = { intervals: [40] };
  await expect.poll(() => lengthOf(page), often).toBeGreaterThan(20);
  const early = await lengthOf(page);
  await expect.poll(() => lengthOf(page), often).toBeGreaterThan(early);
  await button(page, en.lab.pause).click();
  await expect(status(page)).toContainText(matching(en.lab.paused(ANY_TEXT)));
  const paused = await doneOf(page);
  await button(page, en.lab.goOn).click();
  await expect.poll(() => doneOf(page), often).toBeGreaterThan(paused);
  await button(page, en.lab.cancel).click();
  const left = await doneOf(page);

  await page.getByRole('application').press('ArrowRight');
  await expect(page.locator('.plot__ring')).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#run=.+&t=/);
  await expect(
    page.getByRole('button', { name: matching(describeServer(5, 'leader'), describeServer(5, 'crashed')) }),
  ).toBeVisible();

  await page.goBack();
  await expect.poll(() => doneOf(page)).toBe(left);
  await page.reload();
  await expect(status(page)).toContainText(matching(en.lab.kept(ANY, ANY)));
  await button(page, en.lab.startAnew).click();
  await expect(button(page, en.lab.run)).toBeVisible();
});

test('a few trials give the same numbers as in Node, in a file with parameters and seeds', async ({ page }) => {
  const experiment = { ...(findExperiment('figure-16') as Experiment), trials: 4, seed: 77 };
  await page.goto('./#lab=figure-16&trials=4&seed=77');
  await button(page, en.lab.run).click();
  await expect(status(page)).toContainText(en.lab.finished(en.lab.done(40, 40)));
  await button(page, en.lab.export).click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: 'CSV' }).click(),
  ]);
  const outcomes = experimentSeriesOf(experiment).map(({ index, trials }) =>
    runGeneratorToEnd(runTrialBatch, { experiment, line: index, from: 0, count: trials }),
  );
  expect(readFileSync(await download.path(), 'utf8')).toBe(resultsToCsv(experiment, outcomes));
  for (const name of ['SVG', 'PNG']) {
    await button(page, en.lab.export).click();
    const [picture] = await Promise.all([page.waitForEvent('download'), page.getByRole('menuitem', { name }).click()]);
    const bytes = readFileSync(await picture.path());
    const inFile = [
      'seeds=77..80',
      en.lab.paperBehind,
      ...(await page.locator('.plot__key li').allTextContents()),
      en.lab.shareAxis,
    ];
    if (name === 'SVG') for (const text of inFile) expect(bytes.toString()).toContain(text);
    else expect(bytes.subarray(1, 4).toString()).toBe('PNG');
  }
});

test('invalid values are reported beside the field, valid ones appear in the address', async ({ page }) => {
  await page.goto('./#lab=figure-16&trials=900');
  const servers = page.getByRole('textbox', { name: en.lab.parameters.servers });
  await servers.fill('12');
  await expect(page.getByText(en.lab.faults.range(3, 9))).toBeVisible();
  await expect(button(page, en.lab.run)).toBeDisabled();
  await servers.fill('7');
  await expect(page.getByText(en.lab.faults.range(3, 9))).toBeHidden();
  await expect(page).toHaveURL(/&servers=7\b/);
  await expect(page.getByText(en.lab.differences.notPapers)).toBeVisible();
  await button(page, en.lab.addRange).click();
  await page.getByRole('textbox', { name: en.common.parts([en.lab.ranges, en.lab.rangeMin]) }).fill('200');
  await page.getByRole('textbox', { name: en.common.parts([en.lab.ranges, en.lab.rangeMax]) }).fill('150');
  await button(page, en.lab.add).click();
  await expect(page.getByText(en.lab.faults.pair)).toBeVisible();
  await page.getByRole('textbox', { name: en.common.parts([en.lab.ranges, en.lab.rangeMax]) }).fill('260');
  await button(page, en.lab.add).click();
  await expect(page).toHaveURL(/ranges=200-260/);
});

test('a custom experiment can be shared as a link', async ({ page }) => {
  await page.goto('./#lab=own');
  await page.getByRole('combobox', { name: en.lab.own.base }).selectOption({ label: en.lab.own.bases.lagging });
  await page.getByRole('combobox', { name: en.lab.own.sweep }).selectOption({ label: en.lab.parameters.lag });
  const values = page.getByRole('textbox', { name: en.lab.own.values });
  await values.fill('5, 5000');
  await expect(page.getByText(en.lab.faults.range(1, 900))).toBeVisible();
  await values.fill('5, 50');
  await expect(page).toHaveURL(/base=lagging&measure=recovery&sweep=lag:5,50/);
  await page.reload();
  await expect(values).toHaveValue('5, 50');
  await button(page, en.lab.run).click();
  await expect(status(page)).toContainText(en.lab.finished(en.lab.done(40, 40)));
  await page.getByRole('button', { name: en.common.labeled(en.lab.openMax, `${en.lab.parameters.lag} 50`) }).click();
  await expect(page).toHaveURL(/#run=/);
});

test('a phone shows the whole plot on the first screen', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#lab=figure-16');
  await expect(page.locator('.plot__svg')).toBeInViewport({ ratio: 1 });
});

test('axe finds nothing in the lab in any theme', async ({ page }) => {
  await presetSettings(page, { theme: 'light' });
  await page.goto('./#lab');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.goto('./#lab=recovery&trials=2');
  await button(page, en.lab.run).click();
  await expect(status(page)).toContainText(matching(en.lab.finished(ANY_TEXT)));
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('radio', { name: en.lab.view.dots }).check({ force: true });
  await expect(page.locator('.plot__dots').first()).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
});

test.describe('a browser set to Chinese', () => {
  test.use({ locale: 'zh-CN' });

  /** Names that stay Latin. */
  const NAMES =
    /Raftarium|Raft|Paxos|ZAB|Ctrl|etcd|PreVote|CheckQuorum|ReadIndex|English|Latency Between AWS Global Regions|acomputerscientist[\w./-]+/g;

  test('shows the lab in Chinese', async ({ page }) => {
    await page.goto('./#lab');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(zh.lab.heading);
    const foreign = async () => {
      const texts: string[] = await page.evaluate(() => [
        document.title,
        document.body.innerText,
        ...[...document.querySelectorAll('[aria-label]')].map((element) => element.getAttribute('aria-label') ?? ''),
      ]);
      return texts.flatMap(
        (text) =>
          text
            .replace(en.languageMetadata.switchTo, '')
            .replaceAll(NAMES, '')
            .match(/[A-Za-z]{2,}/g) ?? [],
      );
    };
    expect(await foreign()).toEqual([]);
    for (const [id, trials] of [
      ['figure-16', 3],
      ['churn-loss', 1],
      ['continents', 1],
    ]) {
      await page.goto(`./#lab=${id}&trials=${trials}`);
      await button(page, zh.lab.run).click();
      await expect(status(page)).toContainText(matching(zh.lab.finished(ANY_TEXT)));
      expect(await foreign(), String(id)).toEqual([]);
    }
    await page.goto('./#lab=own');
    await expect(page.getByRole('combobox', { name: zh.lab.own.base })).toBeVisible();
    expect(await foreign()).toEqual([]);
  });
});

/** One reader walks through the site in one tab. After each step, nothing has changed that they didn't change. */
import type { Page } from '@playwright/test';
import * as fc from 'fast-check';
import { TEST_SEED } from '../src/testing/seeded-sample.ts';
import { en, startingWith, turnOf, zh } from '../src/testing/wording';
import { PAGES } from './all-pages.ts';
import { chooseFromMenu, expect, goTo, linkTo, quietRun, test } from './helpers.ts';

const STAGE = '[data-server="1"]';

/** One URL for each kind of page, with a selector for something that it shows. */
const PLACES: Readonly<Record<string, readonly [address: string, selector: string]>> = {
  ...Object.fromEntries(Object.entries(PAGES).flatMap(([kind, [first]]) => (first ? [[kind, first]] : []))),
  story: ['#story=tour&cue=refused', '.tour__sentence'],
  challenge: ['#challenge=long-log', '.exercise-controls .button'],
  question: ['#question=two-leaders', '.question__answer'],
  play: ['#play', `.sandbox ${STAGE}`],
  paxos: ['#story=paxos', `main:has(.tour__sentence) ${STAGE}`],
  ownProtocol: ['#write=own', `main:has(.cm-editor) ${STAGE}`],
};
const KINDS = Object.keys(PLACES);
const THEMES: Readonly<Record<string, string>> = { lecture: 'projector', handout: 'light', sheet: 'light' };
const BALLOT = new RegExp([en, zh].map(({ protocolStage }) => protocolStage.numbers.paxos(1)).join('|'));
const DRAFT = '// My draft';

/** Remembers what the reader has done, and compares each page with that. */
class Reader {
  private history: string[] = [];
  private language = 'en';
  private theme = 'light';
  private hasDraft = false;
  private hasAnswered = false;
  /** The sandbox's URL before and after the reader's action. A reload on another page discards that run. */
  private run: { readonly before: string; readonly after: string } | null = null;
  private readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  private get kind(): string {
    return this.history.at(-1) ?? '';
  }

  private get texts() {
    return this.language === 'en' ? en : zh;
  }

  async visit(...kinds: string[]) {
    for (const kind of kinds) {
      if (kind === this.kind) continue;
      const isNewRun = kind === 'play' && this.run === null;
      await goTo(this.page, isNewRun ? linkTo(quietRun(), 600) : PLACES[kind][0]);
      this.history.push(kind);
      await this.check();
      if (isNewRun) await this.crashLeader();
      if (kind === 'write' && !this.hasDraft) await this.typeDraft();
      if (kind === 'story' && !this.hasAnswered) await this.answer();
    }
  }

  async back() {
    await this.page.goBack();
    this.history.pop();
    await this.check();
  }

  async reload() {
    await this.page.reload();
    if (this.kind !== 'play') this.run = null;
    await this.check();
  }

  async switchLanguage() {
    this.language = this.language === 'en' ? 'zh-CN' : 'en';
    const button = this.page.getByRole('button', { name: this.texts.languageMetadata.switchTo });
    if (await button.isVisible()) await button.click();
    else {
      await goTo(this.page, '#learn');
      await button.click();
      await this.page.goBack();
    }
    await this.check();
  }

  async chooseDarkTheme() {
    const { theme, themes } = this.texts.app.header;
    await chooseFromMenu(this.page, startingWith(theme), themes.dark);
    this.theme = 'dark';
    await this.check();
  }

  async undo() {
    await this.visit('play');
    await this.page.keyboard.press('Control+z');
    const runOf = (url = '') => /run=[^&]*/.exec(url)?.[0];
    await expect.poll(() => runOf(this.page.url())).toBe(runOf(this.run?.before));
    await this.crashLeader();
  }

  private async crashLeader() {
    const before = this.page.url();
    await this.page.locator('[data-crash]').press('Enter');
    await expect(this.page).not.toHaveURL(before);
    // A URL update that had to wait for its turn is written within this time.
    await this.page.waitForTimeout(300);
    this.run = { before, after: this.page.url() };
  }

  private async typeDraft() {
    await this.page.locator('.cm-content').click();
    await this.page.keyboard.press('ControlOrMeta+End');
    await this.page.keyboard.insertText(DRAFT);
    this.hasDraft = true;
  }

  private async answer() {
    await this.page.keyboard.press('ArrowLeft');
    await this.page.getByRole('button', { name: turnOf('tour/lacks').right, exact: true, disabled: false }).click();
    this.hasAnswered = true;
    await this.check();
    await expect(this.page).toHaveURL(/cue=refused/);
  }

  private check() {
    const { page, kind } = this;
    return test.step(`after ${this.history.join(', ')}`, async () => {
      await expect(page.locator('#root').locator(PLACES[kind][1]).first()).toBeVisible();
      await expect(page.locator('[aria-busy=true], .missing, .failure')).toHaveCount(0);
      await expect(page.locator('html')).toHaveAttribute('lang', this.language);
      await expect(page.locator('html')).toHaveAttribute('data-theme', THEMES[kind] ?? this.theme);
      if (kind !== 'paxos' && kind !== 'reference') await expect(page.locator('#root')).not.toContainText(BALLOT);
      if (kind === 'play' && this.run !== null) await expect(page).toHaveURL(this.run.after);
      if (kind === 'write' && this.hasDraft) await expect(page.locator('.cm-content')).toContainText(DRAFT);
      if (kind === 'story' && this.hasAnswered)
        await expect(page.locator('.step-question .is-right')).toHaveAttribute('aria-pressed', 'true');
    });
  }
}

// With reduced motion, a run stays at the time where the reader left it.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function returningReader(page: Page): Promise<Reader> {
  const reader = new Reader(page);
  await reader.visit('home', 'play', 'write', 'story', 'learn');
  await reader.chooseDarkTheme();
  await reader.switchLanguage();
  return reader;
}

test('settings, runs, answers, and drafts survive a walk through the site', async ({ page }) => {
  const reader = await returningReader(page);
  await reader.visit('home', 'ownProtocol', 'learn', 'practice', 'paxos', 'lab');
  await reader.undo();
  const [kinds] = await fc.sample(fc.shuffledSubarray(KINDS, { minLength: 6, maxLength: 6 }), {
    seed: TEST_SEED,
    numRuns: 1,
  });
  for (const [i, kind] of kinds.entries()) {
    await reader.visit(kind);
    await reader[(['back', 'switchLanguage', 'reload'] as const)[i % 3]]();
  }
  await reader.visit('write', 'story');
});

for (const [i, kind] of KINDS.entries()) {
  test(`every other kind of page works before and after ${kind}`, async ({ page }) => {
    const reader = await returningReader(page);
    await reader.visit(kind);
    // Back takes each pair in the other order.
    for (const other of KINDS.slice(i + 1)) {
      await reader.visit(other);
      await reader.back();
    }
    await reader.switchLanguage();
    await reader.reload();
  });
}

/** The main pages work in Firefox and WebKit, too. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { ANY, en, facts, matching } from '../src/testing/wording';
import { type BrowserTab, openFirefox, openWebKit } from './browser-engines.ts';

const LEADER = `[aria-label*=", ${en.stage.role.leader.toLowerCase()},"]`;

const textOf = (tab: BrowserTab, selector: string) =>
  tab.evaluate(`[...document.querySelectorAll('#root ${selector}')].map((one) => one.textContent).join(' ')`);

const leadersIn = (tab: BrowserTab) => tab.evaluate(`document.querySelectorAll('[role=button]${LEADER}').length`);

/** Clicks the first enabled button whose name starts with `name`, as soon as there is one. */
async function click(tab: BrowserTab, name: string): Promise<void> {
  const button = `[...document.querySelectorAll('#root button:enabled')].find((one) => (one.ariaLabel ?? one.textContent).startsWith(${JSON.stringify(name)}))`;
  await expect.poll(() => tab.evaluate(`${button} !== undefined`), name).toBe(true);
  await tab.evaluate(`${button}.click()`);
}

const JOURNEYS: Readonly<Record<string, (tab: BrowserTab) => Promise<void>>> = {
  '#home': async (tab) => {
    await click(tab, en.move.crash(4));
    await expect.poll(() => textOf(tab, '.hero__say')).toMatch(matching(en.home.say.elected(facts({ word: null }))));
  },
  '#story=leader-election': async (tab) => {
    await click(tab, en.pages.story.next);
    await expect.poll(() => tab.evaluate('location.hash')).toMatch(/&cue=(?!silence$)/);
    await expect.poll(() => textOf(tab, '.tour__sentence')).toMatch(/\w/);
  },
  '#seed=3&servers=5': (tab) => expect.poll(() => leadersIn(tab)).toBe(1),
  '#scenario=break-noTruncate&view=algorithm': (tab) =>
    expect
      .poll(() => textOf(tab, '[data-line=deleteConflict][data-fault=true]'))
      .toContain(en.dialogs.rules.seeItBreak),
  'embed.html?seed=3': async (tab) => {
    await click(tab, en.embed.play);
    await expect.poll(() => leadersIn(tab)).toBe(1);
  },
  'article.html': async (tab) => {
    const figure = `document.querySelectorAll('raftarium-figure')[2].shadowRoot`;
    await expect.poll(() => tab.evaluate(`Boolean(${figure}?.querySelector('button'))`)).toBe(true);
    await tab.evaluate(`[${figure}.host.scrollIntoView(), ${figure}.querySelector('button').click()].length`);
    const leader = `${figure}.querySelector('${LEADER}')?.getAttribute('aria-label') ?? ''`;
    await expect.poll(() => tab.evaluate(leader)).toMatch(/^S[2-5], /);
  },
  '#write=grantVote': async (tab) => {
    await click(tab, en.userFunction.hunt);
    await expect
      .poll(() => textOf(tab, '.write__outcome'), { timeout: 90_000 })
      .toMatch(matching(en.safety.properties.electionSafety.broken(facts({}), [ANY, ANY])));
  },
};

for (const [engine, open] of Object.entries({ Firefox: openFirefox, WebKit: openWebKit })) {
  test(`first page, a chapter, the sandbox, an embed, a figure and a reader’s code work in ${engine}`, async ({
    baseURL,
  }) => {
    test.slow();
    const tab = await open();
    if (tab === null) return test.skip();
    try {
      for (const [address, journey] of Object.entries(JOURNEYS)) {
        await test.step(address, async () => {
          await tab.goto('about:blank');
          await tab.goto(baseURL + address);
          await journey(tab);
        });
      }
    } finally {
      await tab.close();
    }
  });
}

/** Runs in the page: whether a line of the sentence, laid out as on a phone, begins with punctuation. */
function beginsLineWithPunctuation(sentence: Element): boolean {
  const texts = sentence.ownerDocument.createTreeWalker(sentence, NodeFilter.SHOW_TEXT);
  const range = sentence.ownerDocument.createRange();
  let top = Infinity;
  for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
    if (text.parentElement?.closest('.unseen')) continue;
    for (const [i, letter] of (text.textContent ?? '').split('').entries()) {
      range.setStart(text, i);
      range.setEnd(text, i + 1);
      const box = [...range.getClientRects()].findLast(({ width }) => width > 0);
      if (box && box.top > top + 12 && /[，。：；？！、”）.,:;?!]/.test(letter)) return true;
      top = box?.top ?? top;
    }
  }
  return false;
}

test('in WebKit on a phone, no line of the first tour begins with punctuation', async ({ baseURL }) => {
  test.slow();
  const tab = await openWebKit();
  if (tab === null) return test.skip();
  const steps = [...readFileSync('src/content/tours/tour.en.raft', 'utf8').matchAll(/^name (.*)$/gm)];
  // WebKitGTK's window can't be made as narrow as a phone, so the page is in a frame.
  const sentence = `frames[0].document.querySelector('#root .tour__sentence > span')`;
  const faulty: string[] = [];
  try {
    for (const language of ['en', 'zh-CN']) {
      await tab.goto(`${baseURL}licences.txt`);
      await tab.evaluate(`localStorage.setItem('raftarium.settings', '{"version":1,"language":"${language}"}') ?? 0`);
      await tab.evaluate(`document.body.innerHTML = '<iframe width="390" height="664" src="./#learn"></iframe>'`);
      await expect.poll(() => tab.evaluate('frames[0].document.documentElement.lang')).toBe(language);
      let before: unknown = '';
      for (const [, step] of steps) {
        await tab.evaluate(`frames[0].location.hash = 'story=tour&cue=${step}'`);
        const said = () => tab.evaluate(`${sentence}?.textContent ?? ''`);
        await expect.poll(said).not.toBe(before);
        before = await said();
        if (await tab.evaluate(`(${beginsLineWithPunctuation})(${sentence})`)) faulty.push(`${language} ${step}`);
      }
    }
  } finally {
    await tab.close();
  }
  expect(faulty).toEqual([]);
});

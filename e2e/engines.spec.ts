/** The main pages work in Firefox and WebKit, too. */
import { expect, test } from '@playwright/test';
import { type BrowserTab, openFirefox, openWebKit } from './browser-engines.ts';

const textOf = (tab: BrowserTab, selector: string) =>
  tab.evaluate(`[...document.querySelectorAll('#root ${selector}')].map((one) => one.textContent).join(' ')`);

const leadersIn = (tab: BrowserTab) =>
  tab.evaluate(`document.querySelectorAll('[role=button][aria-label*=", leader,"]').length`);

/** Clicks the button with this name as soon as it is there. */
async function click(tab: BrowserTab, name: string): Promise<void> {
  const button = `[...document.querySelectorAll('#root button:enabled')].find((one) => (one.ariaLabel ?? one.textContent).startsWith('${name}'))`;
  await expect.poll(() => tab.evaluate(`${button} !== undefined`), name).toBe(true);
  await tab.evaluate(`${button}.click()`);
}

const JOURNEYS: Readonly<Record<string, (tab: BrowserTab) => Promise<void>>> = {
  '#home': async (tab) => {
    await click(tab, 'Crash S4');
    await expect.poll(() => textOf(tab, '.hero__say')).toContain('is in charge now');
  },
  '#story=leader-election': async (tab) => {
    await click(tab, 'Next');
    await expect.poll(() => tab.evaluate('location.hash')).toMatch(/&cue=(?!silence$)/);
    await expect.poll(() => textOf(tab, '.tour__sentence')).toMatch(/\w/);
  },
  '#seed=3&servers=5': (tab) => expect.poll(() => leadersIn(tab)).toBe(1),
  'embed.html?seed=3': async (tab) => {
    await click(tab, 'Play');
    await expect.poll(() => leadersIn(tab)).toBe(1);
  },
  'article.html': async (tab) => {
    const figure = `document.querySelectorAll('raftarium-figure')[2].shadowRoot`;
    await tab.evaluate(`[${figure}.host.scrollIntoView(), ${figure}.querySelector('button').click()].length`);
    const leader = `${figure}.querySelector('[aria-label*=", leader,"]')?.getAttribute('aria-label') ?? ''`;
    await expect.poll(() => tab.evaluate(leader)).toMatch(/^S[2-5], leader/);
  },
  '#write=grantVote': async (tab) => {
    await click(tab, 'Find my mistake');
    await expect.poll(() => textOf(tab, '.write__outcome'), { timeout: 90_000 }).toContain('were both elected in term');
  },
};

for (const [engine, open] of Object.entries({ Firefox: openFirefox, WebKit: openWebKit })) {
  test(`first page, a chapter, the sandbox, an embed, a figure and a reader’s code work in ${engine}`, async ({
    baseURL,
  }) => {
    test.slow();
    const tab = await open();
    if (tab === null) {
      console.log(
        `${engine} is not installed, so it is not tested. Install it with: npx playwright install ${engine.toLowerCase()}`,
      );
      return test.skip();
    }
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

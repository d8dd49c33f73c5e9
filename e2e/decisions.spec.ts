/** Once a picture stops moving, no mark covers another. Checks chapters, levels, and random runs. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { CHAPTERS } from '../src/content/chapters';
import { LEVEL_IDS } from '../src/content/levels/level-ids';
import { frameAt } from '../src/engine/trace/frame-at';
import { createTrace } from '../src/engine/trace/trace-operations';
import { chaosRun } from '../src/lab/raft/chaos-runs';
import { randomSample, TEST_SEED } from '../src/testing/seeded-sample';
import { en, exactly, zh } from '../src/testing/wording';
import { expect, goTo, linkTo, openAt, openPage, presetSettings, runPaletteCommand, test } from './helpers.ts';

test.describe.configure({ mode: 'parallel' });

// Only resting pictures matter here, so make the page's animations finish in a few frames.
test.beforeEach(({ page }) =>
  page.addInitScript(() => {
    const request = window.requestAnimationFrame;
    window.requestAnimationFrame = (draw) => request((now) => draw(now * 10));
  }),
);

const LANGUAGES = ['en', 'zh-CN'] as const;

/** The marks that overlap. The layout code only estimates text widths, so this check needs a real browser. */
function overlapsIn(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    /**
     * For each kind of mark, the fraction of its box that's empty on each side, due to line spacing or round corners.
     */
    const kinds = {
      '.stage-text': 0.25,
      '.strip': 0.15,
      '.outcomes :is(th, td)': 0.15,
      '[data-server] .server__disc': 0.2,
      '.broken-mark span': 0.1,
      '[data-cell] .entry__body': 0.1,
    };
    const marks = Object.entries(kinds).flatMap(([kind, empty]) =>
      [...document.querySelectorAll(`main :is(${kind})`)].flatMap((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        const margin = Math.min(width, height) * empty;
        const box = { left: x + margin, right: x + width - margin, top: y + margin, bottom: y + height - margin };
        // Marks may overlap while they fade in or out.
        const isFading = element.closest('g[opacity]') !== null;
        return width === 0 || isFading ? [] : { kind, name: element.textContent || kind, ...box };
      }),
    );
    return marks.flatMap((a, i) =>
      marks
        .slice(i + 1)
        .filter((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
        .map((b) => `${a.name} on ${b.name}`),
    );
  });
}

/** Waits until the picture is there and has stopped changing. Marks that are still fading in would escape the check. */
async function waitForRest(page: Page, picture = '[data-server]'): Promise<void> {
  await page.evaluate(async (selector) => {
    let before: string | undefined;
    for (let stillFrames = 0; stillFrames < 4;) {
      await new Promise(requestAnimationFrame);
      const isLoading =
        document.fonts.status === 'loading' || document.querySelector('[data-prerendered], [aria-busy=true]');
      const now = document.querySelector(`main:has(${selector})`)?.innerHTML;
      stillFrames = now && now === before && !isLoading ? stillFrames + 1 : 0;
      before = now;
    }
  }, picture);
}

/** @param picture a selector that matches once the step is drawn */
async function showStep(page: Page, chapter: string, stepId: string, step: number, picture: string): Promise<void> {
  await goTo(page, `#story=${chapter}&cue=${stepId}`);
  await expect(page.locator('.step-progress')).toHaveAttribute('aria-valuenow', String(step));
  await waitForRest(page, picture);
}

const VIEWPORTS = [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
];

/**
 * Picks times, in milliseconds, from a run with random failures: the busiest one, and some at which a candidate or a
 * message is visible.
 */
function randomInstants(servers: number) {
  const run = chaosRun(TEST_SEED + servers, servers, 4_000_000);
  const trace = createTrace(run);
  const frames = Array.from({ length: 800 }, (_, i) => frameAt(trace, i * 5000));
  const busy = frames
    .filter(({ messages }) => messages.length > 0)
    .sort((a, b) => b.messages.length - a.messages.length);
  const electing = frames.filter((frame) => frame.servers.some(({ role }) => role === 'candidate'));
  const chosen = [busy[0], ...randomSample(busy, 4), ...randomSample(electing, Math.min(3, electing.length))];
  return { run, instants: chosen.map(({ time }) => time / 1000) };
}

for (const language of LANGUAGES) {
  for (const viewport of VIEWPORTS) {
    test.describe(`${language} ${viewport.width} × ${viewport.height}`, () => {
      test.use({ viewport });

      for (const servers of [3, 5, 7, 9]) {
        test(`random instants of ${servers} servers`, async ({ page }) => {
          await presetSettings(page, { language });
          const { run, instants } = randomInstants(servers);
          for (const instant of instants) {
            await openAt(page, run, instant);
            await waitForRest(page);
            expect.soft(await overlapsIn(page), linkTo(run, instant)).toEqual([]);
          }
        });
      }

      test('the first question of each level', async ({ page }) => {
        await presetSettings(page, { language, motion: 'reduce' });
        for (const id of LEVEL_IDS) {
          await page.goto('about:blank');
          await page.goto(`./#server=${id}`);
          await expect(page.locator('.step-question')).toBeVisible();
          await expect(
            page.locator('.stage-text', { hasText: exactly(en.decisionCard.you, zh.decisionCard.you) }),
          ).toHaveCount(1);
          await waitForRest(page);
          expect.soft(await overlapsIn(page), id).toEqual([]);
        }
      });

      for (const { id, load } of CHAPTERS) {
        test(id, async ({ page }) => {
          await presetSettings(page, { language });
          const steps = (await load()).chapter.acts.flatMap((act) => act.steps);
          const main = steps.filter(({ aside }) => !aside);
          for (const step of steps) {
            const number = (step.aside ? steps : main).indexOf(step) + 1;
            const picture = step.showsVerdicts ? '.outcomes' : '[data-server]';
            await showStep(page, id, step.id, number, picture);
            expect.soft(await overlapsIn(page), `${id}/${step.id}`).toEqual([]);
          }
          await expect(page.locator('html')).toHaveAttribute('lang', language);
        });
      }
    });
  }
}

test('the check notices a word on a server', async ({ page }) => {
  await showStep(page, 'log-replication', 'commit', 10, '.strip');
  await page.locator('[data-server="1"]').evaluate((server) => {
    const word = document.querySelector('.stage-text')?.parentElement;
    word?.setAttribute('transform', server.getAttribute('transform') ?? '');
  });
  expect(await overlapsIn(page)).toEqual([expect.stringMatching(/ on .*server__disc$/)]);
});

test('a step about the answer to a client draws that client', async ({ page }) => {
  await showStep(page, 'log-replication', 'answer', 11, '.client-body');
  await expect(
    page.locator('.stage-text.is-strong', { hasText: en.decisionCard.clientResult('ok', null) }),
  ).toBeVisible();
});

test('a lecture outlines the cells that its step names', async ({ page }) => {
  await openPage(page, '#lecture=log-replication&cue=commit');
  await expect(page.locator('.slide__stage .stage-box.is-named')).toHaveCount(3);
});

test('a level shows no verdict while its question is open', async ({ page }) => {
  await goTo(page, '#server=second-candidate');
  await expect(page.locator('.stage-svg .pill').first()).toBeVisible();
  await expect(page.locator('.stage-text', { hasText: /[✓✗]/ })).toHaveCount(0);
});

// The sandbox reports a safety violation below the stage, so an exported picture needs its own label for it.
for (const [address, onStage, verdict] of [
  ['#scenario=figure-8&t=395', en.decisionCard.butTerm(2, 4), en.decisionCard.butTerm(2, 4)],
  ['#scenario=figure-8-unsafe&t=600', en.decisionCard.lost, en.safety.properties.stateMachineSafety.name],
]) {
  test(`an exported picture says “${verdict}”`, async ({ page }) => {
    await openPage(page, address);
    await expect(page.locator('.stage-svg')).toContainText(onStage);
    await waitForRest(page);
    expect(await overlapsIn(page)).toEqual([]);
    await runPaletteCommand(page, en.commands.share.label);
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name: 'SVG', exact: true }).click();
    expect(readFileSync(await (await saved).path(), 'utf8')).toContain(`>${verdict}`);
  });
}

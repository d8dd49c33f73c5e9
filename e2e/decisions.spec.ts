/** A step's picture counts what its sentence counts. At rest no mark covers another, in chapters, levels and random runs. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { frameAt } from '../src/engine/trace/frame-at';
import { createTrace } from '../src/engine/trace/trace-operations';
import { chaosRun } from '../src/lab/raft/chaos-runs';
import { CHAPTERS } from '../src/lessons/chapters';
import { LEVEL_IDS } from '../src/lessons/levels/level-ids';
import { randomSample, TEST_SEED } from '../src/testing/seeded-sample';
import {
  expect,
  goTo,
  linkTo,
  openAt,
  openPage,
  presetSettings,
  runPaletteCommand,
  test,
  waitForPaint,
} from './helpers.ts';

test.describe.configure({ mode: 'parallel' });

/** A row of a ballot strip. */
interface Strip {
  readonly granted: number;
  readonly all: number;
  readonly majority: number;
}

type Claim = readonly [pattern: string, isShown: (strip: Strip, a: number, b: number) => boolean];

const isShare = ({ granted, majority, all }: Strip, part: number, whole: number) =>
  all === whole && [granted, majority].includes(part);
const isGranted = ({ granted }: Strip, count: number) => granted === count;
const isMajority = ({ majority }: Strip, count: number) => majority === count;

/** The numbers from 1 in words, and what a sentence can say about a count. `#` stands for a number. */
const LANGUAGES = {
  en: {
    numbers: 'one two three four five six seven eight nine'.split(' '),
    claims: [
      [String.raw`\b# of (?:the )?#\b(?! servers are running)`, isShare],
      [String.raw`\b(?:S\d has|have|with|gets|knows of|counts) # (?:votes?|copies|promises)\b`, isGranted],
      [String.raw`\bmakes it #\b`, isGranted],
      [String.raw`\bneeds? #\b`, isMajority],
    ],
  },
  'zh-CN': {
    numbers: [...'一两三四五六七八九'],
    claims: [
      ['#(?:票|个节点)中(?:的|只?有了?)#[票个](?!在运行)', (strip, whole, part) => isShare(strip, part, whole)],
      ['(?:已有|现在有|已知有|得到|各得)#[票份](?!中)', isGranted],
      ['(?:需要|要有)#[票个](?!中|节点)', isMajority],
    ],
  },
} satisfies Record<string, { numbers: string[]; claims: Claim[] }>;

type Language = keyof typeof LANGUAGES;

/** The parts of a sentence that none of the strips in the picture bears out. */
function miscounted(sentence: string, language: Language, strips: readonly Strip[]): string[] {
  if (strips.length === 0) return [];
  const { numbers, claims } = LANGUAGES[language];
  return claims.flatMap(([pattern, isShown]: Claim) => {
    const claim = new RegExp(pattern.replaceAll('#', `(${numbers.join('|')})`), 'gi');
    return [...sentence.matchAll(claim)].flatMap(([said, ...words]) => {
      const [a, b] = words.map((word) => numbers.indexOf(word.toLowerCase()) + 1);
      return strips.some((strip) => isShown(strip, a, b)) ? [] : [`says "${said}", shows ${JSON.stringify(strips)}`];
    });
  });
}

function stripsIn(page: Page): Promise<Strip[]> {
  return page.locator('main .ballot > g').evaluateAll((rows) =>
    rows
      .filter((row) => row.getBoundingClientRect().width > 0)
      .map((row) => {
        const notch = row.querySelector('.ballot-notch')?.getBoundingClientRect().x ?? 0;
        const pips = [...row.querySelectorAll('.pip')];
        return {
          granted: row.querySelectorAll('.pip-granted').length,
          all: pips.length,
          majority: pips.filter((pip) => pip.getBoundingClientRect().x < notch).length,
        };
      }),
  );
}

/**
 * The verdicts and strips that cover something, and the texts of a figure that collide.
 *
 * @param isAtStep at any other instant, an envelope may just be passing them
 */
function overlapsIn(page: Page, isAtStep = true): Promise<string[]> {
  return page.evaluate((countsEnvelopes) => {
    /** Each kind of mark, and the share of its box at each side that is empty: texts have leading, others are round. */
    const placed = {
      '.decision__card': 0,
      '.ballot-box': 0.05,
      '.pick rect': 0.15,
      '.drawing text, .beside :is(th, td)': 0.15,
    };
    const fixed = {
      '.server-body': 0.15,
      '.chip rect': 0,
      [countsEnvelopes ? '.stage-text' : '.stage-text:not(.glyph-hollow ~ *)']: 0.15,
      '.broken-mark span': 0.1,
      '[data-cell] .entry__body, .log-evidence__lost rect': 0.03,
    };
    const marksOf = (kinds: Record<string, number>) =>
      Object.entries(kinds).flatMap(([kind, empty]) =>
        [...document.querySelectorAll(`main :is(${kind})`)].flatMap((element) => {
          const { x, y, width, height } = element.getBoundingClientRect();
          const [dx, dy] = [Math.min(width, height) * empty, height * empty];
          const box = { left: x + dx, right: x + width - dx, top: y + dy, bottom: y + height - dy };
          return width === 0 ? [] : { element, name: element.getAttribute('class') ?? kind, ...box };
        }),
      );
    const moving = marksOf(placed);
    const all = [...moving, ...marksOf(fixed)];
    const covered = moving.flatMap((a, i) =>
      all
        .slice(i + 1)
        .filter((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
        .filter((b) => !a.element.closest('.decision')?.contains(b.element))
        .map((b) => `${a.name} on ${b.name}`),
    );
    const onTimers = marksOf({ '.timer-track': 0 }).flatMap(({ left, right, top, bottom }) => {
      const [x, y, r] = [(left + right) / 2, (top + bottom) / 2, (right - left) / 2];
      return marksOf({ '.decision__card': 0.1, '.ballot-box': 0.15 })
        .filter((a) => Math.hypot(Math.max(a.left - x, 0, x - a.right), Math.max(a.top - y, 0, y - a.bottom)) < r)
        .map(({ name }) => `${name} on a timer`);
    });
    return [...covered, ...onTimers];
  }, isAtStep);
}

/** @param picture a selector that matches once the step is drawn */
async function showStep(page: Page, chapter: string, stepId: string, step: number, picture: string): Promise<void> {
  await goTo(page, `#story=${chapter}&cue=${stepId}`);
  await expect(page.locator('.step-progress')).toHaveAttribute('aria-valuenow', String(step));
  await expect(page.locator(`main ${picture}`).first()).toBeAttached();
  await waitForPaint(page);
}

const VIEWPORTS = [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
];

/** Instants of a run with random failures, in milliseconds: its busiest, and some at which a candidate or a message is seen. */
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

for (const language of Object.keys(LANGUAGES) as Language[]) {
  for (const viewport of VIEWPORTS) {
    test.describe(`${language} ${viewport.width} × ${viewport.height}`, () => {
      test.use({ viewport });

      for (const servers of [3, 5, 7, 9]) {
        test(`random instants of ${servers} servers`, async ({ page }) => {
          await presetSettings(page, { language });
          const { run, instants } = randomInstants(servers);
          for (const instant of instants) {
            await openAt(page, run, instant);
            await waitForPaint(page);
            expect.soft(await overlapsIn(page, false), linkTo(run, instant)).toEqual([]);
          }
        });
      }

      test('the first question of each level', async ({ page }) => {
        await presetSettings(page, { language });
        for (const id of LEVEL_IDS) {
          await openPage(page, `#server=${id}`);
          await expect(page.locator('.server--asked .pick')).toBeVisible();
          await waitForPaint(page);
          expect.soft(await overlapsIn(page), id).toEqual([]);
        }
      });

      for (const { id, load } of CHAPTERS) {
        test(id, async ({ page }) => {
          await presetSettings(page, { language });
          const steps = (await load()).chapter.acts.flatMap((act) => act.steps);
          for (const [i, step] of steps.entries()) {
            await showStep(
              page,
              id,
              step.id,
              i + 1,
              step.figure === undefined ? '[data-server="1"]' : ':is(.beside, .drawing)',
            );
            const sentence = await page.locator('.tour__sentence').innerText();
            const faults = async () => [
              ...miscounted(sentence, language, await stripsIn(page)),
              ...(await overlapsIn(page)),
            ];
            // The marks of the step before fade out first.
            await expect.configure({ soft: true, timeout: 5000 }).poll(faults, `${id}/${step.id}`).toEqual([]);
          }
          await expect(page.locator('html')).toHaveAttribute('lang', language);
        });
      }
    });
  }
}

test('the checks notice a wrong count, a covered mark and a covered timer', async ({ page }) => {
  await showStep(page, 'log-replication', 'commit', 10, '.ballot');
  const strips = await stripsIn(page);
  expect(strips).toEqual([{ granted: 3, all: 5, majority: 3 }]);
  const wrong = 'That makes it five. S1 knows of two copies, two of five, and needs four.';
  expect(miscounted(wrong, 'en', strips)).toHaveLength(4);
  expect(miscounted('已有两份，是五个节点中的两个，需要四个。', 'zh-CN', strips)).toHaveLength(3);
  await showStep(page, 'log-replication', 'check', 6, '.decision__card');
  await page.locator('.decision__card').evaluate((card) => card.setAttribute('y', '-40'));
  expect(await overlapsIn(page)).not.toEqual([]);

  // Both are the sixth step, so the old one must be gone.
  await page.goto('about:blank');
  await showStep(page, 'leader-election', 'counted', 6, '.ballot');
  await page.locator('.ballot').evaluate((strip) => strip.setAttribute('transform', 'translate(0 25)'));
  expect(await overlapsIn(page)).toContainEqual(expect.stringMatching(/^ballot-box.* on a timer$/));
});

test('on a phone, a verdict stands beside its server', async ({ page }) => {
  await page.setViewportSize(VIEWPORTS[1]);
  await showStep(page, 'log-replication', 'check', 6, '.decision__card');
  const length = await page
    .locator('.decision__pointer path')
    .evaluate((line: SVGPathElement) => line.getTotalLength());
  expect(length).toBeLessThan(30);
});

test('a step about the answer to a client draws that client', async ({ page }) => {
  await showStep(page, 'log-replication', 'answer', 11, '.client-body');
  await expect(page.locator('.stage-text.is-strong', { hasText: '✓ done' })).toBeVisible();
});

test('a lecture lights the cells that its step names', async ({ page }) => {
  await openPage(page, '#lecture=log-replication&cue=commit');
  const lit = page.locator('[data-cell]:not([opacity])');
  await expect
    .poll(() => lit.evaluateAll((cells) => cells.map((cell) => cell.getAttribute('data-cell'))))
    .toEqual(['1 2', '2 2', '4 2']);
});

test('a level shows no verdict while its question is open', async ({ page }) => {
  await goTo(page, '#server=second-candidate');
  await expect(page.locator('.server--asked [data-message]').first()).toBeVisible();
  await expect(page.locator('.decision, .log-evidence__theirs')).toHaveCount(0);
});

for (const [address, verdict] of [
  ['#scenario=figure-8&t=395', 'x←2: 3 of 5, but term'],
  ['#scenario=figure-8-unsafe&t=600', 'Different commands were applied'],
]) {
  test(`an exported picture says “${verdict}”`, async ({ page }) => {
    await openPage(page, address);
    await expect(page.locator('.stage-svg')).toContainText(verdict);
    expect(await overlapsIn(page)).toEqual([]);
    await runPaletteCommand(page, 'Share and save');
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name: 'SVG', exact: true }).click();
    expect(readFileSync(await (await saved).path(), 'utf8')).toContain(`>${verdict}`);
  });
}

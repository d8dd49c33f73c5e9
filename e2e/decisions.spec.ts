/** At every step of every chapter, the picture counts what the sentence counts, and no mark covers another. */
import type { Page } from '@playwright/test';
import { CHAPTERS } from '../src/lessons/chapters';
import { expect, goTo, test } from './helpers.ts';

test.describe.configure({ mode: 'parallel' });

/** A row of a ballot strip. */
interface Strip {
  readonly granted: number;
  readonly all: number;
  readonly majority: number;
}

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const NUMBER = `(${NUMBERS.slice(1).join('|')})`;

/** What a sentence can say about a count, and whether a strip bears it out. */
const CLAIMS: readonly [string, (strip: Strip, a: number, b: number) => boolean][] = [
  [
    `${NUMBER} of (?:the )?${NUMBER}(?! servers are running)`,
    ({ granted, majority, all }, a, b) => all === b && [granted, majority].includes(a),
  ],
  [
    `(?:S\\d has|have|with|gets|knows of|counts) ${NUMBER} (?:votes?|copies|promises)`,
    ({ granted }, a) => granted === a,
  ],
  [`makes it ${NUMBER}`, ({ granted }, a) => granted === a],
  [`needs? ${NUMBER}`, ({ majority }, a) => majority === a],
];

/** The parts of a sentence that none of the strips in the picture bears out. */
function miscounted(sentence: string, strips: readonly Strip[]): string[] {
  if (strips.length === 0) return [];
  return CLAIMS.flatMap(([pattern, isShown]) =>
    [...sentence.matchAll(new RegExp(`\\b${pattern}\\b`, 'gi'))].flatMap(([said, ...words]) => {
      const [a, b] = words.map((word) => NUMBERS.indexOf(word.toLowerCase()));
      return strips.some((strip) => isShown(strip, a, b)) ? [] : [`says "${said}", shows ${JSON.stringify(strips)}`];
    }),
  );
}

function stripsIn(page: Page): Promise<Strip[]> {
  return page.locator('.story__stage .ballot > g').evaluateAll((rows) =>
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

/** The verdicts, notes, strips and messages that cover something. */
function overlapsIn(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    /** Each kind of mark, and the share of its box at each side that is empty: texts have leading, others are round. */
    const placed = {
      '.decision__card': 0,
      '.mark-note__text': 0.1,
      '.ballot-box': 0.05,
      '.client-mark rect': 0,
      '[data-message]:not(.is-lost) :is(.glyph-solid, .glyph-hollow, .glyph-dashed)': 0.2,
    };
    const fixed = {
      '.server-body': 0.15,
      '.chip rect': 0,
      '.stage-words :is(.label-role, .label-line)': 0.15,
      '.side-name, .side-note': 0.1,
      '.log-stage__cell > rect:first-child, .log-evidence__lost rect': 0.03,
    };
    const marksOf = (kinds: Record<string, number>) =>
      Object.entries(kinds).flatMap(([kind, empty]) =>
        [...document.querySelectorAll(`.story__stage :is(${kind})`)].flatMap((element) => {
          const { x, y, width, height } = element.getBoundingClientRect();
          const [dx, dy] = [Math.min(width, height) * empty, height * empty];
          const box = { left: x + dx, right: x + width - dx, top: y + dy, bottom: y + height - dy };
          return width === 0 ? [] : { element, name: element.getAttribute('class') ?? kind, ...box };
        }),
      );
    const moving = marksOf(placed);
    const all = [...moving, ...marksOf(fixed)];
    // A strip belongs on its card, or on the rim of its server.
    const belong = (a: Element, b: Element) =>
      a.closest('.decision')?.contains(b) || (b.matches('.server-body') && a.closest('[data-server]')?.contains(b));
    return moving.flatMap((a, i) =>
      all
        .slice(i + 1)
        .filter((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
        .filter((b) => !belong(a.element, b.element))
        .map((b) => `${a.name} on ${b.name}`),
    );
  });
}

async function showStep(page: Page, chapter: string, cue: string, step: number): Promise<void> {
  await goTo(page, `#story=${chapter}&cue=${cue}`);
  await expect(page.locator('.controls__step')).toHaveText(new RegExp(`^\\D*${step}\\D`));
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
]) {
  test.describe(`${viewport.width} × ${viewport.height}`, () => {
    test.use({ viewport });

    // Several small clusters side by side have no verdicts.
    for (const { id, load } of CHAPTERS.filter(({ together }) => !together)) {
      test(id, async ({ page }) => {
        const cues = (await load()).chapter.acts.flatMap((act) => act.cues);
        const faults: string[] = [];
        for (const [i, cue] of cues.entries()) {
          if (cue.figure !== undefined) continue;
          await showStep(page, id, cue.id, i + 1);
          await expect(page.locator('.story__stage [data-server="1"]')).toBeAttached();
          const sentence = await page.locator('.narration__caption').innerText();
          const found = [...miscounted(sentence, await stripsIn(page)), ...(await overlapsIn(page))];
          faults.push(...new Set(found.map((fault) => `${id}/${cue.id}: ${fault}`)));
        }
        expect(faults).toEqual([]);
      });
    }
  });
}

test('the checks notice a wrong count and a covered mark', async ({ page }) => {
  await showStep(page, 'log-replication', 'commit', 10);
  await expect(page.locator('.decision__card')).toBeVisible();
  const strips = await stripsIn(page);
  expect(strips).toEqual([{ granted: 3, all: 5, majority: 3 }]);
  expect(miscounted('That makes it five. S1 knows of two copies, two of five, and needs four.', strips)).toHaveLength(
    4,
  );
  await page.locator('.decision__card').evaluate((card) => card.setAttribute('x', '-80'));
  expect(await overlapsIn(page)).not.toEqual([]);
});

import { expect, test } from 'vitest';
import { IS_FULL_TEST } from '../testing/seeded-sample';
import {
  bookmarkTextsSync,
  loadAllTextsSync as createPageTexts,
  dialogTextsSync,
  labTextsSync,
  lectureTextsSync,
  pointerTextsSync,
} from './all-texts-eager';
import {
  formatDuration,
  formatInstant,
  formatMeasuredDuration,
  formatNumber,
  formatPercent,
  formatPlaybackRate,
} from './format-numbers';
import { LANGUAGES, type Language, negotiateLanguage } from './language';
import { SEARCH_TEXTS } from './search-text-loader';
import * as startupTextBundles from './text-bundles';
import * as textBundles from './text-bundles';

const createTexts = (language: Language) => ({
  ...createPageTexts(language),
  more: dialogTextsSync(language),
  lab: labTextsSync(language),
  bookmarks: bookmarkTextsSync(language),
  ...pointerTextsSync(language),
  lecture: lectureTextsSync(language),
});

const NBSP = '\u00a0';

/** The paths of all texts, down to strings and functions. */
function pathsOf(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return [path];
  return Object.entries(value).flatMap(([key, child]) => pathsOf(child, `${path}/${key}`));
}

function stringsOf(value: unknown, path = ''): [string, string][] {
  if (typeof value === 'string') return [[path, value]];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => stringsOf(child, `${path}/${key}`));
}

/**
 * Matches text with only Latin letters, digits, and symbols. That's fine for a name or a unit, but a Chinese sentence
 * that matches hasn't been translated.
 */
const LATIN_NAMES = /^[\w\s/.,:;()%×←→+\-−–…·§'’"“”[\]{}<>|=?!*#&@~^$]*$/;

test.each(LANGUAGES)('%s has the same texts as English', (language) => {
  expect(pathsOf(createTexts(language)).sort()).toEqual(pathsOf(createTexts('en')).sort());
});

test('no text is empty', () => {
  for (const language of LANGUAGES) {
    for (const [path, text] of stringsOf(createTexts(language))) {
      // The format of a clock time, such as 2:05, needs no unit.
      if (!path.endsWith('/units/clock')) expect(text.trim(), path).not.toBe('');
    }
  }
});

test.each(LANGUAGES)('no text in %s has the source code’s shorthand for the dissertation', (language) => {
  expect(stringsOf(createTexts(language)).filter(([, text]) => text.includes('D§'))).toEqual([]);
});

test('Chinese sentences are Chinese', () => {
  const english = new Map(stringsOf(createTexts('en')));
  for (const [path, text] of stringsOf(createTexts('zh-CN'))) {
    const isSentence = (english.get(path) ?? '').split(' ').length > 3;
    // A contributor without Chinese copies the English. `test:full` reminds us to translate it.
    const isCopied = text === english.get(path) && !IS_FULL_TEST;
    if (isSentence && !isCopied) expect(LATIN_NAMES.test(text), `${path}: ${text}`).toBe(false);
  }
});

test('Chinese scenarios quote no English words', () => {
  const quoted = /“[a-z]{2,}”/;
  expect(stringsOf(createPageTexts('zh-CN').scenes).filter(([, text]) => quoted.test(text))).toEqual([]);
  expect(quoted.test('S3 记下了“plums”')).toBe(true);
});

/** Two private-use tags, which no real language will ever have. */
const [NOBODYS, NOBODYS_TOO] = ['qaa-DE', 'qab'];

test("chooses the first of the reader's languages that exists", () => {
  expect(negotiateLanguage('auto', [NOBODYS, 'zh-TW', 'en'])).toBe('zh-CN');
  expect(negotiateLanguage('auto', [NOBODYS_TOO, 'en-GB', 'zh'])).toBe('en');
  expect(negotiateLanguage('auto', [NOBODYS])).toBe('en');
  expect(negotiateLanguage('auto', [])).toBe('en');
  expect(negotiateLanguage('zh-CN', ['en'])).toBe('zh-CN');
});

test('formats numbers and times', () => {
  expect(formatNumber(1_234_567.25)).toBe('1,234,567.25');
  expect(formatNumber(-1000)).toBe('−1,000');
  expect(formatInstant(1_044_999)).toBe(`1,044${NBSP}ms`);
  expect(formatDuration(1_500)).toBe(`1.5${NBSP}ms`);
  expect(formatDuration(45_900)).toBe(`46${NBSP}ms`);
  expect(formatDuration(1_044_000)).toBe(`1.04${NBSP}s`);
  expect(formatDuration(12_340_000)).toBe(`12.3${NBSP}s`);
  expect(formatDuration(125_000_000)).toBe(`2:05${NBSP}min`);
  expect(formatPlaybackRate(1 / 20)).toBe('1/20');
  expect(formatPlaybackRate(2)).toBe('2×');
  expect(formatMeasuredDuration(287.3, 'ms', 's')).toBe(`287${NBSP}ms`);
  expect(formatMeasuredDuration(0.054, 'ms', 's')).toBe(`0.05${NBSP}ms`);
  expect(formatMeasuredDuration(1_198.6, 'ms', 's')).toBe(`1.2${NBSP}s`);
  expect(formatMeasuredDuration(1_234_567, 'ms', 's')).toBe(`1,235${NBSP}s`);
  expect(formatPercent(25_000)).toBe(`2.5%`);
});

/** Wording that readers misread: a server that "stands" seems to do nothing, and 更新 is read as "update". */
const TRAPS: Readonly<Record<string, RegExp>> = {
  en: /\b(stands?|stood) (for election|first|too|again|at once|in term)\b/i,
  zh: /更新/,
};
const FILES = import.meta.glob<string>('./*/**/*.ts', { query: '?raw', import: 'default', eager: true });

test('no text says what readers take for something else', () => {
  const trapped = Object.entries(FILES).flatMap(([file, text]) => {
    const trap = TRAPS[file.split('/')[1]];
    return text.split('\n').flatMap((line) => (trap?.test(line) ? [`${file}: ${line.trim()}`] : []));
  });
  expect(trapped).toEqual([]);
  expect(TRAPS.en.test('S2 stands for election.') && TRAPS.zh.test('自己的日志更新')).toBe(true);
});

test('after a time, which ends with a Chinese word, a Chinese text goes on without a space', () => {
  const spaced = /format(Instant|Length)\([^}]*\)\} \p{Script=Han}/u;
  expect(Object.keys(FILES).filter((file) => spaced.test(FILES[file]))).toEqual([]);
});

// TypeScript does not check the paths and export names that `import.meta.glob` is given.
test.each(LANGUAGES)('every lazy bundle finds its file and its export in %s', async (language) => {
  const bundles = Object.entries({ ...textBundles, ...startupTextBundles, SEARCH_TEXTS }).flatMap(([name, bundle]) =>
    'load' in bundle ? [{ name, bundle }] : [],
  );
  expect(bundles.length).toBeGreaterThan(20);
  for (const { name, bundle } of bundles) expect(await bundle.load(language), name).toBeDefined();
});

test.each(LANGUAGES)('in %s, a button’s short label is part of its full name, for voice control', (language) => {
  const { app, stage } = createPageTexts(language);
  const { labels, inFull } = stage.moves;
  expect(app.few.timing.toLowerCase()).toContain(app.few.timingShort.toLowerCase());
  for (const move of ['partition', 'heal'] as const) expect(inFull[move]).toContain(labels[move]());
});

import { join } from 'node:path';
import { test } from 'vitest';
import { loadTour } from '../activities/chapter/load-lesson';
import { LANGUAGES, languageFolder } from '../i18n/language';
import { partsOf } from '../steps/parts';
import { expectGoldenFile } from '../testing/golden';
import { FROZEN_CHAPTER_IDS, frozenFileOf } from '../upgrade/chapters/catalog';
import { loadFrozenChapter } from '../upgrade/chapters/load-frozen-chapter';
import { CHAPTERS } from './chapters/catalog';
import { isAside } from './course';
import { TOURS } from './tours/catalog';

const HEAD = `// Written by \`npm run golden -- step-counts\`. Do not edit.

/** The number of the step that ends each tour and chapter, used to tell whether a reader has finished it. */
export const STEP_COUNTS: Readonly<Record<string, { readonly steps: number }>> = {`;

const lineOf = (id: string, counts: string) => `  ${id.includes('-') ? `'${id}'` : id}: { ${counts} },`;

test('the counts of steps are those of the tours and chapters', async () => {
  const tours = TOURS.map(async ({ id }) => {
    const { steps } = await loadTour('en', id);
    return lineOf(id, `steps: ${steps.length}`);
  });
  const chapters = CHAPTERS.map(async ({ id, load }) => {
    const { chapter } = await load();
    return lineOf(id, `steps: ${chapter.acts.flatMap(({ steps }) => steps).findLastIndex(({ aside }) => !aside) + 1}`);
  });
  const frozen = FROZEN_CHAPTER_IDS.map(async (id) =>
    lineOf(id, `steps: ${(await loadFrozenChapter('en', id)).steps.length}`),
  );
  const lines = await Promise.all([...tours, ...chapters, ...frozen]);
  expectGoldenFile(join(import.meta.dirname, 'step-counts.ts'), [HEAD, ...lines, '};'].join('\n'));
});

const IDS_HEAD = `// Written by \`npm run golden -- step-counts\`. Do not edit.

/** The space-separated IDs of the steps that a lesson's \`chapter\` line can link to, for each tour and chapter. */
export const STEP_IDS: Readonly<Record<string, string>> = Object.fromEntries([`;

test('the ids of steps are those of the tours and chapters', async () => {
  const tours = TOURS.map(async ({ id }) => [id, (await loadTour('en', id)).steps.map((step) => step.id)] as const);
  const chapters = CHAPTERS.map(async ({ id, load }) => {
    const steps = (await load()).chapter.acts.flatMap((act) => act.steps.map((step) => step.id));
    return [id, steps] as const;
  });
  const frozen = FROZEN_CHAPTER_IDS.map(async (id) => {
    const files = new Set([id, frozenFileOf(id, null, true)!]);
    const versions = await Promise.all([...files].map((file) => loadFrozenChapter('en', file)));
    return [id, versions.flatMap(({ steps }) => steps.map((step) => step.id))] as const;
  });
  const lines = (await Promise.all([...tours, ...chapters, ...frozen])).map(([id, steps]) => {
    const items = [`'${id}'`, `'${steps.filter((step) => /^\p{L}/u.test(step)).join(' ')}'`];
    const line = `  [${items.join(', ')}],`;
    // Match Biome's formatting, so that the generated file passes the linter.
    return line.length <= 120 ? line : `  [\n    ${items.join(',\n    ')},\n  ],`;
  });
  expectGoldenFile(join(import.meta.dirname, 'step-ids.ts'), [IDS_HEAD, ...lines, ']);'].join('\n'));
});

const OUTLINE_HEAD = `// Written by \`npm run golden -- step-counts\`. Do not edit.

/** A summary of one part of a tour, for pages that don't load the tours themselves. */
export interface OutlinedPart {
  /** The part's key, as \`TOUR/STEP\`, where \`STEP\` is the ID of its first step. */
  readonly key: string;
  readonly tour: string;
  /** The part's title in each language, keyed by the language's folder in \`src/i18n\`. */
  readonly titles: Readonly<Record<string, string>>;
  readonly steps: readonly string[];
  /** The IDs of the steps that ask the reader to make a decision, except in the proof, where they can't stand alone. */
  readonly turns: readonly string[];
  /** The number of words in the part's English captions and questions, not counting its optional steps. */
  readonly words: number;
}

// biome-ignore format: a line for each part.
export const TOUR_OUTLINE: readonly OutlinedPart[] = [`;

test('the outline is that of the tours', async () => {
  const tours = TOURS.map(async ({ id: tour }) => {
    const partsIn = async (language: string) => partsOf((await loadTour(language, tour)).steps);
    const translations = await Promise.all(LANGUAGES.map(partsIn));
    return translations[LANGUAGES.indexOf('en')].map(({ id, steps }, i) => ({
      key: `${tour}/${id}`,
      tour,
      titles: Object.fromEntries(LANGUAGES.map((language, n) => [languageFolder(language), translations[n][i].title])),
      steps: steps.map((step) => step.id),
      turns: steps.flatMap((step) => (step.question?.turn && !step.proof ? step.id : [])),
      words: steps
        .filter((step) => !isAside(tour, step.id))
        .flatMap(({ sentence, question }) =>
          [sentence, question?.sentence].flatMap((one) => one?.text.split(' ') ?? []),
        ).length,
    }));
  });
  const lines = (await Promise.all(tours)).flat().map((part) => `  ${JSON.stringify(part)},`);
  expectGoldenFile(join(import.meta.dirname, 'tour-outline.ts'), [OUTLINE_HEAD, ...lines, '];'].join('\n'));
});

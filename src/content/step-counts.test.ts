import { join } from 'node:path';
import { test } from 'vitest';
import { loadTour } from '../activities/chapter/load-lesson';
import { expectGoldenFile } from '../testing/golden';
import { CHAPTERS } from './chapters/catalogue';
import { TOURS } from './tours/catalogue';

const HEAD = `// Written by \`npm run golden -- step-counts\`. Do not edit.

/** The length of each tour and chapter, for lists that do not load them. */
export const STEP_COUNTS: Readonly<Record<string, { readonly steps: number; readonly turns?: number }>> = {`;

const lineOf = (id: string, counts: string) => `  ${id.includes('-') ? `'${id}'` : id}: { ${counts} },`;

test('the counts of steps are those of the tours and chapters', async () => {
  const tours = TOURS.map(async ({ id }) => {
    const { steps } = await loadTour('en', id);
    return lineOf(id, `steps: ${steps.length}, turns: ${steps.filter(({ question }) => question?.turn).length}`);
  });
  const chapters = CHAPTERS.map(async ({ id, load }) => {
    const { chapter } = await load();
    return lineOf(id, `steps: ${chapter.acts.flatMap(({ steps }) => steps).length}`);
  });
  const lines = await Promise.all([...tours, ...chapters]);
  expectGoldenFile(join(import.meta.dirname, 'step-counts.ts'), [HEAD, ...lines, '};'].join('\n'));
});

const IDS_HEAD = `// Written by \`npm run golden -- step-counts\`. Do not edit.

/** The steps that a lesson's line \`chapter\` can lead to, with spaces between them. */
export const STEP_IDS: Readonly<Record<string, string>> = Object.fromEntries([`;

test('the ids of steps are those of the tours and chapters', async () => {
  const tours = TOURS.map(async ({ id }) => [id, (await loadTour('en', id)).steps.map((step) => step.id)] as const);
  const chapters = CHAPTERS.map(async ({ id, load, released }) => {
    const steps = (await load()).chapter.acts.flatMap((act) => act.steps.map((step) => step.id));
    return [id, [...steps, ...(released?.steps.split(' ') ?? [])]] as const;
  });
  const lines = (await Promise.all([...tours, ...chapters])).map(([id, steps]) => {
    const items = [`'${id}'`, `'${steps.filter((step) => /^\p{L}/u.test(step)).join(' ')}'`];
    const line = `  [${items.join(', ')}],`;
    // As the formatter writes it.
    return line.length <= 120 ? line : `  [\n    ${items.join(',\n    ')},\n  ],`;
  });
  expectGoldenFile(join(import.meta.dirname, 'step-ids.ts'), [IDS_HEAD, ...lines, ']);'].join('\n'));
});

import { describe, expect, test } from 'vitest';
import { LANGUAGES, PUZZLE_TEXTS } from '../../i18n';
import type { Step } from '../../steps/step';
import { sampleUnlessFull } from '../../testing/seeded-sample';
import { builtInPuzzle } from '../board/load-puzzle';
import { loadStory } from '../chapter/load-story';
import { EXERCISES } from '../progress/path';
import { loadPuzzleCase, loadTurnCase } from './load-case';
import { otherCaseOf } from './other-case';

const CASES = LANGUAGES.flatMap((language) =>
  EXERCISES.flatMap((exercise) => [1, 2, 3, 4].map((number) => ({ ...exercise, language, number }))),
);
const casesOf = (kind: string) => CASES.filter((one) => one.kind === kind);

test('another case has other names, rows and words, and keeps the reader’s word', () => {
  const text = 'word tea\nS1: 1:x←milk 1:x←{word}, leader\nS2: 1, voted for S1\nS3:\n> S3 lacks “milk”.\ncrash S1';
  expect(otherCaseOf(text, 1, 'en').split('\n')).toEqual([
    'word tea',
    'B:',
    'C: 1:x←cake 1:x←tea, leader',
    'D: 1, voted for C',
    '> B lacks “cake”.',
    'crash C',
  ]);
  expect(otherCaseOf(text, 2, 'en')).toContain('> Q lacks “honey”.');
});

describe('a return is another case with the same answer', () => {
  test.each(sampleUnlessFull(casesOf('turn'), 12))('$key in $language, case $number', async (one) => {
    const { language, number, part, id } = one;
    const original = (await loadStory(language, part.tour))?.steps.find((step) => step.id === id);
    const [asked, answer] = await loadTurnCase(language, one, number);
    const [askedNext] = await loadTurnCase(language, one, number + 1);
    const rightOption = (step?: Step) => step?.question?.options.findIndex(({ correct }) => correct);
    const detours = Object.values(asked.question?.turn?.detours ?? {});
    expect(rightOption(asked)).toBe(rightOption(original));
    expect(detours).toHaveLength((original?.question?.options.length ?? 0) - 1);
    expect(new Set([original, asked, askedNext].map((step) => String(step?.run.config.names))).size).toBe(3);
    for (const { sentence } of [asked, answer, ...detours]) expect(sentence.text).not.toMatch(/S\d|\{word\}/);
  });

  test.each(sampleUnlessFull(casesOf('puzzle'), 6))('$key in $language, case $number', async (one) => {
    const original = builtInPuzzle(one.id, await PUZZLE_TEXTS.load(one.language), one.language);
    const { solution, start } = await loadPuzzleCase(one.language, one, one.number);
    expect(solution).toHaveLength(original?.solution?.length ?? 0);
    expect(start.run.config.names?.join()).not.toMatch(/S\d/);
  });
});

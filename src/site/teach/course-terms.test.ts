/** The ready lecture and the courses use no word of the glossary before the part that introduces it. */
import { describe, expect, test } from 'vitest';
import { TOUR_PARTS } from '../../activities/chapter/tour-parts';
import { parseWorksheet } from '../../content/challenges/worksheet-items';
import { COURSES, type CourseItem, READY_LECTURE } from '../../content/courses';
import { findPuzzle } from '../../content/puzzles';
import { TERMS_IN_TOURS } from '../../content/summary/terms-in-tours';
import type { LectureStep } from '../../engine/share/lecture-file';
import { loadTexts, PUZZLE_TEXTS } from '../../i18n';
import { GLOSSARY_TEXTS } from '../../i18n/faq-text-loaders';
import { loadCustomLecturePlan } from '../../presenting/plan/custom-lecture-plan';
import { stepsBehindTurn } from '../../steps/turns';
import { importLinkCodec } from '../../store';
import { markGlossaryTerms } from '../shell/glossary/find-terms';

const partItems = (keys: readonly string[]) => keys.map((id): CourseItem => ({ kind: 'part', id }));

function lectureStepsOf({ kind, id }: CourseItem): LectureStep[] {
  const [chapter, cue] = id.split('/');
  if (kind === 'part') return [{ type: 'part', chapter, cue }];
  return parseWorksheet(kind === 'quiz' ? id : `${id}.1`).map(({ id: challenge, variant }) => ({
    type: 'challenge',
    challenge,
    variant,
  }));
}

describe.each(['en', 'zh-CN'] as const)('in %s', async (language) => {
  const [parts, glossary, puzzles, texts, links] = await Promise.all([
    TOUR_PARTS.load(language),
    GLOSSARY_TEXTS.load(language),
    PUZZLE_TEXTS.load(language),
    loadTexts(language),
    importLinkCodec(),
  ]);

  /** All that the audience reads. */
  async function wordsOf(item: CourseItem): Promise<readonly string[]> {
    const puzzle = item.kind === 'puzzle' && findPuzzle(item.id);
    if (puzzle) return puzzles[puzzle.id].split('\n').filter((line) => /^(>|hint|提示)/.test(line));
    const { steps } = await loadCustomLecturePlan({ name: '', steps: lectureStepsOf(item) }, { texts, links });
    const behind = steps.flatMap((_, i) => stepsBehindTurn(steps, i).map(({ step }) => step));
    return [
      ...[...steps, ...behind].flatMap(({ sentence, question }) => [sentence.text, question?.sentence?.text ?? '']),
      ...steps.flatMap(({ lines = [] }) => lines),
    ];
  }

  const partOf = (term: string) => {
    const { chapter, stepId } = TERMS_IN_TOURS[term] ?? {};
    return parts.find(({ tour, steps }) => tour.id === chapter && steps.some(({ id }) => id === stepId))?.key;
  };

  async function termsTooEarlyIn(items: readonly CourseItem[]): Promise<string[]> {
    const found = items.map(async (item, i) => {
      const taught = items.slice(0, i + 1).flatMap(({ kind, id }) => (kind === 'part' ? id : []));
      const terms = markGlossaryTerms(await wordsOf(item), glossary).flat();
      return terms.flatMap((one) =>
        typeof one === 'string' || taught.includes(partOf(one.term) ?? '') ? [] : `${item.id}: ${one.text}`,
      );
    });
    return (await Promise.all(found)).flat();
  }

  test.each(Object.entries({ ready: partItems(READY_LECTURE), ...COURSES }))('%s', async (_, items) => {
    expect(await termsTooEarlyIn(items)).toEqual([]);
  });

  test('a lecture that leaves out a needed part is noticed', async () => {
    const keys = READY_LECTURE.filter((key) => key !== 'tour-2/entries');
    expect(await termsTooEarlyIn(partItems(keys))).toContainEqual(expect.stringMatching(/append: (index|索引)$/));
  });
});

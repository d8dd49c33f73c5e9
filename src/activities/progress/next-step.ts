/** The path: the tours, a test, and then the chapters that go further. */

import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { answerTo, currentSelfTest, finishedSelfTests } from '../../content/challenges/self-test';
import { SELF_TESTS } from '../../content/challenges/variant-numbers';
import { isTour, TOURS } from '../../content/tours/catalogue';
import { chapterAddress, SELF_TEST_ADDRESS } from '../../store/route';
import { CHAPTER_SYLLABUS, CORE_CHAPTERS, type SyllabusChapter } from '../../store/texts/syllabus';
import { isLastChapterStep, type ReadingPosition, type ReadingProgress } from './reading-progress';

export type NextStep = { readonly address: string } & (
  | { readonly type: 'tour' | 'chapter'; readonly id: string }
  | { readonly type: 'test'; readonly answered: number }
);

/** Where the reader stopped. A finished chapter begins anew. */
export const resumeAddress = (id: string, place: ReadingPosition | undefined): string =>
  chapterAddress({ chapter: id, stepId: isLastChapterStep(id, place) ? null : (place?.cue ?? null) });

/** The chapter that was read last or, if that is finished, the next one that is not. */
function chapterToRead(
  { last, places }: ReadingProgress,
  among: readonly SyllabusChapter[],
): SyllabusChapter | undefined {
  const begun = among.findIndex(({ id }) => id === last);
  return [...among.slice(Math.max(0, begun)), ...among].find(({ id }) => !isLastChapterStep(id, places[id]));
}

export function nextStepOf(reading: ReadingProgress, answers: SavedAnswers): NextStep {
  const read = ({ id }: SyllabusChapter): NextStep => ({
    type: isTour(id) ? 'tour' : 'chapter',
    id,
    address: resumeAddress(id, reading.places[id]),
  });
  const answered = currentSelfTest(answers).filter((item) => answerTo(item, answers)).length;
  const test: NextStep = { type: 'test', answered, address: SELF_TEST_ADDRESS };
  const isTested = finishedSelfTests(answers) > 0;
  if (answered > 0 && finishedSelfTests(answers) < SELF_TESTS) return test;
  const isBegun = ({ id }: SyllabusChapter) => id in reading.places && !isLastChapterStep(id, reading.places[id]);
  const chapter = CHAPTER_SYLLABUS.find(({ id }) => id === reading.last);
  // Once a tour is begun, an opened chapter was probably only looked up, so it is not suggested here.
  if (chapter !== undefined && isBegun(chapter) && !TOURS.some(isBegun)) return read(chapter);
  const core = chapterToRead(reading, CORE_CHAPTERS);
  const readsOnlyChapters = chapter !== undefined && TOURS.every(({ id }) => !(id in reading.places));
  if (readsOnlyChapters && core !== undefined) return read(core);
  // Suggests only tours after the last finished one, even if an earlier one was skipped.
  const done = TOURS.findLastIndex(({ id }) => isLastChapterStep(id, reading.places[id]));
  const tour = chapterToRead(reading, TOURS.slice(done + 1));
  if (tour !== undefined) return read(tour);
  const further = chapterToRead(reading, CHAPTER_SYLLABUS.slice(CORE_CHAPTERS.length));
  return further !== undefined && isTested ? read(further) : test;
}

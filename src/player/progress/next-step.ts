/** The way through the core: the tour, its chapters, a test, the mistakes, and then the other chapters. */

import type { SavedAnswers } from '../../lessons/challenges/challenge-progress';
import { answerTo, currentSelfTest, finishedSelfTests, mistakesToAskAgain } from '../../lessons/challenges/self-test';
import { SELF_TESTS } from '../../lessons/challenges/variant-numbers';
import { chapterAddress, MISTAKES_ADDRESS, SELF_TEST_ADDRESS, TOUR_ADDRESS } from '../route';
import { CHAPTER_SYLLABUS, CORE_CHAPTERS, type SyllabusChapter } from '../texts/syllabus';
import { isLastChapterStep, type ReadingPosition, type ReadingProgress } from './reading-progress';

export type NextStep = { readonly address: string } & (
  | { readonly type: 'tour' }
  | { readonly type: 'chapter'; readonly id: string }
  | { readonly type: 'test'; readonly answered: number }
  | { readonly type: 'mistakes'; readonly count: number }
);

/** Where the reader stopped. A finished chapter begins anew. */
export const resumeAddress = (id: string, place: ReadingPosition | undefined): string =>
  chapterAddress({ chapter: id, cue: isLastChapterStep(id, place) ? null : (place?.cue ?? null) });

/** The chapter that was read last or, if that is finished, the next one that is not. */
export function chapterToRead(
  { last, places }: ReadingProgress,
  among = CHAPTER_SYLLABUS,
): SyllabusChapter | undefined {
  const begun = among.findIndex(({ id }) => id === last);
  return [...among.slice(Math.max(0, begun)), ...among].find(({ id }) => !isLastChapterStep(id, places[id]));
}

export function nextStepOf(reading: ReadingProgress, answers: SavedAnswers): NextStep {
  const read = ({ id }: SyllabusChapter): NextStep => ({
    type: 'chapter',
    id,
    address: resumeAddress(id, reading.places[id]),
  });
  const answered = currentSelfTest(answers).filter((item) => answerTo(item, answers)).length;
  const test: NextStep = { type: 'test', answered, address: SELF_TEST_ADDRESS };
  const count = mistakesToAskAgain(answers).length;
  const isTested = finishedSelfTests(answers) > 0;
  if (answered > 0 && finishedSelfTests(answers) < SELF_TESTS) return test;
  if (isTested && count > 0) return { type: 'mistakes', count, address: MISTAKES_ADDRESS };
  const { tour } = reading.places;
  if (reading.last === null && !isTested) return { type: 'tour', address: TOUR_ADDRESS };
  if (reading.last === 'tour' && !isLastChapterStep('tour', tour))
    return { type: 'tour', address: resumeAddress('tour', tour) };
  const core = chapterToRead(reading, CORE_CHAPTERS);
  // Who has passed over a chapter, and then read the core to its end, is not sent back.
  const end = CORE_CHAPTERS[CORE_CHAPTERS.length - 1].id;
  if (core !== undefined && !isLastChapterStep(end, reading.places[end])) return read(core);
  const further = chapterToRead(reading, CHAPTER_SYLLABUS.slice(CORE_CHAPTERS.length));
  return further !== undefined && (isTested || further.id === reading.last) ? read(further) : test;
}

import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { getChallengeProgress, useChallengeProgress } from './challenge-record';
import { getPractice, type PracticeRecord } from './practice-record';
import { useProgressValue } from './progress-store';
import { getReadingProgress, type ReadingProgress } from './reading-progress';
import { solvedPuzzles } from './solved-puzzles';

/** The reader's progress, as saved on this device. */
export interface Progress {
  readonly reading: ReadingProgress;
  readonly answers: SavedAnswers;
  readonly puzzles: Readonly<Record<string, number>>;
  readonly practice: PracticeRecord;
}

export const getProgress = (): Progress => ({
  answers: getChallengeProgress().answers,
  reading: getReadingProgress(),
  puzzles: solvedPuzzles(),
  practice: getPractice(),
});

export const useProgress = (): Progress => ({
  answers: useChallengeProgress().answers,
  reading: useProgressValue(getReadingProgress),
  puzzles: useProgressValue(solvedPuzzles),
  practice: useProgressValue(getPractice),
});

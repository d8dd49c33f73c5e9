import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { getChallengeProgressStore, useChallengeProgress } from '../challenge/progress-store';
import { loadPractice, type PracticeRecord } from './practice-record';
import { loadReadingProgress, type ReadingProgress } from './reading-progress';
import { solvedPuzzles } from './solved-puzzles';

/** All that this device keeps of what the reader has learnt. */
export interface Progress {
  readonly reading: ReadingProgress;
  readonly answers: SavedAnswers;
  readonly puzzles: Readonly<Record<string, number>>;
  readonly practice: PracticeRecord;
}

export const loadProgress = (answers = getChallengeProgressStore().getState().answers): Progress => ({
  answers,
  reading: loadReadingProgress(),
  puzzles: solvedPuzzles(),
  practice: loadPractice(),
});

/** Read from storage in each render. */
export const useProgress = (): Progress => loadProgress(useChallengeProgress().answers);

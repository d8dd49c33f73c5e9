import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { getChallengeProgressStore, useChallengeProgress } from '../challenge/progress-store';
import { loadPractice, type PracticeRecord } from './practice-record';
import { loadReadingProgress, type ReadingProgress } from './reading-progress';
import { solvedPuzzles } from './solved-puzzles';

/** The reader's progress, as saved on this device. */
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

/** Reads the progress from storage on every render. */
export const useProgress = (): Progress => loadProgress(useChallengeProgress().answers);

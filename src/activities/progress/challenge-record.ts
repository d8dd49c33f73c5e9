/** The reader's answers to challenges, and the tasks and levels that they've completed. */
import { CHALLENGE_PROGRESS_FORMAT_VERSION, challengeProgressOf } from '../../content/challenges/challenge-progress';
import { progressRecord, useProgressValue } from './progress-store';

export const { get: getChallengeProgress, change: changeChallengeProgress } = progressRecord(
  'raftarium.challenges',
  challengeProgressOf,
  CHALLENGE_PROGRESS_FORMAT_VERSION,
);

export const useChallengeProgress = () => useProgressValue(getChallengeProgress);

/** Runs a challenge. The run stays paused at the question until `watch` plays it to the decisive moment. */
import type { RunSegment } from '../../content/challenges/challenge-builders';
import type { AppStore } from '../../store';
import { createExercisePlayer, type ExercisePhase, type ExercisePlayer } from '../exercise/exercise-player';
import { outcomeSteps, type PosedChallenge, questionStep } from './challenge-steps';

export interface ChallengePlayer extends ExercisePlayer {
  /** Locks in the answer without playing the outcome yet. */
  lock(): void;
  /** Returns to the question, even after the outcome has played. */
  ask(): void;
  /** Plays the outcome, or an example of one of the choices. */
  watch(stretch?: RunSegment): void;
}

export function createChallengePlayer(store: AppStore, posed: PosedChallenge): ChallengePlayer {
  const { player, set, show, play } = createExercisePlayer<{ phase: ExercisePhase }>(store);
  const { play: outcome } = posed.situation;
  // Including the outcome step gives the question's picture the same log columns as the outcome's.
  const ask = () => show([questionStep(posed), outcomeSteps(posed, outcome)[1]], { phase: 'predict' });
  ask();
  return {
    ...player,
    ask,
    lock: () => set({ phase: 'locked' }),
    watch: (stretch = outcome) => play(...outcomeSteps(posed, stretch), { phase: 'running' }, { phase: 'revealed' }),
  };
}

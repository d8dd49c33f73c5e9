/** Runs a challenge: the run stands still until the reader has answered, and then plays to the decisive moment. */
import type { RunSegment } from '../../content/challenges/challenge-builders';
import type { AppStore } from '../../store';
import { createExercisePlayer, type ExercisePhase, type ExercisePlayer } from '../exercise/exercise-player';
import { outcomeSteps, type PosedChallenge, questionStep } from './challenge-steps';

export interface ChallengePlayer extends ExercisePlayer {
  /** The answer is given, but the run waits. */
  lock(): void;
  /** Back to the question, also after the outcome. */
  ask(): void;
  /** Plays the outcome, or an example of one of the choices. */
  watch(stretch?: RunSegment): void;
}

export function createChallengePlayer(store: AppStore, posed: PosedChallenge): ChallengePlayer {
  const { player, set, show, play } = createExercisePlayer<{ phase: ExercisePhase }>(store);
  const { play: outcome } = posed.situation;
  // With the outcome among its steps, the question has the same columns.
  const ask = () => show([questionStep(posed), outcomeSteps(posed, outcome)[1]], { phase: 'predict' });
  ask();
  return {
    ...player,
    ask,
    lock: () => set({ phase: 'locked' }),
    watch: (stretch = outcome) => play(...outcomeSteps(posed, stretch), { phase: 'running' }, { phase: 'revealed' }),
  };
}

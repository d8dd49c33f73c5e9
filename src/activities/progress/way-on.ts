/** Navigation from the end of a part to its exercises. */

import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { challengeAddress, explainAddress, puzzleAddress } from '../../store/route';
import { variantToPractice } from './self-test';

/** @param from where the reader continues after the exercise: `STORY/STEP` or `summary` */
export function exerciseAddress(key: string, from: string, answers: SavedAnswers = {}): string {
  const id = key.slice(key.indexOf('/') + 1);
  if (key.startsWith('written/')) return explainAddress(id, from);
  if (key.startsWith('puzzle/')) return puzzleAddress({ puzzle: id, from });
  return challengeAddress({ challenge: id, variant: variantToPractice(id, answers), from });
}

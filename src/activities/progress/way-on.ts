/** The way from a part's end through its exercises, and on into the book. An exercise's address names it in `from`. */
import { BOOK, findPart, partWithStep, placeAfter } from '../../content/book';
import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { variantToPractise } from '../../content/challenges/self-test';
import { challengeAddress, explainAddress, placeAddress, puzzleAddress } from '../../store/route';

/** @param from where she goes on after it: `STORY/STEP`, or `summary` */
export function exerciseAddress(key: string, from: string, answers: SavedAnswers = {}): string {
  const id = key.slice(key.indexOf('/') + 1);
  if (key.startsWith('written/')) return explainAddress(id, from);
  if (key.startsWith('puzzle/')) return puzzleAddress({ puzzle: id, from });
  return challengeAddress({ challenge: id, variant: variantToPractise(id, answers), from });
}

/** What follows an exercise: the part's next main exercise, if there is one, or else the place in `from`. */
export function wayOnAfter(key: string, from: string) {
  const exercises = BOOK.find((part) => placeAfter(part) === from)?.exercises ?? [];
  const next = exercises.includes(key) ? exercises.at(exercises.indexOf(key) + 1) : undefined;
  const [story, stepId] = from.split('/');
  return {
    address: next === undefined ? placeAddress(from) : exerciseAddress(next, from),
    isExercise: next !== undefined,
    /** She has been at that place, and does not go on to it. */
    isBack: from !== 'summary' && findPart(from) === undefined,
    part: partWithStep(story, stepId),
  };
}

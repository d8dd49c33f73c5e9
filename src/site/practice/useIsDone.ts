import { isSolved, loadCodeDrafts } from '../../activities/code-editor/code-drafts';
import { useChallengeProgress } from '../../activities/progress/challenge-record';
import { useProgress } from '../../activities/progress/progress';
import { solvedChallenges } from '../../content/challenges/challenge-progress';
import { passedLevels } from '../../content/levels/passed-levels';

/** Returns a function that tells from an exercise's key whether the reader has finished it. */
export function useIsDone(): (key: string) => boolean {
  const challenges = useChallengeProgress();
  const { puzzles, practice } = useProgress();
  const done = [
    ...Object.keys(practice.read),
    ...Object.keys(puzzles).map((id) => `puzzle/${id}`),
    ...[...solvedChallenges(challenges)].map((id) => `challenge/${id}`),
    ...[...passedLevels(challenges)].map((id) => `level/${id}`),
    ...Object.entries(loadCodeDrafts()).flatMap(([id, draft]) => (isSolved(draft) ? `code/${id}` : [])),
  ];
  return (key) => done.includes(key);
}

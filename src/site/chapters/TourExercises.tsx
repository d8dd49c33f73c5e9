import { CHALLENGE_LIST_TEXTS, LEVEL_TEXTS, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { useChallengeProgress } from '../../learn/challenge/progress-store';
import { latestAnswerOf } from '../../lessons/challenges/challenge-progress';
import { variantToPractise } from '../../lessons/challenges/self-test';
import { TOUR_EXERCISES } from '../../lessons/core-topics';
import { passedLevels } from '../../lessons/levels/passed-levels';
import { challengeAddress, levelAddress } from '../../store/route';
import { Icon } from '../../ui';

interface Exercise {
  readonly title: string;
  readonly address: string;
  readonly state: 'done' | 'wrong' | null;
}

/** The challenges and levels of a tour, and how each went. */
export function TourExercises({ tour }: { readonly tour: string }) {
  const { kinds } = useTexts(PROGRESS_TEXTS);
  const challengeTitles: Readonly<Record<string, string>> = useTexts(CHALLENGE_LIST_TEXTS).titles;
  const levelTitles = useTexts(LEVEL_TEXTS).titles;
  const progress = useChallengeProgress();
  const exercises = TOUR_EXERCISES[tour];
  const challenges = exercises.challenges.map((id): Exercise => {
    const latest = latestAnswerOf(id, progress.answers);
    return {
      title: challengeTitles[id],
      address: challengeAddress({ challenge: id, variant: variantToPractise(id, progress.answers) }),
      state: latest === undefined ? null : latest.right ? 'done' : 'wrong',
    };
  });
  const passed = passedLevels(progress);
  const levels = exercises.levels.map(
    (id): Exercise => ({ title: levelTitles[id], address: levelAddress(id), state: passed.has(id) ? 'done' : null }),
  );
  return (
    <dl className="path__exercises">
      <Exercises kind={kinds.challenges} exercises={challenges} />
      <Exercises kind={kinds.levels} exercises={levels} />
    </dl>
  );
}

function Exercises({ kind, exercises }: { readonly kind: string; readonly exercises: readonly Exercise[] }) {
  const words = useTexts(PROGRESS_TEXTS);
  if (exercises.length === 0) return null;
  return (
    <>
      <dt>{kind}</dt>
      <dd>
        {exercises.map(({ title, address, state }) => (
          <a key={address} href={address} data-state={state}>
            {state === null ? null : <Icon name={state === 'done' ? 'check' : 'close'} size={14} />}
            {title}
            {state === null ? null : <span className="unseen"> ({words[state]})</span>}
          </a>
        ))}
      </dd>
    </>
  );
}

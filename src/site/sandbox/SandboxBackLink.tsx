import { useEffect, useState } from 'react';
import { useTexts } from '../../i18n';
import { previousExerciseAddress } from '../../store/address/previous-page';
import { historyState, updateHistoryState } from '../../store/address/url-writer';
import { type SandboxOrigin, sandboxOriginAddress } from '../../store/route';
import { Icon } from '../../ui';

/** The link back to where the reader took over. */
export function SandboxBackLink({ back }: { readonly back: SandboxOrigin }) {
  const texts = useTexts().pages;
  const exercise = useExerciseAddress();
  const origin = sandboxOriginAddress(back);
  const isSame = 'challenge' in back || exercise?.startsWith(`${origin}&`);
  const others = 'home' in back ? texts.home : 'room' in back ? texts.backToClass : texts.backToChallenges;
  return (
    <a className="button head__back" href={(isSame && exercise) || origin}>
      <Icon name="previous" />
      <span>{'chapter' in back ? texts.backToStory : 'question' in back ? texts.backToQuestion : others}</span>
    </a>
  );
}

/** The URL names only the exercise, which may have been part of a quiz or of practice. The history entry keeps that. */
function useExerciseAddress(): string | null {
  const [exercise] = useState(() => {
    const saved = historyState().exercise;
    return typeof saved === 'string' ? saved : previousExerciseAddress();
  });
  useEffect(() => {
    if (exercise !== null) updateHistoryState({ exercise });
  }, [exercise]);
  return exercise;
}

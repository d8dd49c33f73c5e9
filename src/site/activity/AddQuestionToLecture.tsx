import { useState } from 'react';
import { CHALLENGE_LIST_TEXTS, useTexts } from '../../i18n';
import { LazyAddChallengeToLecture } from '../../presenting/lazy-lecture-components';
import { hasLecture } from '../../store/stored-keys';
import { usePageShortcuts } from '../shell/usePageShortcuts';

interface ChallengeVariant {
  readonly challenge: string;
  readonly variant: number;
}

async function presentChallenge(place: ChallengeVariant): Promise<void> {
  const { encodeLecture } = await import('../../engine/share/lecture-file');
  window.location.hash = `#lecture=named&steps=${encodeLecture({ name: '', steps: [{ type: 'challenge', ...place }] })}`;
}

/** The S key presents the question as a lecture. */
export function usePresentAsLectureShortcut(place: ChallengeVariant): void {
  usePageShortcuts({
    lecture: () => {
      presentChallenge(place).catch(() => undefined);
    },
  });
}

/** Puts the question into a lecture, before or after it is answered. */
export function AddQuestionToLecture(place: ChallengeVariant) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const [isOpen, setOpen] = useState(false);
  usePresentAsLectureShortcut(place);
  if (!hasLecture()) return null;
  return (
    <>
      <button type="button" className="button button--plain challenge__lecture" onClick={() => setOpen(true)}>
        {contents.addToLecture}
      </button>
      {isOpen ? <LazyAddChallengeToLecture {...place} onClose={() => setOpen(false)} /> : null}
    </>
  );
}

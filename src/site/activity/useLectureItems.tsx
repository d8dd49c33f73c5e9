import { useState } from 'react';
import { itemOfAction } from '../../activities/exercise/ExerciseFrame';
import { useTexts } from '../../i18n';
import { LazyAddChallengeToLecture } from '../../presenting/lazy-lecture-components';
import { navigate } from '../../store/address/url-writer';
import { hasLecture } from '../../store/stored-keys';
import type { MenuItem } from '../../ui';
import { usePageShortcuts } from '../shell/usePageShortcuts';

export interface ChallengeVariant {
  readonly challenge: string;
  readonly variant: number;
}

async function presentChallenge(place: ChallengeVariant): Promise<void> {
  const { createLecture, encodeLecture } = await import('../../engine/share/lecture-file');
  navigate(`#lecture=named&steps=${encodeLecture(createLecture('', [{ type: 'challenge', ...place }]))}`);
}

/** Registers the S key, which presents the question as a lecture. */
export function usePresentAsLectureShortcut(place: ChallengeVariant): void {
  usePageShortcuts({
    lecture: () => {
      presentChallenge(place).catch(() => undefined);
    },
  });
}

/** The menu item that adds the question to a lecture, if this device has one, and the item's dialog. */
export function useLectureItems(place: ChallengeVariant) {
  const { story } = useTexts().pages;
  const [isOpen, setOpen] = useState(false);
  usePresentAsLectureShortcut(place);
  const items: MenuItem[] = hasLecture() ? [itemOfAction({ label: story.addToLecture, go: () => setOpen(true) })] : [];
  return { items, dialog: isOpen && <LazyAddChallengeToLecture {...place} onClose={() => setOpen(false)} /> };
}

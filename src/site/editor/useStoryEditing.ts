import { useMemo } from 'react';
import { type EditHandlers, editingOf, type SelectedStep } from '../../activities/editor/step-editing';
import { DRAFT_TEXTS, useTexts } from '../../i18n';
import { useLatest } from '../../ui/useLatest';
import { useServerRenaming } from './useServerRenaming';

interface StoryEditingOptions extends Pick<SelectedStep, 'text' | 'preview' | 'fault'>, EditHandlers {
  /** Null while the picture isn't of a step in the text, as during the proof of an answer. */
  readonly step: SelectedStep['step'] | null;
}

export type PictureEditing = NonNullable<ReturnType<typeof useStoryEditing>>;

export function useStoryEditing({ text, preview, step, fault, ...handlers }: StoryEditingOptions) {
  const texts = useTexts(DRAFT_TEXTS);
  const latest = useLatest(handlers);
  const editing = useMemo(
    () =>
      step &&
      editingOf(
        { text, preview, step, fault, texts },
        { onEdit: (...edit) => latest.current.onEdit(...edit), onRefused: (error) => latest.current.onRefused(error) },
      ),
    [text, preview, step, fault, texts],
  );
  const renaming = useServerRenaming(editing);
  return editing && { ...editing, renaming };
}

import { savedTexts } from '../../activities/editor/saved-texts';
import { withTitles } from '../../activities/editor/scenario-names';
import type { EditorText } from '../../activities/editor/useEditorText';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { getSavedLectureStore } from '../../presenting/saved-lectures';
import { holdsScenario } from '../../presenting/scenario-ties';
import { Button, useStoreSelector } from '../../ui';
import { announceRef } from '../../ui/announcer';

/** Says that there's now a second scenario and why, and offers to change the first one instead. */
export function OriginalNotice({ draft }: { readonly draft: EditorText }) {
  const { original, saved, isConflict, settleOriginal } = draft;
  const texts = useTexts(EDITOR_TEXTS);
  const words = texts.original;
  const title = original && saved && withTitles(savedTexts(), texts).find(({ key }) => key === original.key)?.title;
  const lectures = useStoreSelector(getSavedLectureStore());
  if (!title) return null;
  const isInLecture = lectures.some(({ lecture }) => holdsScenario(lecture, original.key));
  return (
    <div className="story-editor__original stack">
      <p ref={announceRef}>{(isConflict ? words.wasChanged : words.isKept)(title, isInLecture)}</p>
      <div className="wrap">
        <Button onClick={() => settleOriginal(true)}>{words.replace}</Button>
        <Button onClick={() => settleOriginal(false)}>{words.keepBoth}</Button>
      </div>
    </div>
  );
}

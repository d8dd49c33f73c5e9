import { useEffect, useState } from 'react';
import { type Lecture, lectureToJson } from '../../engine/share/lecture-file';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { LECTURE_EDITOR_TEXTS, useTexts } from '../../i18n';
import { namedCopyOf } from '../../presenting/lecture-copies';
import { getSavedLectureStore, lectureAddress, type SavedLecture } from '../../presenting/saved-lectures';
import { loadNoteFilter, withoutNotes } from '../../store/address/url-writer';
import { protectSavedWork } from '../../store/lasting-storage';
import { downloadBlobWithSafeName } from '../../ui/download';

export type LectureFileActions = ReturnType<typeof useLectureFileActions>;

export function useLectureFileActions() {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const [said, say] = useState('');
  const shelf = getSavedLectureStore();
  // Safari allows copying only during the click, so the code that removes notes has to be there by then.
  useEffect(() => void (shelf.getState().length > 0 && loadNoteFilter().catch(() => {})), [shelf]);
  return {
    statusMessage: said,
    say,
    copyLink: async (lecture: Lecture, withNotes: boolean) => {
      if (
        !withNotes &&
        !(await loadNoteFilter().then(
          () => true,
          () => false,
        ))
      )
        return say(texts.notCopied);
      const link = withNotes ? lectureAddress(lecture) : withoutNotes(lectureAddress(lecture));
      if (link.length > RUN_LIMITS.link) {
        say(texts.tooLong);
        return;
      }
      const done = withNotes ? texts.copiedWithNotes : texts.copied;
      const copying = navigator.clipboard?.writeText(`${window.location.href.split('#')[0]}${link}`);
      if (copying === undefined) say(texts.notCopied);
      copying?.then(
        () => say(done),
        () => say(texts.notCopied),
      );
    },
    save: (lecture: Lecture) => {
      downloadBlobWithSafeName(
        new Blob([lectureToJson(lecture)], { type: 'application/json' }),
        lecture.name,
        'lecture.json',
      );
      protectSavedWork();
    },
    /** Returns the id of the copy. */
    duplicate: (lecture: Lecture, origin: SavedLecture['origin']) =>
      shelf.add(namedCopyOf(lecture, shelf.refresh(), texts), origin),
  };
}

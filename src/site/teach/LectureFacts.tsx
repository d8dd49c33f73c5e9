import { useEffect, useState } from 'react';
import type { Lecture } from '../../engine/share/lecture-file';
import { LECTURE_EDITOR_TEXTS, type Texts, useTexts } from '../../i18n';
import { plannedLectureMinutes } from '../../presenting/lecture-edits';
import { getSavedLectureStore, type SavedLecture } from '../../presenting/saved-lectures';
import { importLinkCodec } from '../../store';
import { useMayLoseWork } from '../../store/useMayLoseWork';

/** Counting compiles the lecture's scenarios, so it waits for a pause in typing. */
const COUNT_DELAY_MS = 200;

async function countSlides(lecture: Lecture, texts: Texts): Promise<number> {
  const [plans, links] = await Promise.all([import('../../presenting/plan/custom-lecture-plan'), importLinkCodec()]);
  return plans.countSlidesOfLecture(lecture, { texts, links });
}

export function LectureSize({ lecture }: Pick<SavedLecture, 'lecture'>) {
  const texts = useTexts();
  const { size } = useTexts(LECTURE_EDITOR_TEXTS);
  const [count, setCount] = useState<number | null>(null);
  useEffect(() => {
    let isWanted = true;
    const timer = setTimeout(async () => {
      const counted = await countSlides(lecture, texts).catch(() => null);
      if (isWanted) setCount(counted);
    }, COUNT_DELAY_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [lecture, texts]);
  return count === null ? '\u00a0' : size(count, plannedLectureMinutes(lecture));
}

export function LastChanged({ changed }: Pick<SavedLecture, 'changed'>) {
  const { language } = useTexts();
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  if (changed === undefined) return null;
  return (
    <span>
      {texts.changed(new Date(changed).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' }))}
    </span>
  );
}

export function StorageWarning({ hasWork }: { readonly hasWork: boolean }) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const mayLoseWork = useMayLoseWork();
  if (!getSavedLectureStore().isSaved()) return <p className="quiet">{texts.notKept}</p>;
  return hasWork && mayLoseWork ? <p className="quiet">{texts.about}</p> : null;
}

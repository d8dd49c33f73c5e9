import { useState } from 'react';
import { CHAPTER_LIST_TEXTS, LECTURE_EDITOR_TEXTS, useTexts } from '../../i18n';
import { LazyLectureDownloads } from '../../lecture/lazy-lecture-components';
import { TOUR_AND_CHAPTERS } from '../../store/texts/syllabus';
import { SelectField } from '../../ui';

/** A chapter as slides. Saved lectures offer theirs in the editor. */
export function ChapterSlideDownloads() {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const chapters = useTexts(CHAPTER_LIST_TEXTS);
  const [id, setId] = useState<string>('leader-election');
  return (
    <section className="teach__wide lectures">
      <h2>{texts.slidesTitle}</h2>
      <SelectField
        label={texts.chooseChapter}
        value={id}
        choices={TOUR_AND_CHAPTERS.map((entry) => ({ value: entry.id, label: chapters[entry.id].title }))}
        onChange={setId}
      />
      <LazyLectureDownloads key={id} address={`#lecture=${id}`} />
    </section>
  );
}

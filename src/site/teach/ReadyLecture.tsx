import { LECTURE_OUTLINES, slideIdsOf } from '../../content/ready-lectures';
import { defaultEditionOf, type ReadyLectureId } from '../../content/tours/catalog';
import { createLecture, lectureToJson } from '../../engine/share/lecture-file';
import { CHAPTER_LIST_TEXTS, LECTURE_EDITOR_TEXTS, TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { lectureFieldsOfStory } from '../../presenting/lecture-address';
import { latestCopyOf, nameOfLecture } from '../../presenting/lecture-copies';
import { getSavedLectureStore, savedLectureAddress } from '../../presenting/saved-lectures';
import { useStoreSelector } from '../../ui';
import { LastChanged } from './LectureFacts';
import { LectureOutlets } from './LectureOutlets';
import { useLectureFileActions } from './useLectureFileActions';

interface ReadyLectureProps {
  readonly id: ReadyLectureId;
  readonly hasOptional: boolean;
  readonly isMain?: boolean;
}

/** A ready-made lecture. Once the instructor has edited it, the buttons act on their latest copy. */
export function ReadyLecture({ id, hasOptional, isMain }: ReadyLectureProps) {
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const editor = useTexts(LECTURE_EDITOR_TEXTS);
  const { title, about } = useTexts(CHAPTER_LIST_TEXTS)[id];
  const { duplicate } = useLectureFileActions();
  const edition = hasOptional ? id : defaultEditionOf(id);
  const all = useStoreSelector(getSavedLectureStore());
  const copy = latestCopyOf(id, all, hasOptional);
  const original = createLecture(
    title,
    LECTURE_OUTLINES[edition].map(
      (section) => ({ type: 'part', chapter: edition, cue: slideIdsOf(section)[0], minutes: section.minutes }) as const,
    ),
  );
  const address = `#${lectureFieldsOfStory(edition)}`;
  return (
    <section className="stack">
      <h2>{title}</h2>
      <p className="quiet">{about}</p>
      <LectureOutlets
        name={title}
        hasOurNotes={!copy}
        isMain={isMain}
        isCopy={copy !== undefined}
        open={() => ({
          address: copy ? savedLectureAddress(copy) : address,
          embedAddress: () => `#embed&story=${id}`,
        })}
        file={{ text: lectureToJson(copy?.lecture ?? original), ending: 'lecture.json' }}
        edit={() => copy?.id ?? duplicate(original, edition)}
      />
      {copy && (
        <p className="quiet flow">
          <span>{nameOfLecture(copy.id, all, editor)}</span>
          <LastChanged changed={copy.changed} />
          <a href={address}>{texts.presentOriginal}</a>
        </p>
      )}
    </section>
  );
}

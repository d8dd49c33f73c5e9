import { textOfParts } from '../../activities/chapter/text-of-parts';
import type { TourPart } from '../../activities/chapter/tour-parts';
import { lectureToJson } from '../../engine/share/lecture-file';
import { LECTURE_EDITOR_TEXTS, TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { getSavedLectureStore } from '../../presenting/saved-lectures';
import { exampleAddress } from '../../store/route';
import { MenuButton } from '../../ui';
import { embedAddressOfParts, lectureOfParts } from './chosen-parts';
import { LectureOutlets, menuItem } from './LectureOutlets';
import { lectureAddress } from './useLectureFileActions';

interface PartOutletsProps {
  readonly name: string;
  readonly parts: readonly TourPart[];
}

/** All that can be done with some parts of the tours. */
export function PartOutlets({ name, parts }: PartOutletsProps) {
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const editor = useTexts(LECTURE_EDITOR_TEXTS);
  const lecture = lectureOfParts(name, parts);
  const edits = () => [
    menuItem(texts.editText, () => window.location.assign(exampleAddress(textOfParts(name, parts)))),
    menuItem(texts.editOrder, () => window.location.assign(`#teach=${getSavedLectureStore().add(lecture)}`)),
  ];
  return (
    <LectureOutlets
      name={name}
      isEmpty={parts.length === 0}
      hasOurNotes
      open={() => ({ address: lectureAddress(lecture), embedAddress: () => embedAddressOfParts(name, parts) })}
      file={{ text: lectureToJson(lecture), ending: 'lecture.json' }}
    >
      <MenuButton label={editor.edit} items={edits}>
        {editor.edit}
      </MenuButton>
    </LectureOutlets>
  );
}

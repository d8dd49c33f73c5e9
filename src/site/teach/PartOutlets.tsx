import { textOfParts } from '../../activities/chapter/text-of-parts';
import type { TourPart } from '../../activities/chapter/tour-parts';
import type { PuzzleId } from '../../content/puzzles';
import { lectureToJson } from '../../engine/share/lecture-file';
import { LECTURE_EDITOR_TEXTS, PUZZLE_TEXTS, TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { getSavedLectureStore } from '../../presenting/saved-lectures';
import { exampleAddress } from '../../store/route';
import { MenuButton } from '../../ui';
import { embedAddressOfParts, lectureOfParts } from './chosen-parts';
import { LectureOutlets, menuItem } from './LectureOutlets';
import { lectureAddress } from './useLectureFileActions';

interface PartOutletsProps {
  readonly name: string;
  readonly parts: readonly TourPart[];
  readonly puzzles?: readonly PuzzleId[];
  /** Present is not the page's dark button. */
  readonly isQuiet?: boolean;
}

/** All that can be done with some parts of the tours, and puzzles. */
export function PartOutlets({ name, parts, puzzles = [], isQuiet }: PartOutletsProps) {
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const editor = useTexts(LECTURE_EDITOR_TEXTS);
  const puzzleTexts = useTexts(PUZZLE_TEXTS);
  const lecture = lectureOfParts(name, parts, Object.fromEntries(puzzles.map((id) => [id, puzzleTexts[id]])));
  // A lesson and an embed hold either parts or one puzzle.
  const puzzle = parts.length === 0 && puzzles.length === 1 ? puzzles[0] : undefined;
  const isOneText = puzzle !== undefined || puzzles.length === 0;
  const editText = () =>
    window.location.assign(exampleAddress(puzzle ? puzzleTexts[puzzle] : textOfParts(name, parts)));
  const embedAddress = () => (puzzle ? `#embed&challenge=puzzle-${puzzle}` : embedAddressOfParts(name, parts));
  const edits = () => [
    ...(isOneText ? [menuItem(texts.editText, editText)] : []),
    menuItem(texts.editOrder, () => window.location.assign(`#teach=${getSavedLectureStore().add(lecture)}`)),
  ];
  return (
    <LectureOutlets
      name={name}
      isEmpty={lecture.steps.length === 0}
      isMain={!isQuiet}
      isEmbeddable={isOneText}
      hasOurNotes
      open={() => ({ address: lectureAddress(lecture), embedAddress })}
      file={{ text: lectureToJson(lecture), ending: 'lecture.json' }}
    >
      <MenuButton label={editor.edit} items={edits}>
        {editor.edit}
      </MenuButton>
    </LectureOutlets>
  );
}

import type { TourPart } from '../../activities/chapter/tour-parts';
import type { PuzzleId } from '../../content/puzzles';
import { lectureToJson } from '../../engine/share/lecture-file';
import { PUZZLE_TEXTS, useTexts } from '../../i18n';
import { getSavedLectureStore, lectureAddress } from '../../presenting/saved-lectures';
import { embedAddressOfParts, lectureOfParts } from './chosen-parts';
import { LectureOutlets } from './LectureOutlets';

interface PartOutletsProps {
  readonly name: string;
  readonly parts: readonly TourPart[];
  readonly puzzles?: readonly PuzzleId[];
}

export function PartOutlets({ name, parts, puzzles = [] }: PartOutletsProps) {
  const puzzleTexts = useTexts(PUZZLE_TEXTS);
  const lecture = lectureOfParts(name, parts, Object.fromEntries(puzzles.map((id) => [id, puzzleTexts[id]])));
  // An embed holds either parts or one puzzle.
  const puzzle = parts.length === 0 && puzzles.length === 1 ? puzzles[0] : undefined;
  const isOneText = puzzle !== undefined || puzzles.length === 0;
  const embedAddress = () => (puzzle ? `#embed&challenge=puzzle-${puzzle}` : embedAddressOfParts(name, parts));
  return (
    <LectureOutlets
      name={name}
      isEmpty={lecture.steps.length === 0}
      isMain
      isEmbeddable={isOneText}
      hasOurNotes
      open={() => ({ address: lectureAddress(lecture), embedAddress })}
      file={{ text: lectureToJson(lecture), ending: 'lecture.json' }}
      edit={() => getSavedLectureStore().add(lecture)}
    />
  );
}

import { useChallengeProgress } from '../../activities/progress/challenge-record';
import { exerciseAddress } from '../../activities/progress/way-on';
import { findPart } from '../../content/course';
import { puzzleTitleOf } from '../../content/puzzles';
import { CHALLENGE_LIST_TEXTS, PUZZLE_TEXTS, TOUR_TEXTS, useTexts } from '../../i18n';
import { titleOfPart } from '../../store/texts/part-title';
import { MenuButton, type MenuItem } from '../../ui';
import { linkItem } from '../shell/site-menu';

export interface ExerciseMenuProps {
  /** Exercise keys, as `KIND/ID`. */
  readonly exercises: readonly string[];
  /** The step to return to after an exercise, as `STORY/STEP`. */
  readonly from: string;
  /** Links to further reading, which come before the exercises. */
  readonly reading?: readonly MenuItem[];
}

/** A menu of the optional exercises for a part or chapter. */
export function ExerciseMenu({ exercises, from, reading = [] }: ExerciseMenuProps) {
  const { language } = useTexts();
  const texts = useTexts(TOUR_TEXTS);
  const challenges: Readonly<Record<string, string>> = useTexts(CHALLENGE_LIST_TEXTS).titles;
  const puzzles: Readonly<Record<string, string>> = useTexts(PUZZLE_TEXTS);
  const { answers } = useChallengeProgress();
  const ofKind = (kind: string, titleOf: (id: string) => string) =>
    exercises
      .filter((key) => key.startsWith(`${kind}/`))
      .map((key) => linkItem(key, titleOf(key.slice(kind.length + 1)), exerciseAddress(key, from, answers)));
  const items = (): MenuItem[] => {
    const written = ofKind('written', (id) => titleOfPart(findPart(id)!, language));
    return [
      ...reading,
      ...(reading.length > 0 ? [{ type: 'rule' } as const] : []),
      ...ofKind('challenge', (id) => texts.predict(challenges[id])),
      ...ofKind('puzzle', (id) => texts.puzzle(puzzleTitleOf(puzzles[id]))),
      ...(written.length > 1
        ? [{ type: 'group', id: 'written', label: texts.explainIt, items: written } as const]
        : written.map((item) => ({ ...item, label: texts.explainIt }))),
    ];
  };
  const label = reading.length > 0 ? texts.explore : texts.exercises;
  return (
    <MenuButton className="button button--plain" label={label} items={items}>
      {label}
    </MenuButton>
  );
}

/** Which symbols of the picture a chapter has introduced. The others are not drawn yet. */
import './hide-unintroduced-symbols.css';
import {
  type Chapter,
  type CuePosition,
  TEACHABLE_PICTURE_SYMBOLS,
  type TeachablePictureSymbol,
} from '../../lessons/chapters';

/** The symbols that no caption has introduced up to a cue. */
export function unintroducedSymbolsAt(
  { knows = TEACHABLE_PICTURE_SYMBOLS }: Chapter,
  stops: readonly CuePosition[],
  index: number,
): readonly TeachablePictureSymbol[] {
  const brought = stops.slice(0, index + 1).flatMap(({ cue: { introduces = [] } }) => introduces);
  return TEACHABLE_PICTURE_SYMBOLS.filter((mark) => !knows.includes(mark) && !brought.includes(mark));
}

/** Classes for the element that contains the picture. */
export const hiddenSymbolClasses = (unknown: readonly TeachablePictureSymbol[]): string =>
  unknown.map((mark) => ` without-${mark}`).join('');

/** What the stage itself leaves out. */
export const visibleStageParts = (unknown: readonly TeachablePictureSymbol[]) => ({
  timers: !unknown.includes('timer'),
  plain: unknown.includes('term'),
});

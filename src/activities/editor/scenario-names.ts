/** Gives the saved scenarios names that tell them apart. */
import { groupBy } from '../../engine/utils';
import { labelsAmong } from '../../store/backup-copies';
import { shortened, titleOf } from './listed-title';
import { type BackedUpText, identityOf, type SavedText, savedTexts } from './saved-texts';

/** What two scenarios can be mistaken for each other by. */
export const traitsOf = (one: BackedUpText) => [
  `title ${titleOf(one.text)}`,
  ...(one.key === undefined ? [] : [`id ${identityOf(one)}`]),
];

/** Whether the scenario's name needs the label that says it came from a backup. */
export const hasBackupLabel = (saved: SavedText): boolean =>
  saved.isFromBackup === true && labelsAmong(savedTexts(), traitsOf)(saved);

/**
 * Names all the saved scenarios. One from a backup is labeled, and those that still have the same title are numbered.
 * A long title is shortened, unless that would hide how it differs from another.
 */
export function withTitles(
  texts: readonly SavedText[],
  words: { fromBackup(title: string): string },
): readonly (SavedText & { readonly title: string })[] {
  const isLabeled = labelsAmong(texts, traitsOf);
  const whole = texts.map(({ text }) => titleOf(text));
  const alike = groupBy(new Set(whole), shortened);
  const shown = whole.map((title) => (alike.get(shortened(title))?.length === 1 ? shortened(title) : title));
  const titles = numbered(
    texts.map((one, i) => (isLabeled(one) ? words.fromBackup(shown[i]) : shown[i])),
    texts.map((one) => (isLabeled(one) ? undefined : one.number)),
  );
  return texts.map((saved, i) => ({ ...saved, title: titles[i] }));
}

/**
 * The scenarios with this one's title that need a number, each with that number as a fact. If a copy took the name of
 * a deleted scenario, it would look as if the deletion had failed.
 */
export function withFixedNumbers(texts: readonly SavedText[], deleted: SavedText): readonly SavedText[] {
  const isLabeled = labelsAmong(texts, traitsOf);
  // One from a backup comes last, since it needs its number only once its label is gone.
  const namesakes = texts
    .filter(({ text }) => titleOf(text) === titleOf(deleted.text))
    .sort((a, b) => Number(isLabeled(a)) - Number(isLabeled(b)));
  let last = 0;
  return namesakes.flatMap((one) => {
    last = numberAfter(last, one.number);
    return last > 1 ? { ...one, number: last } : [];
  });
}

const numberAfter = (last: number, fixed = 1) => Math.max(last + 1, fixed);

/**
 * Tells equal titles apart by adding “(2)”, “(3)”, and so on.
 *
 * @param fixed the lowest number that each title may have
 */
export function numbered(titles: readonly string[], fixed: readonly (number | undefined)[] = []): string[] {
  const last = new Map<string, number>();
  return titles.map((title, i) => {
    const number = numberAfter(last.get(title) ?? 0, fixed[i]);
    last.set(title, number);
    return number === 1 ? title : `${title} (${number})`;
  });
}

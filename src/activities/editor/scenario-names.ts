/** Gives the saved scenarios names that tell them apart. */
import { labelsAmong } from '../../store/backup-copies';
import { titleOf } from './listed-title';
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
 */
export function withTitles(
  texts: readonly SavedText[],
  words: { fromBackup(title: string): string },
): readonly (SavedText & { readonly title: string })[] {
  const isLabeled = labelsAmong(texts, traitsOf);
  const titles = numbered(
    texts.map((one) => (isLabeled(one) ? words.fromBackup(titleOf(one.text)) : titleOf(one.text))),
  );
  return texts.map((saved, i) => ({ ...saved, title: titles[i] }));
}

/** Tells equal titles apart by adding “(2)”, “(3)”, and so on. */
export const numbered = (titles: readonly string[]): string[] =>
  titles.map((title, i) => {
    const count = titles.slice(0, i + 1).filter((other) => other === title).length;
    return count === 1 ? title : `${title} (${count})`;
  });

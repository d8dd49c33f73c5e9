/** Writes scenarios for a backup, and merges a backup's scenarios with the saved ones. */
import { isRecord } from '../../engine/utils';
import { labelsAmong, resemblesAny } from '../../store/backup-copies';
import {
  type BackedUpText,
  freeKeys,
  identityOf,
  idOfKey,
  isFree,
  isId,
  keyOfId,
  latestText,
  readFacts,
  type SavedText,
  savedTexts,
  setLatest,
  storeTexts,
} from './saved-texts';
import { traitsOf } from './scenario-names';

/** What a backup holds about a scenario besides its text. */
export const backupFactsOf = ({ key, text: _, ...facts }: SavedText) => ({ id: idOfKey(key), ...facts });

/** Reads a text with the record that `backupFactsOf` wrote for it. The text survives a record that's damaged. */
export const backedUpText = (text: string, facts: unknown): BackedUpText =>
  isRecord(facts) && isId(facts.id) ? { ...readFacts(facts, facts.id), key: keyOfId(facts.id), text } : { text };

/** The key here of a scenario from a backup that has been added. It's another key if the backup's was taken. */
export const restoredKeyOf = (one: BackedUpText): string | undefined =>
  savedTexts().find((saved) => saved.text === one.text && identityOf(saved) === identityOf(one))?.key;

/** Each saved scenario accounts for at most one in the backup, so two with the same text both arrive. */
function missingFrom(own: readonly SavedText[], texts: readonly BackedUpText[]): readonly BackedUpText[] {
  const unmatched = [...own];
  // Those without an identity match any equal text, so they choose last.
  return texts
    .toSorted((a, b) => Number(a.key === undefined) - Number(b.key === undefined))
    .filter((one) => {
      const at = unmatched.findIndex(
        (saved) => saved.text === one.text && (one.key === undefined || identityOf(saved) === identityOf(one)),
      );
      if (at >= 0) unmatched.splice(at, 1);
      return at < 0 && one.text.trim() !== '';
    });
}

/**
 * Adds the versions in a backup that aren't here yet, each under its own key if that's free. It doesn't change which
 * scenario opens next. Returns whether all of them fit.
 *
 * @param claims the versions that the trash and the lectures have under their keys. No other version may take such a
 * key, or it would replace them in the lectures.
 */
export function addMissingTexts(texts: readonly BackedUpText[], claims: readonly BackedUpText[] = []): boolean {
  const own = savedTexts();
  const missing = missingFrom(own, texts);
  if (missing.length === 0) return storeTexts([]);
  const latest = latestText();
  if (latest !== null) setLatest(latest.key);
  const isClaimed = (one: BackedUpText) => claims.some(({ key, text }) => key === one.key && text !== one.text);
  const wanted = new Set(
    missing.flatMap((one) => (one.key !== undefined && isFree(one.key) && !isClaimed(one) ? one.key : [])),
  );
  const keys = freeKeys(new Set([...wanted, ...claims.flatMap(({ key }) => key ?? [])]));
  const [resemblesOwn, isLabeled] = [resemblesAny<BackedUpText>(own, traitsOf), labelsAmong(own, traitsOf)];
  const added = missing.map((one): SavedText => {
    const place =
      one.key !== undefined && wanted.delete(one.key)
        ? { key: one.key }
        : { key: keys.next().value, versionOf: identityOf(one) };
    return { ...one, ...place, ...(resemblesOwn(one) && { isFromBackup: true, isNewFigure: undefined }) };
  });
  // One that has outlasted the other version is this browser's own by now.
  const adopted = own.filter((one) => one.isFromBackup && !isLabeled(one));
  return storeTexts([...adopted.map((one) => ({ ...one, isFromBackup: undefined })), ...added]);
}

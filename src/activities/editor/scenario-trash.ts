/** The deleted scenarios, which can be restored for 30 days. They stay out of backups. */
import { isRecord } from '../../engine/utils';
import { isTime } from '../../store/backup-copies';
import { onStorageChange, storedJson } from '../../store/browser-storage';
import { saveInPart } from '../../store/failed-saves';
import { unsavedItems } from '../../store/unsaved-items';
import {
  freeKey,
  identityOf,
  isFree,
  removeText,
  type SavedText,
  savedTextAt,
  savedTexts,
  storeTexts,
} from './saved-texts';
import { backedUpText, backupFactsOf } from './scenario-backup';
import { withFixedNumbers } from './scenario-names';

const KEY = 'raftarium.deleted-examples';
export const DAYS_IN_TRASH = 30;
const DAY_MS = 24 * 60 * 60 * 1000;

export interface DeletedScenario {
  /** Identifies the deletion, since a backup can bring a scenario back and it can then be deleted again. */
  readonly id: string;
  /** When it was deleted, in milliseconds since 1970. */
  readonly deleted: number;
  readonly saved: SavedText;
}

function readItem(item: unknown): DeletedScenario[] {
  if (!isRecord(item) || typeof item.id !== 'string' || typeof item.text !== 'string' || !isTime(item.deleted))
    return [];
  const { key, ...saved } = backedUpText(item.text, item.facts);
  return key === undefined ? [] : [{ id: item.id, deleted: item.deleted, saved: { ...saved, key } }];
}

const writeItem = ({ saved, ...item }: DeletedScenario) => ({ ...item, text: saved.text, facts: backupFactsOf(saved) });

const stored = storedJson(
  KEY,
  (trash) => (isRecord(trash) && Array.isArray(trash.scenarios) ? trash.scenarios.flatMap(readItem) : []),
  1,
);
const unsaved = unsavedItems<DeletedScenario>();

/** Forgets what's in memory, as closing the page does. */
export const forgetUnsavedTrash = unsaved.forget;

/** The site's warning about a failed save recommends a backup, which wouldn't hold these, so it stays out of this. */
function change(edit: (all: readonly DeletedScenario[]) => readonly DeletedScenario[]): void {
  const save = (all: readonly DeletedScenario[]) =>
    stored.update(() => (all.length === 0 ? null : { scenarios: all.map(writeItem) }));
  saveInPart(() => unsaved.change(stored.load(), edit, save));
}

/** The number of days that a scenario can still be restored, counting a part of a day as one. */
export const daysLeftOf = ({ deleted }: DeletedScenario): number =>
  DAYS_IN_TRASH - Math.max(0, Math.floor((Date.now() - deleted) / DAY_MS));

const isCurrent = (item: DeletedScenario) => daysLeftOf(item) > 0;

/** Returns the scenarios that can be restored, with the one deleted last first. */
export const deletedScenarios = (): readonly DeletedScenario[] =>
  unsaved
    .appliedTo(stored.load())
    .filter(isCurrent)
    .sort((a, b) => b.deleted - a.deleted);

export function eraseExpiredScenarios(): void {
  if (!stored.load().every(isCurrent)) change((all) => all.filter(isCurrent));
}

/** Calls the listener whenever another tab changes the trash. Returns a function that stops it. */
export const followTrash = (listener: () => void) => onStorageChange(KEY, listener);

/** False if storage had no room for a deleted scenario, which then lasts only as long as the page. */
export const isStoredInTrash = ({ id }: DeletedScenario): boolean => !unsaved.has(id);

/** Deletes the latest version of a scenario. Returns null if another tab has already deleted it. */
export function trashScenario(key: string): DeletedScenario | null {
  const saved = savedTextAt(key);
  if (saved === null) return null;
  const numbered = withFixedNumbers(savedTexts(), saved);
  const id = crypto.getRandomValues(new Uint32Array(1))[0].toString(36);
  const item = { id, deleted: Date.now(), saved: numbered.find((one) => one.key === key) ?? saved };
  // Removing the scenario first makes room for it in the trash.
  removeText(saved);
  change((all) => [item, ...all]);
  storeTexts(numbered.filter((one) => one.key !== key));
  return item;
}

export const eraseScenario = ({ id }: DeletedScenario): void => change((all) => all.filter((one) => one.id !== id));

/**
 * Brings a scenario back under its own key, which is what lectures are tied to. If a backup has put it there since and
 * it has been edited, both versions stay. Returns the key, or null if the scenario is no longer in the trash.
 */
export function restoreScenario({ id }: DeletedScenario): string | null {
  const item = deletedScenarios().find((one) => one.id === id);
  if (item === undefined) return null;
  const { saved } = item;
  eraseScenario(item);
  if (savedTextAt(saved.key)?.text === saved.text) return saved.key;
  const restored = isFree(saved.key) ? saved : { ...saved, key: freeKey(), versionOf: identityOf(saved) };
  // A scenario that's only in memory would be gone for good after a reload.
  if (!storeTexts([restored])) change((all) => [item, ...all]);
  return restored.key;
}

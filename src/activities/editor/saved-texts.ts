/**
 * The scenarios written on this device. A scenario is its storage key, so two may have the same text, and tabs don't
 * overwrite each other's work.
 * Whatever storage has no room for stays in memory, so it survives navigation and goes into a backup.
 */
import { isRecord } from '../../engine/utils';
import { isTime } from '../../store/backup-copies';
import { loadText, onStorageChange, storedJson, storeText } from '../../store/browser-storage';
import { reportSave, saveInPart } from '../../store/failed-saves';
import { idOfKey, isScenarioKey, SCENARIO_KEY, scenarioKeys } from '../../store/stored-keys';
import { headingOf, titleOf } from './listed-title';

const FACTS_KEY = 'raftarium.example-facts';
const LATEST_KEY = 'raftarium.latest-example';

/** What's known about a scenario besides its text. It has its own key, because the text is stored as plain text. */
interface TextFacts {
  /** When it was last changed, in milliseconds since 1970. The scenario without an ID may have no date. */
  readonly changed?: number | undefined;
  /** Set until a figure that Make a figure saved is edited. */
  readonly isNewFigure?: true | undefined;
  /** Set if a backup added it next to another version of it, or to a scenario with the same title. */
  readonly isFromBackup?: true | undefined;
  /** The ID that it has in other browsers, if that one was taken when a backup added it. */
  readonly versionOf?: string | undefined;
  /** The number after its title, fixed when a scenario with the same title was deleted. */
  readonly number?: number | undefined;
  /** What the scenario's words were written for, as JSON that only the editor reads. It stays out of links and files. */
  readonly record?: unknown;
}

export interface SavedText extends TextFacts {
  readonly key: string;
  readonly text: string;
}

/** A scenario in a backup. It has no key if the backup is from before scenarios had identities. */
export type BackedUpText = Omit<SavedText, 'key'> & { readonly key?: string };

/** The ID that all versions of a scenario share, in every browser. */
export const identityOf = ({ key, versionOf }: BackedUpText) => versionOf ?? (key && idOfKey(key));

export { idOfKey };
export const keyOfId = (id: string): string => (id === '' ? SCENARIO_KEY : `${SCENARIO_KEY}.${id}`);

export const isId = (value: unknown): value is string => typeof value === 'string' && /^\d{0,15}$/.test(value);

/** Clears every fact, because `storedJson` keeps the fields that a change leaves out. */
const NO_FACTS: Record<keyof TextFacts, undefined> = {
  changed: undefined,
  isNewFigure: undefined,
  isFromBackup: undefined,
  versionOf: undefined,
  number: undefined,
  record: undefined,
};

export function readFacts(stored: unknown, id: string): TextFacts {
  const { changed, isNewFigure, isFromBackup, versionOf, number, record }: Record<string, unknown> = isRecord(stored)
    ? stored
    : {};
  return {
    changed: isTime(changed) ? changed : Number(id) || undefined,
    ...(isNewFigure === true && { isNewFigure }),
    ...(isFromBackup === true && { isFromBackup }),
    ...(isId(versionOf) && { versionOf }),
    ...(Number.isSafeInteger(number) && Number(number) > 1 && { number: Number(number) }),
    ...(record !== undefined && { record }),
  };
}

const factsOf = (key: string) =>
  storedJson(`${FACTS_KEY}${key.slice(SCENARIO_KEY.length)}`, (stored) => readFacts(stored, idOfKey(key)));

/** Reports the texts whenever another tab changes them. Returns a function that stops it. */
export const followSavedTexts = (listener: (texts: readonly SavedText[]) => void) =>
  onStorageChange(
    (key) => isScenarioKey(key) || key.startsWith(FACTS_KEY),
    () => listener(savedTexts()),
  );

/** By key, each with the stored text that it's meant to replace. */
const unsaved = new Map<string, { readonly saved: SavedText; readonly stored: string | null }>();
let unsavedLatest: string | null = null;

/** Forgets what's in memory, as closing the page does. */
export function forgetUnsavedTexts(): void {
  unsaved.clear();
  unsavedLatest = null;
}

/** If another tab has changed a text that this one couldn't save, both versions stay. */
function unsavedTexts(): typeof unsaved {
  for (const [key, { saved, stored }] of [...unsaved]) {
    if (loadText(key) === stored) continue;
    unsaved.delete(key);
    const free = freeKey();
    if (loadText(key) !== saved.text) unsaved.set(free, { saved: { ...saved, key: free }, stored: null });
  }
  return unsaved;
}

export function savedTextAt(key: string): SavedText | null {
  const text = isScenarioKey(key) ? loadText(key) : null;
  return unsavedTexts().get(key)?.saved ?? (text === null ? null : { ...factsOf(key).load(), key, text });
}

/** Stores these texts, and then any that didn't fit before. Returns whether all are saved now. */
export function storeTexts(texts: readonly SavedText[]): boolean {
  const keys = new Set([...texts.map(({ key }) => key), ...unsavedTexts().keys()]);
  for (const saved of texts) unsaved.set(saved.key, { saved, stored: loadText(saved.key) });
  saveInPart(() => {
    for (const { key, text, ...facts } of [...keys].flatMap((one) => unsaved.get(one)?.saved ?? [])) {
      if (!storeText(key, text)) continue;
      if (factsOf(key).update(() => ({ ...NO_FACTS, ...facts }))) unsaved.delete(key);
      else unsaved.set(key, { saved: { ...facts, key, text }, stored: text });
    }
  });
  return reportSave(SCENARIO_KEY, unsaved.size === 0);
}

export function setLatest(key: string): void {
  unsavedLatest = storeText(LATEST_KEY, key) ? null : key;
}

/** Returns the saved scenarios, in the order in which they were created. */
export function savedTexts(): readonly SavedText[] {
  return [...new Set([...scenarioKeys(), ...unsavedTexts().keys()])]
    .sort()
    .flatMap((key) => savedTextAt(key) ?? [])
    .filter(({ text }) => text.trim() !== '');
}

/** Returns the most recently edited scenario. */
export function latestText(): SavedText | null {
  const [all, latest] = [savedTexts(), unsavedLatest ?? loadText(LATEST_KEY)];
  return all.find(({ key }) => key === latest) ?? all.at(-1) ?? null;
}

/**
 * Overwrites `before` with the text. If there's no `before`, or another tab has changed it, the text is saved
 * separately. A new title ends the label from a backup and the fixed number. The record stays as it was unless a new one
 * is given.
 */
export function saveText(
  text: string,
  before: SavedText | null,
  facts?: Pick<TextFacts, 'isNewFigure' | 'record'>,
): SavedText {
  const stored = before && savedTextAt(before.key);
  const own = stored?.text === before?.text ? stored : null;
  const label = own?.isFromBackup && headingOf(own.text) === headingOf(text) && { isFromBackup: own.isFromBackup };
  const identity = own?.versionOf !== undefined && { versionOf: own.versionOf };
  const number = own?.number !== undefined && titleOf(own.text) === titleOf(text) && { number: own.number };
  const record = facts?.record ?? own?.record ?? before?.record ?? stored?.record;
  const saved = {
    ...label,
    ...identity,
    ...number,
    ...facts,
    ...(record !== undefined && { record }),
    key: own?.key ?? freeKey(),
    text,
    changed: Date.now(),
  };
  storeTexts([saved]);
  setLatest(saved.key);
  return saved;
}

/** Saves what Make a figure wrote, unless the same figure is already there and nobody has edited it. */
export function saveFigure(text: string, record?: unknown): SavedText {
  const same = savedTexts().find((one) => one.isNewFigure && one.text === text) ?? null;
  return saveText(text, same, { isNewFigure: true, record });
}

export const isFree = (key: string) => !unsaved.has(key) && loadText(key) === null;

export function* freeKeys(reserved?: ReadonlySet<string>): Generator<string, never> {
  for (let id = Date.now(); ; id++) {
    const key = `${SCENARIO_KEY}.${id}`;
    if (isFree(key) && !reserved?.has(key)) yield key;
  }
}

export const freeKey = () => freeKeys().next().value;

/** Deletes a saved text permanently. What the reader deletes goes through `trashScenario` instead. */
export function removeText({ key }: SavedText): void {
  unsaved.delete(key);
  storeText(key, null);
  factsOf(key).update(() => null);
  storeTexts([]);
}

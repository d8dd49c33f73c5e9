/**
 * The scenarios written on this device. A scenario is its storage key, so two may have the same text, and tabs don't
 * overwrite each other's work.
 * Whatever storage has no room for stays in memory, so it survives navigation and goes into a backup.
 */
import { isRecord } from '../../engine/utils';
import { browserStorage, loadText, onStorageChange, storedJson, storeText } from '../../store/browser-storage';
import { reportSave, saveInPart } from '../../store/failed-saves';

/** The prefix of the storage keys. A new text's key adds a dot and an ID, but a text under the bare key is read too. */
const FIRST_KEY = 'raftarium.example';
const LATEST_KEY = 'raftarium.latest-example';

/** What's known about a scenario besides its text. It has its own key, because the text is stored as plain text. */
interface TextFacts {
  /** When it was last changed, in milliseconds since 1970. The scenario without an ID may have no date. */
  readonly changed?: number | undefined;
  /** Set until a figure that Make a figure saved is edited. */
  readonly isNewFigure?: true;
  /** Set if a backup added it next to another version of the same scenario. */
  readonly isFromBackup?: true;
}

export interface SavedText extends TextFacts {
  readonly key: string;
  readonly text: string;
}

/** The part of a key that goes into URLs and backups. It's the creation time, or empty for the bare key. */
export const idOfKey = (key: string): string => key.slice(FIRST_KEY.length + 1);
export const keyOfId = (id: string): string => (id === '' ? FIRST_KEY : `${FIRST_KEY}.${id}`);

const factsOf = (key: string) =>
  storedJson(`raftarium.example-facts${key.slice(FIRST_KEY.length)}`, (stored): TextFacts => {
    const { changed, isNewFigure, isFromBackup }: Record<string, unknown> = isRecord(stored) ? stored : {};
    return {
      changed: typeof changed === 'number' ? changed : Number(idOfKey(key)) || undefined,
      ...(isNewFigure === true && { isNewFigure }),
      ...(isFromBackup === true && { isFromBackup }),
    };
  });

const isTextKey = (key: string) => key === FIRST_KEY || key.startsWith(`${FIRST_KEY}.`);

/** Reports the texts whenever another tab changes them. Returns a function that stops it. */
export const followSavedTexts = (listener: (texts: readonly SavedText[]) => void) =>
  onStorageChange(isTextKey, () => listener(savedTexts()));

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
  const text = isTextKey(key) ? loadText(key) : null;
  return unsavedTexts().get(key)?.saved ?? (text === null ? null : { ...factsOf(key).load(), key, text });
}

/** Stores these texts, and then any that didn't fit before. Returns whether all are saved now. */
function store(texts: readonly SavedText[]): boolean {
  const keys = new Set([...texts.map(({ key }) => key), ...unsavedTexts().keys()]);
  for (const saved of texts) unsaved.set(saved.key, { saved, stored: loadText(saved.key) });
  saveInPart(() => {
    for (const { key, text, ...facts } of [...keys].flatMap((one) => unsaved.get(one)?.saved ?? [])) {
      if (!storeText(key, text)) continue;
      unsaved.delete(key);
      factsOf(key).update(() => ({ isNewFigure: undefined, isFromBackup: undefined, ...facts }));
    }
  });
  return reportSave(FIRST_KEY, unsaved.size === 0);
}

function setLatest(key: string): void {
  unsavedLatest = storeText(LATEST_KEY, key) ? null : key;
}

/** Returns the saved scenarios, in the order in which they were created. */
export function savedTexts(): readonly SavedText[] {
  const storage = browserStorage('localStorage');
  const keys = Array.from({ length: storage?.length ?? 0 }, (_, i) => storage?.key(i) ?? '').filter(isTextKey);
  return [...new Set([...keys, ...unsavedTexts().keys()])]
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
 * separately.
 */
export function saveText(text: string, before: SavedText | null, facts?: Pick<TextFacts, 'isNewFigure'>): SavedText {
  const stored = before && savedTextAt(before.key);
  const own = stored?.text === before?.text ? stored : null;
  const label = own?.isFromBackup && { isFromBackup: own.isFromBackup };
  const saved = { ...label, ...facts, key: own?.key ?? freeKey(), text, changed: Date.now() };
  store([saved]);
  setLatest(saved.key);
  return saved;
}

/** Saves what Make a figure wrote, unless the same figure is already there and nobody has edited it. */
export function saveFigure(text: string): SavedText {
  const same = savedTexts().find((one) => one.isNewFigure && one.text === text) ?? null;
  return saveText(text, same, { isNewFigure: true });
}

/** Saves the texts that aren't here yet, without changing which one opens next. Returns whether all of them fit. */
export function addTexts(texts: readonly string[]): boolean {
  const known = new Set(savedTexts().map(({ text }) => text));
  const missing = [...new Set(texts)].filter((text) => !known.has(text));
  const latest = latestText();
  if (latest !== null && missing.length > 0) setLatest(latest.key);
  const keys = freeKeys();
  return store(missing.map((text) => ({ key: keys.next().value, text })));
}

function* freeKeys(): Generator<string, never> {
  for (let id = Date.now(); ; id++) {
    const key = `${FIRST_KEY}.${id}`;
    if (!unsaved.has(key) && loadText(key) === null) yield key;
  }
}

const freeKey = () => freeKeys().next().value;

/** Deletes a saved text. Returns what Undo should restore, which includes any changes made in another tab. */
export function removeText(saved: SavedText): SavedText {
  const { key } = saved;
  const latest = savedTextAt(key) ?? saved;
  unsaved.delete(key);
  storeText(key, null);
  factsOf(key).update(() => null);
  store([]);
  return latest;
}

export const restoreText = (saved: SavedText): void => void store([saved]);

/** The text's heading, or its first few lines if it has none. */
const titleOf = (text: string): string =>
  (
    /^\s*[#＃]+(.*\S)/m.exec(text)?.[1] ??
    /^\s*[>＞](.*\S)/m.exec(text)?.[1] ??
    text
      .trim()
      .split(/\s*\n\s*/, 3)
      .join(' / ')
  )
    .trim()
    .slice(0, 60);

/** Texts with the same title are numbered. */
export function withTitles(texts: readonly SavedText[]): readonly (SavedText & { readonly title: string })[] {
  const titles = numbered(texts.map(({ text }) => titleOf(text)));
  return texts.map((saved, i) => ({ ...saved, title: titles[i] }));
}

/** Tells equal titles apart by adding “(2)”, “(3)”, and so on. */
export const numbered = (titles: readonly string[]): string[] =>
  titles.map((title, i) => {
    const count = titles.slice(0, i + 1).filter((other) => other === title).length;
    return count === 1 ? title : `${title} (${count})`;
  });

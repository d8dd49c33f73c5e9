/**
 * Lessons and examples written on this device. Each has its own storage key, so tabs don't overwrite each other's work.
 * Whatever storage has no room for stays in memory, so it survives navigation and goes into a backup.
 */
import { browserStorage, loadText, onStorageChange, storeText } from '../../store/browser-storage';
import { reportSave, saveInPart } from '../../store/failed-saves';

/** The prefix of the storage keys. A new text's key adds a dot and an ID, but a text under the bare key is read too. */
const FIRST_KEY = 'raftarium.example';
const LATEST_KEY = 'raftarium.latest-example';

export interface SavedText {
  readonly key: string;
  readonly text: string;
}

const isTextKey = (key: string) => key === FIRST_KEY || key.startsWith(`${FIRST_KEY}.`);

/** Reports the texts whenever another tab changes them. Returns a function that stops it. */
export const followSavedTexts = (listener: (texts: readonly SavedText[]) => void) =>
  onStorageChange(isTextKey, () => listener(savedTexts()));

/** By key, each with the stored text that it's meant to replace. */
const unsaved = new Map<string, { readonly text: string; readonly stored: string | null }>();
let unsavedLatest: string | null = null;

/** Forgets what's in memory, as closing the page does. */
export function forgetUnsavedTexts(): void {
  unsaved.clear();
  unsavedLatest = null;
}

/** If another tab has changed a text that this one couldn't save, both versions stay. */
function unsavedTexts(): typeof unsaved {
  for (const [key, { text, stored }] of [...unsaved]) {
    if (loadText(key) === stored) continue;
    unsaved.delete(key);
    if (loadText(key) !== text) unsaved.set(freeKey(), { text, stored: null });
  }
  return unsaved;
}

const textAt = (key: string) => unsavedTexts().get(key)?.text ?? loadText(key);

/** Stores these texts, and then any that didn't fit before. Returns whether all are saved now. */
function store(texts: readonly SavedText[]): boolean {
  const keys = new Set([...texts.map(({ key }) => key), ...unsavedTexts().keys()]);
  for (const { key, text } of texts) unsaved.set(key, { text, stored: loadText(key) });
  saveInPart(() => {
    for (const key of keys) if (storeText(key, unsaved.get(key)?.text ?? '')) unsaved.delete(key);
  });
  return reportSave(FIRST_KEY, unsaved.size === 0);
}

function setLatest(key: string): void {
  unsavedLatest = storeText(LATEST_KEY, key) ? null : key;
}

/** Returns the saved lessons and examples, oldest first. */
export function savedTexts(): readonly SavedText[] {
  const storage = browserStorage('localStorage');
  const keys = Array.from({ length: storage?.length ?? 0 }, (_, i) => storage?.key(i) ?? '').filter(isTextKey);
  return [...new Set([...keys, ...unsavedTexts().keys()])]
    .sort()
    .map((key) => ({ key, text: unsaved.get(key)?.text ?? loadText(key) ?? '' }))
    .filter(({ text }) => text.trim() !== '');
}

/** Returns the most recently edited lesson or example. */
export function latestText(): SavedText | null {
  const [all, latest] = [savedTexts(), unsavedLatest ?? loadText(LATEST_KEY)];
  return all.find(({ key }) => key === latest) ?? all.at(-1) ?? null;
}

/**
 * Overwrites `before` with the text. If there's no `before`, or another tab has changed it, the text is saved
 * separately.
 */
export function saveText(text: string, before: SavedText | null): SavedText {
  const isUnchanged = before !== null && textAt(before.key) === before.text;
  const key = isUnchanged ? before.key : (savedTexts().find((one) => one.text === text)?.key ?? freeKey());
  store([{ key, text }]);
  setLatest(key);
  return { key, text };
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
export function removeText({ key, text }: SavedText): SavedText {
  const latest = { key, text: textAt(key) ?? text };
  unsaved.delete(key);
  storeText(key, null);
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

/**
 * Lessons and examples written on this device. Each has its own storage key, so tabs don't overwrite each other's work.
 */
import { browserStorage, loadText, onStorageChange, storeText } from '../../store/browser-storage';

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

/** Returns the saved lessons and examples, oldest first. */
export function savedTexts(): readonly SavedText[] {
  const storage = browserStorage('localStorage');
  return Array.from({ length: storage?.length ?? 0 }, (_, i) => storage?.key(i) ?? '')
    .filter(isTextKey)
    .sort()
    .map((key) => ({ key, text: loadText(key) ?? '' }))
    .filter(({ text }) => text.trim() !== '');
}

/** Returns the most recently edited lesson or example. */
export function latestText(): SavedText | null {
  const all = savedTexts();
  return all.find(({ key }) => key === loadText(LATEST_KEY)) ?? all.at(-1) ?? null;
}

/**
 * Overwrites `before` with the text. If there's no `before`, or another tab has changed it, the text is saved
 * separately. Returns null if storage is full or blocked.
 */
export function saveText(text: string, before: SavedText | null): SavedText | null {
  const isUnchanged = before !== null && loadText(before.key) === before.text;
  const key = isUnchanged ? before.key : (savedTexts().find((one) => one.text === text)?.key ?? freeKey());
  if (!storeText(key, text)) return null;
  storeText(LATEST_KEY, key);
  return { key, text };
}

/** Saves the texts that aren't here yet, without changing which one opens next. Returns whether all of them fit. */
export function addTexts(texts: readonly string[]): boolean {
  const missing = [...new Set(texts)].filter((text) => !savedTexts().some((one) => one.text === text));
  const latest = latestText();
  if (latest !== null && missing.length > 0) storeText(LATEST_KEY, latest.key);
  return missing.every((text) => storeText(freeKey(), text));
}

function freeKey(): string {
  let id = Date.now();
  while (loadText(`${FIRST_KEY}.${id}`) !== null) id++;
  return `${FIRST_KEY}.${id}`;
}

/** Deletes a saved text. Returns what Undo should restore, which includes any changes made in another tab. */
export function removeText({ key, text }: SavedText): SavedText {
  const latest = { key, text: loadText(key) ?? text };
  storeText(key, null);
  return latest;
}

export const restoreText = ({ key, text }: SavedText): void => void storeText(key, text);

/** The text's heading, or its first few lines if it has none. */
const titleOf = (text: string): string =>
  (
    /^\s*[#＃]+(.*\S)/m.exec(text)?.[1] ??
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

/**
 * Owns what every code editor saves: its draft, the drafts that other code replaced, and which code needs consent to
 * run. Whatever storage has no room for stays in memory, so it survives navigation and goes into a backup.
 */
import { hashText, isRecord } from '../../engine/utils';
import { storedJson } from '../../store/browser-storage';
import { reportSave } from '../../store/failed-saves';

/** Where the editor at `#write=ID` stores its draft. */
export interface CodeStorage {
  readonly id: string;
  readonly key: string;
  /** Returns null if the reader hasn't written anything. */
  readonly load: () => string | null;
  readonly save: (source: string) => void;
}

export interface ReplacedDraft {
  readonly source: string;
  /** When it was replaced, in milliseconds since 1970. */
  readonly at: number;
}

export const REPLACED_KEY = 'raftarium.replaced-code';
const replaced = storedJson(REPLACED_KEY, (saved) => (isRecord(saved) ? saved : {}));

/** Hashes of the saved drafts that began as a link's or a file's code, and that the reader hasn't run yet. */
const unapproved = storedJson('raftarium.unapproved-code', (saved): unknown[] => (Array.isArray(saved) ? saved : []));

/** By editor. A draft counts only until something else, such as another tab, changes what's `stored`. */
const unsavedDrafts = new Map<string, { readonly source: string; readonly stored: string | null }>();
const unsavedReplaced = new Map<string, readonly ReplacedDraft[]>();
/** The editors whose `unsavedReplaced` has the only copy of a draft, as opposed to code that's also in a file. */
const awaitingRoom = new Set<string>();
/** The code that needs consent although storage had no room for its mark. */
const unmarked = new Set<string>();

/** Forgets what's in memory, as closing the page does. */
export function forgetUnsavedCode(): void {
  for (const unsaved of [unsavedDrafts, unsavedReplaced, awaitingRoom, unmarked]) unsaved.clear();
}

export const isUnapproved = (source: string): boolean =>
  unmarked.has(source) || unapproved.load().includes(hashText(source));

/** Returns whether the mark, or its removal, was saved. */
export function setUnapproved(source: string, isOn: boolean): boolean {
  const hash = hashText(source);
  const isSaved =
    unapproved.load().includes(hash) === isOn ||
    unapproved.update((all) => (isOn ? [...all, hash] : all.filter((one) => one !== hash)));
  if (isOn && !isSaved) unmarked.add(source);
  else unmarked.delete(source);
  return isSaved;
}

const tryToMark = (source: string) => !unmarked.has(source) || setUnapproved(source, true);

const isReplacedDraft = (value: unknown): value is ReplacedDraft =>
  isRecord(value) && typeof value.source === 'string' && typeof value.at === 'number';

export const replacedDraftsOf = (saved: unknown) => [saved].flat().filter(isReplacedDraft);

export const loadReplaced = (id: string): readonly ReplacedDraft[] =>
  unsavedReplaced.get(id) ?? replacedDraftsOf(replaced.load()[id]);

function storeReplaced(id: string, drafts: readonly ReplacedDraft[]): boolean {
  const isSaved = drafts.every(({ source }) => tryToMark(source)) && replaced.update(() => ({ [id]: drafts }));
  if (isSaved) for (const unsaved of [unsavedReplaced, awaitingRoom]) unsaved.delete(id);
  else unsavedReplaced.set(id, drafts);
  return isSaved;
}

export function saveReplaced(id: string, drafts: readonly ReplacedDraft[]): void {
  if (!storeReplaced(id, drafts)) awaitingRoom.add(id);
}

export function loadDraft({ id, load }: CodeStorage): string | null {
  const [unsaved, stored] = [unsavedDrafts.get(id), load()];
  return unsaved?.stored === stored ? unsaved.source : stored;
}

export function saveDraft({ id, key, load, save }: CodeStorage, source: string): void {
  // New code must not overwrite the only copy of a draft, or come back after a reload as if it had been approved.
  if (unsavedReplaced.has(id)) storeReplaced(id, loadReplaced(id));
  if (!awaitingRoom.has(id) && tryToMark(source)) save(source);
  else reportSave(key, false);
  const stored = load();
  if (stored === source) unsavedDrafts.delete(id);
  else unsavedDrafts.set(id, { source, stored });
}

/** Sets aside those of a file's drafts that the editor doesn't have yet. Returns whether they were saved. */
export function addReplaced(storage: CodeStorage, drafts: unknown): boolean {
  const known = loadReplaced(storage.id);
  const sources = [loadDraft(storage), ...known.map(({ source }) => source)];
  const added = replacedDraftsOf(drafts).filter(({ source }) => !sources.includes(source));
  for (const { source } of added) setUnapproved(source, true);
  return added.length === 0 ? !unsavedReplaced.has(storage.id) : storeReplaced(storage.id, [...added, ...known]);
}

/**
 * Merges a file's code with the reader's. Whichever doesn't go in the editor is set aside. Like a link's code, a file's
 * code doesn't run until the reader says so.
 *
 * @param isBetter whether the file's code takes the place of an existing draft
 * @returns whether everything was saved.
 */
export function mergeCode(storage: CodeStorage, source: string, isBetter = false): boolean {
  const own = loadDraft(storage);
  if (own === source) return storage.load() === source;
  if (own !== null && !isBetter) return addReplaced(storage, { source, at: Date.now() });
  setUnapproved(source, true);
  const others = loadReplaced(storage.id).filter((one) => one.source !== own && one.source !== source);
  if (own !== null) saveReplaced(storage.id, [{ source: own, at: Date.now() }, ...others]);
  saveDraft(storage, source);
  return storage.load() === source;
}

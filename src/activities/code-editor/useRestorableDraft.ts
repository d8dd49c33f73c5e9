import { useEffect, useRef, useState } from 'react';
import { hashText, isRecord } from '../../engine/utils';
import { currentHash, replaceUrl } from '../../store/address/url-writer';
import { storedJson } from '../../store/browser-storage';
import { reportSave } from '../../store/failed-saves';
import { type DraftStorage, useSavedDraft } from '../../store/useSavedDraft';
import { useInCurrentLanguage } from './useInCurrentLanguage';

const KEY = 'raftarium.replaced-code';
const stored = storedJson(KEY, (saved) => (isRecord(saved) ? saved : {}));

/** Hashes of the saved drafts that began as a link's code, and that the reader hasn't run yet. */
const unapproved = storedJson('raftarium.unapproved-code', (saved): unknown[] => (Array.isArray(saved) ? saved : []));

export const isUnapproved = (source: string): boolean => unapproved.load().includes(hashText(source));

/** Returns whether the mark, or its removal, was saved. */
export function setUnapproved(source: string, isOn: boolean): boolean {
  const hash = hashText(source);
  return (
    isUnapproved(source) === isOn ||
    unapproved.update((all) => (isOn ? [...all, hash] : all.filter((one) => one !== hash)))
  );
}

interface ReplacedDraft {
  readonly source: string;
  /** When it was replaced, in milliseconds since 1970. */
  readonly at: number;
}

const isReplacedDraft = (value: unknown): value is ReplacedDraft =>
  isRecord(value) && typeof value.source === 'string' && typeof value.at === 'number';

const loadReplaced = (id: string) => [stored.load()[id]].flat().filter(isReplacedDraft);

/** Lists code among an editor's replaced drafts, from which the reader can restore it. Returns whether it was saved. */
export function setDraftAside(id: string, source: string): boolean {
  const known = loadReplaced(id);
  return (
    known.some((one) => one.source === source) ||
    stored.update(() => ({ [id]: [{ source, at: Date.now() }, ...known] }))
  );
}

export type RestorableDraft = ReturnType<typeof useRestorableDraft>;

/**
 * The code in the editor at `#write=ID`. When other code takes a draft's place, the draft is set aside.
 *
 * @param builtIn the starter code and examples, which don't need to be set aside
 * @param linked code from a link. It isn't saved until the reader edits it, and editing it isn't consent to run it.
 */
export function useRestorableDraft(
  id: string,
  storage: DraftStorage<string>,
  builtIn: readonly string[],
  linked: string | null,
) {
  /** The replaced drafts, if they couldn't be saved. */
  const unsavedReplaced = useRef<readonly ReplacedDraft[] | null>(null);
  /** The code that needs consent although storage had no room for its mark. */
  const [unmarked] = useState(() => new Set<string>());
  const tryToMark = (code: string) => !unmarked.has(code) || setUnapproved(code, true);
  const storeReplaced = (drafts: readonly ReplacedDraft[]) => {
    const isSaved = drafts.every(({ source }) => tryToMark(source)) && stored.update(() => ({ [id]: drafts }));
    unsavedReplaced.current = isSaved ? null : drafts;
    return isSaved;
  };
  const [replaced, saveReplaced] = useSavedDraft({ key: KEY, load: () => loadReplaced(id), save: storeReplaced });
  const [saved, save] = useSavedDraft({
    ...storage,
    // New code must not overwrite the only copy of a draft, or come back after a reload as if it had been approved.
    save: (next) => {
      const isAside = unsavedReplaced.current === null || storeReplaced(unsavedReplaced.current);
      if (isAside && tryToMark(next)) storage.save(next);
      else reportSave(storage.key, false);
    },
  });
  const draft = useInCurrentLanguage(saved, builtIn);
  const [isEdited, setEdited] = useState(false);
  // Opening the same link again doesn't change the route's `code`.
  useEffect(() => {
    const onHashChange = () => setEdited(!currentHash().includes('&code='));
    window.addEventListener('hashchange', onHashChange);
    return () => window.removeEventListener('hashchange', onHashChange);
  }, []);
  const isFromLink = linked !== null && !isEdited;
  const isOwn = draft.trim() !== '' && !builtIn.includes(draft);
  const write = (next: string) => {
    save(next);
    setEdited(true);
    // Otherwise, a reload would bring back the link's code.
    replaceUrl(`#write=${id}`);
  };
  const replace = (next: string) => {
    const others = replaced.filter(({ source }) => source !== next && source !== draft);
    saveReplaced(isOwn && draft !== next ? [{ source: draft, at: Date.now() }, ...others] : others);
    write(next);
  };
  const hidesDraft = isFromLink && isOwn && draft !== linked;
  const source = isFromLink ? linked : draft;
  const [approved, setApproved] = useState<string | null>(null);
  const needsConsent = source !== approved && (source !== draft || isUnapproved(source) || unmarked.has(source));
  const edit = (next: string) => {
    if (!needsConsent) unmarked.delete(next);
    else if (!builtIn.includes(next) && !setUnapproved(next, true)) unmarked.add(next);
    if (hidesDraft) return replace(next);
    write(next);
    const isKept = [storage.load(), ...replaced.map((one) => one.source)].includes(draft);
    if (!isKept) setUnapproved(draft, false);
  };
  return {
    source,
    /** Whether the code came from a link and the reader hasn't run it yet. */
    needsConsent,
    approve: () => {
      setUnapproved(source, false);
      if (unmarked.delete(source)) save(source);
      setApproved(source);
    },
    /** The saved draft, while a link's code is shown in its place. */
    hidden: hidesDraft ? draft : null,
    replaced,
    edit,
    replace,
  };
}

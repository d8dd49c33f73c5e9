import { useState } from 'react';
import { currentHash, replaceUrl } from '../../store/address/url-writer';
import { useSavedDraft } from '../../store/useSavedDraft';
import { useEventListener } from '../../ui/useEventListener';
import type { UserFunctionId } from '../../user-code/rules';
import { storageOf } from './code-drafts';
import {
  type CodeStorage,
  isUnapproved,
  loadDraft,
  loadReplaced,
  REPLACED_KEY,
  saveDraft,
  saveReplaced,
  setUnapproved,
} from './saved-code';
import { useInCurrentLanguage } from './useInCurrentLanguage';

export type RestorableDraft = ReturnType<typeof useRestorableDraft>;

/**
 * The code in the editor at `#write=ID`. When other code takes a draft's place, the draft is set aside.
 *
 * @param builtIn the starter code and examples, which don't need to be set aside
 * @param linked code from a link. It isn't saved until the reader edits it, and editing it isn't consent to run it.
 */
export function useRestorableDraft(
  storage: CodeStorage,
  start: string,
  builtIn: readonly string[],
  linked: string | null,
) {
  const { id, key } = storage;
  const [replaced, setReplaced] = useSavedDraft({
    key: REPLACED_KEY,
    load: () => loadReplaced(id),
    save: (drafts) => saveReplaced(id, drafts),
  });
  const [saved, save] = useSavedDraft({
    key,
    load: () => loadDraft(storage) ?? start,
    save: (source) => saveDraft(storage, source),
  });
  const draft = useInCurrentLanguage(saved, builtIn);
  const [isEdited, setEdited] = useState(false);
  // Opening the same link again doesn't change the route's `code`.
  useEventListener('window', 'hashchange', () => setEdited(!currentHash().includes('&code=')));
  const isFromLink = linked !== null && !isEdited;
  const isOwn = draft.trim() !== '' && !builtIn.includes(draft);
  const write = (next: string) => {
    save(next);
    setEdited(true);
    // Otherwise, a reload would bring back the link's code.
    replaceUrl(currentHash().replace(/&code=[^&]*/, ''));
  };
  const replace = (next: string) => {
    const others = replaced.filter(({ source }) => source !== next && source !== draft);
    setReplaced(isOwn && draft !== next ? [{ source: draft, at: Date.now() }, ...others] : others);
    write(next);
  };
  const hidesDraft = isFromLink && isOwn && draft !== linked;
  const source = isFromLink ? linked : draft;
  const [approved, setApproved] = useState<string | null>(null);
  const needsConsent = source !== approved && (source !== draft || isUnapproved(source));
  const edit = (next: string) => {
    if (needsConsent && !builtIn.includes(next)) setUnapproved(next, true);
    if (hidesDraft) return replace(next);
    write(next);
    const isKept = [storage.load(), ...replaced.map((one) => one.source)].includes(draft);
    if (!isKept) setUnapproved(draft, false);
  };
  return {
    source,
    /** Whether the code came from a link or a file, and the reader hasn't run it yet. */
    needsConsent,
    approve: () => {
      setUnapproved(source, false);
      // A draft isn't stored without its mark, so it may have been waiting for this.
      if (needsConsent && source === saved) save(source);
      setApproved(source);
    },
    /** The saved draft, while a link's code is shown in its place. */
    hidden: hidesDraft ? draft : null,
    replaced,
    edit,
    replace,
  };
}

export const useCodeDraft = (id: UserFunctionId, start: string, linked: string | null) =>
  useRestorableDraft(storageOf(id), start, [start], linked);

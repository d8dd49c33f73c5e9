/** Drafts of user code, saved on this device. */

import { isRecord } from '../../engine/utils';
import { storedJson } from '../../store/browser-storage';
import { USER_FUNCTION_IDS, type UserFunctionId } from '../../user-code/rules';
import { setDraftAside, setUnapproved, useRestorableDraft } from './useRestorableDraft';

const KEY = 'raftarium.written';

export interface CodeDraft {
  readonly source: string;
  /** Whether the code made the same decisions as Raft in every test cluster. */
  readonly isRight: boolean;
}

export type CodeDrafts = Partial<Record<UserFunctionId, CodeDraft>>;

/** The valid parts of saved drafts. */
export function codeDraftsOf(saved: unknown): CodeDrafts {
  const drafts = (isRecord(saved) ? saved : {}) as Record<string, Partial<CodeDraft> | undefined>;
  return Object.fromEntries(
    USER_FUNCTION_IDS.flatMap((id) => {
      const source = drafts[id]?.source;
      return typeof source === 'string' ? [[id, { source, isRight: drafts[id]?.isRight === true }]] : [];
    }),
  );
}

const stored = storedJson(KEY, codeDraftsOf);

export const loadCodeDrafts = (): CodeDrafts => stored.load();

export const useCodeDraft = (id: UserFunctionId, start: string, linked: string | null) =>
  useRestorableDraft(
    id,
    {
      key: KEY,
      load: () => loadCodeDrafts()[id]?.source ?? start,
      save: (source) =>
        stored.update((all) => (all[id]?.source === source ? undefined : { [id]: { source, isRight: false } })),
    },
    [start],
    linked,
  );

/** Testing takes a while, so a verdict is dropped if the saved draft is no longer the code that was tested. */
export function saveVerdict(id: UserFunctionId, tested: CodeDraft): void {
  stored.update((drafts) => ((drafts[id] ?? tested).source === tested.source ? { [id]: tested } : undefined));
}

/**
 * Merges the drafts from a file. A solution takes the place of an unsolved draft, and whichever code doesn't go in the
 * editor is set aside. Like a link's code, a file's code doesn't run until the reader says so.
 *
 * @returns whether everything was saved. It stops at the first failure, before any draft is overwritten.
 */
export function mergeCodeDrafts(drafts: CodeDrafts): boolean {
  return USER_FUNCTION_IDS.every((id) => {
    const [own, other] = [loadCodeDrafts()[id], drafts[id]];
    if (other === undefined) return true;
    const isTaken = own === undefined || (other.isRight && !own.isRight);
    if (own?.source !== other.source) {
      if (!setUnapproved(other.source, true)) return false;
      if (own !== undefined && !setDraftAside(id, (isTaken ? own : other).source)) return false;
    }
    return !isTaken || stored.update(() => ({ [id]: other }));
  });
}

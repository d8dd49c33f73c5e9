/** Drafts of user code, saved on this device. */

import { useRestorableDraft } from '../../activities/code-editor/useRestorableDraft';
import { isRecord } from '../../engine/utils';
import { storedJson } from '../../store/browser-storage';
import { USER_FUNCTION_IDS, type UserFunctionId } from '../../user-code/rules';

const KEY = 'raftarium.written';

export interface CodeDraft {
  readonly source: string;
  /** Whether the code made the same decisions as Raft in every test cluster. */
  readonly isRight: boolean;
}

export type CodeDrafts = Partial<Record<UserFunctionId, CodeDraft>>;

const stored = storedJson(KEY, (saved): CodeDrafts => {
  const drafts = (isRecord(saved) ? saved : {}) as Record<string, Partial<CodeDraft> | undefined>;
  return Object.fromEntries(
    USER_FUNCTION_IDS.flatMap((id) => {
      const source = drafts[id]?.source;
      return typeof source === 'string' ? [[id, { source, isRight: drafts[id]?.isRight === true }]] : [];
    }),
  );
});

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

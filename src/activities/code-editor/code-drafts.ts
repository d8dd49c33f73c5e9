/** Drafts of user code, saved on this device. */

import { isRecord } from '../../engine/utils';
import { storedJson } from '../../store/browser-storage';
import { USER_FUNCTION_IDS, type UserFunctionId } from '../../user-code/rules/user-functions';
import { type CodeStorage, loadDraft, mergeCode } from './saved-code';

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

/** The latest verdicts, which a draft needs if it couldn't be saved. */
const verdicts = new Map<UserFunctionId, CodeDraft>();

export const storageOf = (id: UserFunctionId): CodeStorage => ({
  id,
  key: KEY,
  load: () => stored.load()[id]?.source ?? null,
  save: (source) =>
    stored.update((all) => (all[id]?.source === source ? undefined : { [id]: { source, isRight: false } })),
});

export function loadCodeDrafts(): CodeDrafts {
  const saved = stored.load();
  return Object.fromEntries(
    USER_FUNCTION_IDS.flatMap((id) => {
      const source = loadDraft(storageOf(id));
      const known = [saved[id], verdicts.get(id)].find((draft) => draft?.source === source);
      return source === null ? [] : [[id, known ?? { source, isRight: false }]];
    }),
  );
}

/** Testing takes a while, so a verdict is dropped if the saved draft is no longer the code that was tested. */
export function saveVerdict(id: UserFunctionId, tested: CodeDraft): void {
  verdicts.set(id, tested);
  stored.update((drafts) => ((drafts[id] ?? tested).source === tested.source ? { [id]: tested } : undefined));
}

/** Merges the drafts from a file, where a solution takes the place of an unsolved draft. Returns whether all were saved. */
export function mergeCodeDrafts(drafts: CodeDrafts): boolean {
  const own = loadCodeDrafts();
  return USER_FUNCTION_IDS.every((id) => {
    const other = drafts[id];
    if (other === undefined) return true;
    const isBetter = other.isRight && !own[id]?.isRight;
    return mergeCode(storageOf(id), other.source, isBetter) && (!isBetter || stored.update(() => ({ [id]: other })));
  });
}

/** Drafts of user code, saved on this device. */

import { isRecord } from '../../engine/utils';
import { storedJson } from '../../store/browser-storage';
import { USER_FUNCTION_IDS, type UserFunctionId } from '../../user-code/rules/user-functions';
import { type CodeStorage, loadDraft, mergeCode, saveDraft } from './saved-code';

const KEY = 'raftarium.written';

export interface CodeDraft {
  readonly source: string;
  /** Whether the code made the same decisions as Raft in every test cluster. */
  readonly isRight: boolean;
  /** Set if this code isn't known to be right, but an earlier draft was. */
  readonly wasRight?: true;
}

/** Whether the exercise is done, which it stays whatever the editor holds later. */
export const isSolved = (draft: Partial<CodeDraft> | undefined): boolean =>
  draft?.isRight === true || draft?.wasRight === true;

const draftOf = (source: string, isRight: boolean, ...earlier: (Partial<CodeDraft> | undefined)[]): CodeDraft => ({
  source,
  isRight,
  ...(!isRight && earlier.some(isSolved) && { wasRight: true }),
});

export type CodeDrafts = Partial<Record<UserFunctionId, CodeDraft>>;

/** The valid parts of saved drafts. */
export function codeDraftsOf(saved: unknown): CodeDrafts {
  const drafts = (isRecord(saved) ? saved : {}) as Record<string, Partial<CodeDraft> | undefined>;
  return Object.fromEntries(
    USER_FUNCTION_IDS.flatMap((id) => {
      const source = drafts[id]?.source;
      return typeof source === 'string' ? [[id, draftOf(source, drafts[id]?.isRight === true, drafts[id])]] : [];
    }),
  );
}

const stored = storedJson(KEY, codeDraftsOf);

/** The latest verdicts, which a draft needs if it couldn't be saved. */
const verdicts = new Map<UserFunctionId, CodeDraft>();

/** Forgets what's in memory, as closing the page does. */
export const forgetVerdicts = (): void => verdicts.clear();

function withVerdict(id: UserFunctionId, source: string, saved: CodeDrafts): CodeDraft {
  const known = [verdicts.get(id), saved[id]];
  return draftOf(source, known.find((draft) => draft?.source === source)?.isRight ?? false, ...known);
}

export const storageOf = (id: UserFunctionId): CodeStorage => ({
  id,
  key: KEY,
  load: () => stored.load()[id]?.source ?? null,
  save: (source) =>
    stored.update((all) => (all[id]?.source === source ? undefined : { [id]: withVerdict(id, source, all) })),
});

export function loadCodeDrafts(): CodeDrafts {
  const saved = stored.load();
  return Object.fromEntries(
    USER_FUNCTION_IDS.flatMap((id) => {
      const source = loadDraft(storageOf(id));
      return source === null ? [] : [[id, withVerdict(id, source, saved)]];
    }),
  );
}

/**
 * Testing takes a while, so a verdict is dropped if the draft is no longer the code that was tested. Returns whether it
 * was saved.
 */
export function saveVerdict(id: UserFunctionId, tested: CodeDraft): boolean {
  const before = loadCodeDrafts()[id];
  if (before !== undefined && before.source !== tested.source) return false;
  const draft = draftOf(tested.source, tested.isRight, tested, before);
  verdicts.set(id, draft);
  saveDraft(storageOf(id), draft.source);
  const isSaved = stored.update((all) => (all[id]?.source === draft.source ? { [id]: draft } : undefined));
  if (isSaved) verdicts.delete(id);
  return isSaved;
}

/** Merges the drafts from a file, where a solution takes the place of an unsolved draft. Returns whether all were saved. */
export function mergeCodeDrafts(drafts: CodeDrafts): boolean {
  const all = loadCodeDrafts();
  return USER_FUNCTION_IDS.flatMap((id) => {
    const [own, other] = [all[id], drafts[id]];
    if (other === undefined) return [];
    const isBetter = other.isRight && !own?.isRight;
    const kept = isBetter ? other : (own ?? other);
    return [
      mergeCode(storageOf(id), other.source, isBetter),
      !isSolved(other) || saveVerdict(id, { ...kept, wasRight: true }),
    ];
  }).every(Boolean);
}

/** Saves the draft of the user's own protocol on the device, and tracks which code they've allowed to run. */
import { createStore } from 'zustand/vanilla';
import { compressUserCode, decompressUserCode } from '../../engine/share/compress-text';
import { loadText, storeText } from '../../store/browser-storage';
import type { UserCodeError } from '../../user-code/rules';
import { type CodeStorage, isUnapproved } from '../code-editor/saved-code';
import { useRestorableDraft } from '../code-editor/useRestorableDraft';

const KEY = 'raftarium.protocol';

export const PROTOCOL_STORAGE: CodeStorage = {
  id: 'own',
  key: KEY,
  load: () => loadText(KEY),
  save: (source) => storeText(KEY, source),
};

export const useProtocolDraft = (start: string, linked: string | null, examples: readonly string[] = [start]) =>
  useRestorableDraft(PROTOCOL_STORAGE, start, examples, linked);

/** An error in the user's code, or `lost` if its worker stopped for some other reason. */
export type UserProtocolFault = UserCodeError | 'lost';

interface ConsentState {
  /** The compressed sources that the reader has allowed to run since the page loaded. */
  readonly allowed: readonly string[];
  /** Why the current run can't continue, or null if it can. */
  readonly fault: UserProtocolFault | null;
}

export const userProtocolStore = createStore<ConsentState>(() => ({ allowed: [], fault: null }));

/** Allows a source to run, and returns it compressed. */
export function allowUserCode(source: string): string {
  const code = compressUserCode(source);
  userProtocolStore.setState(({ allowed }) => ({ allowed: [...allowed, code], fault: null }));
  return code;
}

export function isUserCodeAllowed(code: string, { allowed }: Pick<ConsentState, 'allowed'>): boolean {
  if (allowed.includes(code)) return true;
  const source = decompressUserCode(code);
  return source === loadText(KEY) && !isUnapproved(source ?? '');
}

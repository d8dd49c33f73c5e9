/** The editor's one undo history, for typing and for edits made in the picture. */

import type { SavedText } from './saved-texts';
import type { WordsRecord } from './words-record';

/** Keystrokes that are less than this far apart are undone together. */
const TYPING_BURST_MS = 500;
const MAX_VERSIONS = 500;

/** A text that Undo or Redo returns to. */
export interface Version {
  readonly text: string;
  readonly record: WordsRecord;
  /** The line that was selected in it, or 0 if that isn't known. */
  readonly line: number;
  /** Set if it belongs to another scenario, because an edit replaced everything. Null if that one wasn't saved. */
  readonly scenario?: SavedText | null;
}

export interface TextHistory {
  /** Both lists end with the version that's nearest to the current text. */
  readonly undo: readonly Version[];
  readonly redo: readonly Version[];
  /** When the current text was typed, or null if it came from anything else. */
  readonly typedAt: number | null;
  /** Set if the current text came from another tab. */
  readonly isFollowing?: true;
}

export const EMPTY_HISTORY: TextHistory = { undo: [], redo: [], typedAt: null };

export function afterEdit(history: TextHistory, before: Version, typedAt: number | null): TextHistory {
  const isSameBurst = typedAt !== null && history.typedAt !== null && typedAt - history.typedAt < TYPING_BURST_MS;
  const undo =
    isSameBurst && before.scenario === undefined ? history.undo : [...history.undo, before].slice(-MAX_VERSIONS);
  return { undo, redo: [], typedAt };
}

/** Another tab saves each keystroke, so all that it does between two edits here is undone together. */
export const afterOutsideEdit = (history: TextHistory, before: Version): TextHistory =>
  history.isFollowing ? history : { ...afterEdit(history, before, null), isFollowing: true };

/** The history once the nearest version in this direction has taken the place of `left`. */
export const afterTravel = (history: TextHistory, direction: 'undo' | 'redo', left: Version): TextHistory => ({
  undo: direction === 'undo' ? history.undo.slice(0, -1) : [...history.undo, left],
  redo: direction === 'redo' ? history.redo.slice(0, -1) : [...history.redo, left],
  typedAt: null,
});

/** The history after the current scenario has taken the place of the one that it was pasted over. */
export function withLastSplitUndone({ undo, typedAt }: TextHistory): TextHistory {
  const split = undo.findLastIndex(({ scenario }) => scenario);
  return { undo: undo.map(({ scenario, ...one }, i) => (i < split ? { ...one, scenario } : one)), redo: [], typedAt };
}

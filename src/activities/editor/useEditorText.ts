/** Holds the editor's text, which is loaded from the URL or from this device and is then saved to both. */

import { useEffect, useState } from 'react';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import type { Lesson } from '../../engine/scenario-text';
import { upgradedTextOf } from '../../engine/scenario-text/tables/print-table';
import { forAudience } from '../../engine/share/for-audience';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { withoutNoteLines } from '../../engine/share/note-lines';
import { historyState, replaceUrl, updateHistoryState } from '../../store/address/url-writer';
import { type EditorLink, editorAddress } from '../../store/route';
import { useInCurrentLanguage } from '../code-editor/useInCurrentLanguage';
import { latestText, type SavedText, savedTexts, saveText } from './saved-texts';
import { afterEdit, afterTravel, EMPTY_HISTORY, type TextHistory } from './text-history';

/** The delay before updating the URL, because browsers won't allow an update on every keystroke. */
const ADDRESS_DELAY_MS = 150;

export interface EditorText {
  readonly text: string;
  /** Counts the texts that have been opened, so that the editor's undo history never crosses from one to another. */
  readonly opened: number;
  /** The step that the scenario was opened at. */
  readonly stepId?: string;
  /** The copy saved on this device, or null if there is none yet. A new text is first saved when it changes. */
  readonly saved: SavedText | null;
  /** Whether the URL holds a run that's damaged or has no source text. */
  readonly isUnreadable: boolean;
  /** Opens another scenario, without overwriting the saved copy of the current one. */
  open(text: string): void;
  /**
   * An edit that replaces everything starts a new scenario, so the saved one stays.
   *
   * @param line the line that was selected before the edit, which Undo returns to
   */
  type(text: string, replacesAll: boolean, line?: number): void;
  /** Replaces the text after a click. Unlike a keystroke, each click is undone separately. */
  replace(text: string, line: number): void;
  /** Whether the latest change was typed. */
  readonly isTyped: boolean;
  /** Takes the selected line, and returns the line to select. Null if there's nothing to undo. */
  readonly undo: ((line: number) => number) | null;
  readonly redo: ((line: number) => number) | null;
}

function textIn({ text, run }: EditorLink): string | null {
  const decoded = run === null ? null : decodeAnyRun(run);
  return (decoded?.ok ? upgradedTextOf(decoded.value) : text) ?? null;
}

/** The saved text that the history entry points to. After a quick reload, it may be newer than the URL. */
const textOfHistoryEntry = () => savedTexts().find(({ key }) => key === historyState().text)?.text;

const nameInHistoryEntry = (saved: SavedText | null) => updateHistoryState({ text: saved?.key });

export function useEditorText(link: EditorLink, first: string): EditorText {
  const stateOf = (text: string, opened: number, isUnreadable = false) => {
    const saved = savedTexts().find((one) => one.text === text) ?? null;
    return { link, opened, saved, isUnreadable, shown: text, history: EMPTY_HISTORY };
  };
  const linked = (opened: number) => {
    const given = textOfHistoryEntry() ?? textIn(link);
    return {
      ...stateOf(given ?? latestText()?.text ?? first, opened, given === null && link.run !== null),
      stepId: link.stepId,
    };
  };
  const [state, setState] = useState(() => linked(0));
  if (state.link !== link) setState(linked(state.opened + 1));
  const { shown, history } = state;
  const translated = useInCurrentLanguage(shown, [first]);
  const text = state.saved === null ? translated : shown;
  const keep = (next: string, isSeparate: boolean, nextHistory: TextHistory) => {
    const before = isSeparate ? null : state.saved;
    const saved = before === null && next.trim() === '' ? null : saveText(next, before);
    nameInHistoryEntry(saved);
    setState({ ...state, shown: next, history: nextHistory, saved, isUnreadable: false });
  };
  const edit = (next: string, isSeparate: boolean, line: number, typedAt: number | null) =>
    keep(next, isSeparate, afterEdit(history, { text, line, isSeparate }, typedAt));
  const travel = (direction: 'undo' | 'redo') => {
    const goal = history[direction].at(-1);
    if (goal === undefined) return null;
    return (line: number) => {
      keep(goal.text, goal.isSeparate, afterTravel(history, direction, { text, line, isSeparate: goal.isSeparate }));
      return goal.line;
    };
  };
  return {
    ...state,
    text,
    open: (other) => {
      const next = stateOf(other, state.opened + 1);
      nameInHistoryEntry(next.saved);
      setState({ ...next, stepId: undefined });
    },
    type: (typed, replacesAll, line = 0) => edit(typed, replacesAll, line, Date.now()),
    replace: (next, line) => {
      if (next !== text) edit(next, false, line, null);
    },
    isTyped: history.typedAt !== null,
    undo: travel('undo'),
    redo: travel('redo'),
  };
}

/** The `run=` field of a link. It holds the first scene's run, which carries the whole text. */
export const runFieldOf = ({ scenes: [{ run }] }: Lesson, isForAudience = false): string =>
  `run=${encodeAnyRun(isForAudience ? forAudience(run) : run)}`;

/** The URL hash for a scenario. A valid text gets the link to its run, which the command-line tools also accept. */
export function addressOfScenario(text: string, whole: Lesson | null, isForAudience = false): string {
  if (whole === null) return editorAddress(isForAudience ? withoutNoteLines(text, true) : text);
  return `#example&${runFieldOf(whole, isForAudience)}&t=${formatLinkTime(whole.scenes[0].end)}`;
}

/** Keeps the URL in sync with the text. Pass null to leave the URL alone. */
export function useEditorAddress(text: string | null, whole: Lesson | null): void {
  useEffect(() => {
    if (text === null) return;
    const timer = setTimeout(() => replaceUrl(addressOfScenario(text, whole)), ADDRESS_DELAY_MS);
    return () => clearTimeout(timer);
  }, [text, whole]);
}

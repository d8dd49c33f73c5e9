/** Holds the editor's text, which is loaded from the URL or from this device and is then saved to both. */

import { useEffect, useLayoutEffect, useState } from 'react';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { hasPuzzle, type Lesson, parseLesson } from '../../engine/scenario-text';
import { upgradedTextOf } from '../../engine/scenario-text/tables/print-table';
import { forAudience } from '../../engine/share/for-audience';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { withoutNoteLines } from '../../engine/share/note-lines';
import { handOver } from '../../engine/sim';
import type { DraftTexts } from '../../i18n';
import { historyState, replaceUrl, updateHistoryState } from '../../store/address/url-writer';
import { type EditorLink, editorAddress } from '../../store/route';
import { useInCurrentLanguage } from '../code-editor/useInCurrentLanguage';
import { asChecked, type CheckedRevision, checkCaptions, type Revision } from './changed-steps';
import { keyOfId, latestText, removeText, type SavedText, savedTextAt, saveText } from './saved-texts';
import { afterEdit, afterTravel, EMPTY_HISTORY, withLastSplitUndone } from './text-history';

/** The delay before updating the URL, because browsers won't allow an update on every keystroke. */
const ADDRESS_DELAY_MS = 150;

export interface EditorText {
  readonly text: string;
  /** Counts the texts that have been opened, so that the editor's undo history never crosses from one to another. */
  readonly opened: number;
  /** The step that the scenario was opened at. */
  readonly stepId?: string | undefined;
  /** The copy saved on this device, or null if there is none yet. A new text is first saved when it changes. */
  readonly saved: SavedText | null;
  /** Why the URL's scenario isn't shown: its run is damaged or has no text, or it isn't saved in this browser. */
  readonly missing: 'unreadable' | 'notHere' | null;
  /** The saved scenario that this one was pasted over, until the reader has decided what becomes of it. */
  readonly original: SavedText | null;
  /** Gives this text to the original, or else keeps both. */
  settleOriginal(replaces: boolean): void;
  /**
   * An edit that replaces everything starts a new scenario, so the saved one stays as `original`.
   *
   * @param line the line that was selected before the edit, which Undo returns to
   */
  type(text: string, replacesAll: boolean, line?: number): void;
  /** Changes the text after a click, and checks its captions. Unlike a keystroke, each click is undone separately. */
  replace(revision: Revision, line: number): Pick<CheckedRevision, 'text' | 'lineOf'>;
  /** Checks the captions after typing, as part of the same Undo. Returns where a line has gone. */
  settle(line: number): number;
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

/** A saved scenario that the history entry names. After a quick reload, its text may be newer than the URL. */
const inHistoryEntry = (field: 'text' | 'original') => savedTextAt(String(historyState()[field]));

function stateOf(link: EditorLink, first: string, opened: number) {
  const given = textIn(link);
  const isLatest = link.id === undefined && link.text === null && link.run === null;
  const saved =
    inHistoryEntry('text') ?? (isLatest ? latestText() : link.id === undefined ? null : savedTextAt(keyOfId(link.id)));
  const shown = saved?.text ?? given ?? first;
  const isMissing = saved === null && given === null && !isLatest;
  return {
    link,
    opened,
    saved,
    original: inHistoryEntry('original'),
    missing: isMissing ? (link.id === undefined ? ('unreadable' as const) : ('notHere' as const)) : null,
    shown,
    checked: asChecked(shown),
    history: EMPTY_HISTORY,
  };
}

export function useEditorText(link: EditorLink, first: string, texts: DraftTexts): EditorText {
  const [state, setState] = useState(() => stateOf(link, first, 0));
  if (state.link !== link) setState(stateOf(link, first, state.opened + 1));
  const { shown, history, saved, original } = state;
  useLayoutEffect(() => updateHistoryState({ text: saved?.key, original: original?.key }), [saved, original]);
  const translated = useInCurrentLanguage(shown, [first]);
  const text = saved === null ? translated : shown;
  const checked = text === shown ? state.checked : asChecked(text);
  const keep = (next: string, before: SavedText | null, changes: Partial<typeof state>) => {
    const kept = before === null && next.trim() === '' ? null : saveText(next, before);
    setState({ ...state, shown: next, saved: kept, missing: null, ...changes });
  };
  const type = (typed: string, isSeparate: boolean, line = 0) =>
    keep(typed, isSeparate ? null : saved, {
      checked: isSeparate ? asChecked(typed) : checked,
      history: afterEdit(history, { text, checked, line, scenario: isSeparate ? saved : undefined }, Date.now()),
      original: (isSeparate && saved?.text.trim() && saved) || original,
    });
  const travel = (direction: 'undo' | 'redo') => {
    const goal = history[direction].at(-1);
    if (goal === undefined) return null;
    return (line: number) => {
      const { scenario } = goal;
      const left = { text, checked, line, scenario: scenario === undefined ? undefined : saved };
      const traveled = afterTravel(history, direction, left);
      if (scenario === undefined) keep(goal.text, saved, { history: traveled, checked: goal.checked });
      else {
        const changes = { history: traveled, original: direction === 'redo' ? (saved ?? original) : null };
        setState({ ...state, ...changes, shown: goal.text, checked: goal.checked, saved: scenario });
      }
      return goal.line;
    };
  };
  return {
    ...state,
    text,
    stepId: link.stepId,
    settleOriginal: (replaces) => {
      if (!replaces) return setState({ ...state, original: null });
      if (saved !== null && savedTextAt(saved.key)?.text === saved.text) removeText(saved);
      const replaced = original?.text ?? text;
      const hasSplit = history.undo.some(({ scenario }) => scenario);
      // A reload has emptied the history, but Undo must still bring the original's text back.
      const undone = hasSplit
        ? withLastSplitUndone(history)
        : afterEdit(history, { text: replaced, checked: asChecked(replaced), line: 1 }, null);
      keep(text, original, { original: null, history: undone });
    },
    type,
    replace: (revision, line) => {
      const next = checkCaptions(checked, revision, texts);
      const result = next ?? { text: revision.text, lineOf: (one: number) => one };
      const edited = afterEdit(history, { text, checked, line }, null);
      if (result.text !== text) keep(result.text, saved, { checked: next ?? checked, history: edited });
      return result;
    },
    settle: (line) => {
      const next = text === checked.text ? null : checkCaptions(checked, { text, isTyped: true }, texts);
      if (next?.text === text) setState({ ...state, checked: next });
      else if (next) keep(next.text, saved, { checked: next });
      return next?.lineOf(line) ?? line;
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
  if (whole === null) return editorAddress(!isForAudience ? text : parseLesson(text).ok ? withoutNoteLines(text) : '');
  return `#example&${runFieldOf(whole, isForAudience)}&t=${formatLinkTime(whole.scenes[0].end)}`;
}

/** Where a shared link leads: the reader's view at its start, a puzzle's board, or a live cluster in the sandbox. */
export function addressForReaders(lesson: Lesson): string {
  const { run, end } = lesson.scenes[lesson.scenes.length - 1];
  if (lesson.scenes[0].figure.play !== 'live')
    return `#${hasPuzzle(lesson) ? 'puzzle' : 'story'}=own&${runFieldOf(lesson, true)}`;
  const live = handOver(run, end);
  return `#run=${encodeAnyRun(forAudience(live.run))}&t=${formatLinkTime(live.time)}&live`;
}

/** Keeps the URL in sync with the text. Pass null to leave the URL alone. */
export function useEditorAddress(text: string | null, whole: Lesson | null): void {
  useEffect(() => {
    if (text === null) return;
    const timer = setTimeout(() => replaceUrl(addressOfScenario(text, whole)), ADDRESS_DELAY_MS);
    return () => clearTimeout(timer);
  }, [text, whole]);
}

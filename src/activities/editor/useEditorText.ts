/** Holds the editor's text, which is loaded from the URL or from this device and is then saved to both. */

import { useEffect, useLayoutEffect, useState } from 'react';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { hasPuzzle, type Lesson, parseLesson, type ScenarioResult } from '../../engine/scenario-text';
import { upgradedTextOf } from '../../engine/scenario-text/tables/print-table';
import { forAudience } from '../../engine/share/for-audience';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { withoutNoteLines } from '../../engine/share/note-lines';
import { handOver } from '../../engine/sim';
import type { DraftTexts } from '../../i18n';
import { historyState, replaceUrl, updateHistoryState } from '../../store/address/url-writer';
import { type EditorLink, editorAddress } from '../../store/route';
import { useInCurrentLanguage } from '../code-editor/useInCurrentLanguage';
import { type CheckedRevision, checkWords, type Revision, withNewWords } from './changed-steps';
import {
  followSavedTexts,
  keyOfId,
  latestText,
  removeText,
  type SavedText,
  savedTextAt,
  saveText,
} from './saved-texts';
import { afterEdit, afterOutsideEdit, afterTravel, EMPTY_HISTORY, withLastSplitUndone } from './text-history';
import { EMPTY_RECORD, isChecked, readWordsRecord, type WordsRecord, withOriginalRecord } from './words-record';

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
  /** The saved scenario that this one has split from, until the reader has decided what becomes of it. */
  readonly original: SavedText | null;
  /** Set if they split because another tab changed the original, and not because the reader pasted over it. */
  readonly isConflict: boolean;
  /** Gives this text to the original, or else keeps both. */
  settleOriginal(replaces: boolean): void;
  /**
   * An edit that replaces everything starts a new scenario, so the saved one stays as `original`.
   *
   * @param line the line that was selected before the edit, which Undo returns to
   */
  type(text: string, replacesAll: boolean, line?: number): void;
  /**
   * Changes the text after a click, and checks its words. Unlike a keystroke, each click is undone separately. It's
   * refused if the new drafts and marks would take the text past a limit.
   */
  replace(revision: Revision, line: number): ScenarioResult<Pick<CheckedRevision, 'text' | 'lineOf'>>;
  /** Checks the words that aren't checked yet, as part of the same Undo. Returns where the cursor's line has gone. */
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
    isConflict: historyState().isConflict === true,
    missing: isMissing ? (link.id === undefined ? ('unreadable' as const) : ('notHere' as const)) : null,
    shown,
    record: readWordsRecord(saved?.record),
    /** Set while the text is as it came from outside, so the record may not know all of its words. */
    isFromOutside: true,
    history: EMPTY_HISTORY,
  };
}

type State = ReturnType<typeof stateOf>;

/** Takes over what another tab has saved. Every edit here is saved at once, so there's nothing of ours to lose. */
function followed(state: State): State {
  const { saved, shown, record, history } = state;
  const stored = saved && savedTextAt(saved.key);
  if (stored === null || JSON.stringify([stored.text, stored.record]) === JSON.stringify([shown, saved?.record]))
    return state;
  return {
    ...state,
    saved: stored,
    shown: stored.text,
    record: readWordsRecord(stored.record),
    isFromOutside: true,
    history: stored.text === shown ? history : afterOutsideEdit(history, { text: shown, record, line: 0 }),
  };
}

export function useEditorText(link: EditorLink, first: string, texts: DraftTexts): EditorText {
  const [state, setState] = useState(() => stateOf(link, first, 0));
  if (state.link !== link) setState(stateOf(link, first, state.opened + 1));
  const { shown, history, saved, original, isConflict, isFromOutside } = state;
  // Leaving the page can save the text once more, and that mustn't name this scenario in the next history entry.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each link that's opened has an entry of its own.
  useLayoutEffect(
    () => updateHistoryState({ text: saved?.key, original: original?.key, isConflict }),
    [saved?.key, original?.key, isConflict, state.opened],
  );
  useEffect(() => followSavedTexts(() => setState(followed)), []);
  const translated = useInCurrentLanguage(shown, [first]);
  const text = saved === null ? translated : shown;
  // Recording a whole text's words is slow, so it waits for the first edit.
  const recordNow = () => (isFromOutside ? withNewWords(state.record, text, texts, writingLine()) : state.record);
  const writingLine = () => (state.record.isWriting ? Number(historyState().line) : undefined);
  const keep = (next: string, record: WordsRecord, before: SavedText | null, changes: Partial<State> = {}) => {
    const kept = before === null && next.trim() === '' ? null : saveText(next, before, { record });
    const rival = before && kept?.key !== before.key && savedTextAt(before.key);
    const conflict = rival && { original: rival, isConflict: true };
    setState({
      ...state,
      shown: next,
      record,
      isFromOutside: false,
      saved: kept,
      missing: null,
      ...changes,
      ...conflict,
    });
  };
  const type = (typed: string, isSeparate: boolean, line = 0) => {
    const record = recordNow();
    const before = { text, record, line, scenario: isSeparate ? saved : undefined };
    const edited = { history: afterEdit(history, before, Date.now()) };
    if (!isSeparate) return keep(typed, record, saved, edited);
    const split = saved?.text.trim() && { original: saved, isConflict: false };
    keep(typed, EMPTY_RECORD, null, { ...edited, ...split, isFromOutside: true });
  };
  const travel = (direction: 'undo' | 'redo') => {
    const goal = history[direction].at(-1);
    if (goal === undefined) return null;
    return (line: number) => {
      const { scenario, record } = goal;
      const left = { text, record: recordNow(), line, scenario: scenario === undefined ? undefined : saved };
      const changes = { history: afterTravel(history, direction, left), isFromOutside: true };
      if (scenario === undefined) keep(goal.text, record, saved, changes);
      else {
        const split = { original: direction === 'redo' ? (saved ?? original) : null, isConflict: false };
        setState(followed({ ...state, ...changes, ...split, shown: goal.text, record, saved: scenario }));
      }
      return goal.line || line;
    };
  };
  return {
    ...state,
    text,
    stepId: link.stepId,
    settleOriginal: (replaces) => {
      if (!replaces || original === null) return setState({ ...state, original: null });
      if (saved !== null && savedTextAt(saved.key)?.text === saved.text) removeText(saved);
      const latest = savedTextAt(original.key) ?? original;
      const replaced = { text: latest.text, record: withNewWords(readWordsRecord(latest.record), latest.text, texts) };
      const hasSplit = history.undo.some(({ scenario }) => scenario?.text === latest.text);
      // Undo must bring the original's text back, even if a reload has emptied the history.
      const undone = hasSplit ? withLastSplitUndone(history) : afterEdit(history, { ...replaced, line: 1 }, null);
      const record = withOriginalRecord(recordNow(), replaced.record);
      const checked = checkWords(record, { text }, texts) ?? { text, record };
      keep(checked.text, checked.record, latest, { original: null, history: undone });
    },
    type,
    replace: (revision, line) => {
      // A click ends the writing of a step.
      const record = withNewWords(state.record, text, texts);
      const checked = checkWords(record, revision, texts) ?? {
        text: revision.text,
        record,
        lineOf: (one: number) => one,
      };
      // The title is about every scene, and the page is about to compile them all anyway.
      const whole = isChecked(checked.record, checked.text) ? null : checkWords(checked.record, checked, texts);
      const result = whole ? { ...whole, lineOf: (one: number) => whole.lineOf(checked.lineOf(one)) } : checked;
      const read = result.text === revision.text ? null : parseLesson(result.text);
      if (read?.ok === false) return read;
      if (result.text !== text)
        keep(result.text, result.record, saved, { history: afterEdit(history, { text, record, line }, null) });
      return { ok: true, value: result };
    },
    settle: (line) => {
      const { record } = state;
      const isUntouched = isFromOutside && record.words.length === 0;
      // The tab that's typing checks its own text.
      if (isUntouched || history.isFollowing || (isChecked(record, text) && !record.isWriting)) return line;
      const next = checkWords(record, { text, cursor: isFromOutside && !record.isWriting ? undefined : line }, texts);
      if (next === null) return line;
      const isSame = next.text === text && JSON.stringify(next.record) === JSON.stringify(record);
      if (!isSame) keep(next.text, next.record, saved);
      return next.lineOf(line);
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

/** The text of the example: it comes from the address or from this device, and both follow it. */
import { useEffect, useState } from 'react';
import { changedRange } from '../../activities/code-editor/changed-range';
import { latestText, type SavedText, savedTexts, saveText } from '../../activities/example/saved-texts';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import type { Lesson } from '../../engine/scenario-text';
import { forAudience } from '../../engine/share/for-audience';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { withoutNoteLines } from '../../engine/share/note-lines';
import { type ExampleLink, exampleAddress, replaceAddressUnlessNavigated } from '../../store/route';

/** Browsers refuse to change the address with every key. */
const ADDRESS_DELAY_MS = 150;

export interface ExampleText {
  readonly text: string;
  /** Counts the texts that were opened, so that the editor's undo never leads from one into another. */
  readonly opened: number;
  /** The step at which it was opened. */
  readonly stepId?: string;
  /** Null until it is changed. */
  readonly saved: SavedText | null;
  /** The address holds a run that is damaged, or has no text. */
  readonly isUnreadable: boolean;
  /** The last change could not be saved. */
  readonly isUnsaved: boolean;
  /** Opens another scenario. The current one stays saved on this device. */
  open(text: string): void;
  type(text: string): void;
  /** By a click, which `undo` takes back. Typing has the editor's own undo. */
  replace(text: string): void;
  readonly undo: (() => void) | null;
}

function textIn({ text, run }: ExampleLink): string | null {
  const decoded = run === null ? null : decodeAnyRun(run);
  return (decoded?.ok ? decoded.value.text : text) ?? null;
}

/** The history entry names the saved text, which may be newer than the address after a quick reload. */
const textOfHistoryEntry = () => savedTexts().find(({ key }) => key === window.history.state?.text)?.text;

function nameInHistoryEntry(saved: SavedText | null): void {
  try {
    if (window.history.state?.text !== saved?.key)
      window.history.replaceState({ ...window.history.state, text: saved?.key }, '');
  } catch {
    // The browser refuses; the address still follows.
  }
}

/** Whether an edit replaces nearly everything, as after "select all". That starts a new text. */
function replacesAll(before: string, after: string): boolean {
  const { from, to } = changedRange(before, after);
  return before.trim().includes('\n') && to - from > 0.9 * before.length;
}

export function useExampleText(link: ExampleLink, first: string): ExampleText {
  const stateOf = (text: string, opened: number, isUnreadable = false) => {
    const saved = savedTexts().find((one) => one.text === text) ?? null;
    return { link, opened, saved, isUnreadable, isUnsaved: false, versions: [text] };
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
  const { versions } = state;
  const text = versions[versions.length - 1];
  const keep = (next: string[], before = state.saved) => {
    const latest = next[next.length - 1];
    const isEmpty = before === null && latest.trim() === '';
    const saved = isEmpty ? null : saveText(latest, before);
    nameInHistoryEntry(saved);
    setState({ ...state, versions: next, saved: saved ?? before, isUnreadable: false, isUnsaved: !isEmpty && !saved });
  };
  return {
    ...state,
    text,
    open: (other) => {
      const next = stateOf(other, state.opened + 1);
      nameInHistoryEntry(next.saved);
      setState({ ...next, stepId: undefined });
    },
    type: (typed) => keep([typed], replacesAll(text, typed) ? null : state.saved),
    replace: (next) => keep([...versions, next]),
    undo: versions.length < 2 ? null : () => keep(versions.slice(0, -1)),
  };
}

/** The field `run=` of an address: the first scene's run, which carries the whole text. */
export const runFieldOf = ({ scenes: [{ run }] }: Lesson, isForAudience = false): string =>
  `run=${encodeAnyRun(isForAudience ? forAudience(run) : run)}`;

/** A text without an error has the link of its run, which every command takes. */
export function addressOfExample(text: string, whole: Lesson | null, isForAudience = false): string {
  if (whole === null) return exampleAddress(isForAudience ? withoutNoteLines(text, true) : text);
  return `#example&${runFieldOf(whole, isForAudience)}&t=${formatLinkTime(whole.scenes[0].end)}`;
}

/** @param text null leaves the address alone */
export function useExampleAddress(text: string | null, whole: Lesson | null): void {
  useEffect(() => {
    if (text === null) return;
    const timer = setTimeout(() => replaceAddressUnlessNavigated(addressOfExample(text, whole)), ADDRESS_DELAY_MS);
    return () => clearTimeout(timer);
  }, [text, whole]);
}

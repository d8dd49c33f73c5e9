/** The text of the example: it comes from the address or from the last visit, and both follow it. */
import { useEffect, useState } from 'react';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import type { Lesson } from '../../engine/scenario-text';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { exampleDraft, saveExampleDraft } from '../../learn/example/example-draft';
import { type ExampleLink, exampleAddress, replaceAddressUnlessNavigated } from '../../store/route';

/** Browsers refuse to change the address with every key. */
const ADDRESS_DELAY_MS = 150;

export interface ExampleText {
  readonly text: string;
  /** The address holds a run that is damaged, or has no text. */
  readonly isUnreadable: boolean;
  type(text: string): void;
  /** By a click or a choice, which `undo` takes back. Typing has the editor's own undo. */
  replace(text: string): void;
  readonly undo: (() => void) | null;
}

function textIn({ text, run }: ExampleLink): string | null {
  const decoded = run === null ? null : decodeAnyRun(run);
  return (decoded?.ok ? decoded.value.text : text) ?? null;
}

export function useExampleText(link: ExampleLink, first: string): ExampleText {
  const opened = (before: readonly string[]) => {
    const given = textIn(link);
    const versions = given === null || given === before.at(-1) ? before : [...before, given];
    return { link, versions, isUnreadable: given === null && link.run !== null };
  };
  const [state, setState] = useState(() => {
    const draft = exampleDraft();
    return opened(draft !== null ? [draft] : textIn(link) === null ? [first] : []);
  });
  if (state.link !== link) setState(opened(state.versions));
  const { versions, isUnreadable } = state;
  const keep = (next: readonly string[]) => {
    setState({ link, versions: next, isUnreadable: false });
    saveExampleDraft(next[next.length - 1]);
  };
  return {
    text: versions[versions.length - 1],
    isUnreadable,
    type: (text) => keep([text]),
    replace: (text) => keep([...versions, text]),
    undo: versions.length < 2 ? null : () => keep(versions.slice(0, -1)),
  };
}

/** The first run with the whole text, as the fields of an address. */
export const runFieldOf = ({ scenes: [{ run }] }: Lesson): string => `run=${encodeAnyRun(run)}`;

/** A text without an error has the link of its run, which every command takes. */
export const addressOfExample = (text: string, whole: Lesson | null): string =>
  whole === null ? exampleAddress(text) : `#example&${runFieldOf(whole)}&t=${formatLinkTime(whole.scenes[0].end)}`;

/** @param text null leaves the address alone */
export function useExampleAddress(text: string | null, whole: Lesson | null): void {
  useEffect(() => {
    if (text === null) return;
    const timer = setTimeout(() => replaceAddressUnlessNavigated(addressOfExample(text, whole)), ADDRESS_DELAY_MS);
    return () => clearTimeout(timer);
  }, [text, whole]);
}

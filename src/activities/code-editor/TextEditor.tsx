/** A text editor for any language. It supports completion and shows an error on its line. */
import { acceptCompletion } from '@codemirror/autocomplete';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { setDiagnostics } from '@codemirror/lint';
import { Compartment, EditorState, type Extension, Prec, Transaction } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { basicSetup } from 'codemirror';
import { useEffect, useId, useRef } from 'react';
import { useLatest } from '../../ui/useLatest';
import { changedRanges, coversAll } from './changed-range';
import { type LineRange, MARKED_LINES, markLines } from './marked-lines';

export interface TextEditorProps {
  readonly label: string;
  /** Tells screen reader users how to leave the editor with the keyboard. */
  readonly hint?: string;
  readonly source: string;
  readonly autoFocus?: boolean;
  /** `replacesAll` is true if the edit replaced a selection of the whole text, or undid such an edit. */
  readonly onChange: (source: string, replacesAll: boolean) => void;
  /** Called when the user types or moves the cursor. Line numbers start at 1. */
  readonly onCursor?: (line: number) => void;
  /** Passing a new object moves the cursor to this line, without moving the focus. */
  readonly goTo?: { readonly line: number };
  readonly faults: readonly { readonly line: number; readonly text: string }[];
  readonly marked?: LineRange | null;
  /** Takes the place of the editor's own undo history, for a text that's also edited elsewhere. */
  readonly history?: Readonly<Record<'undo' | 'redo', (() => void) | null>>;
}

const EDITOR_THEME = [
  EditorView.theme({
    '&': { color: 'var(--ink)', backgroundColor: 'var(--surface)', fontSize: '14px' },
    '.cm-content': { caretColor: 'var(--ink)', fontFamily: 'ui-monospace, Menlo, Consolas, monospace' },
    '.cm-cursor': { borderLeftColor: 'var(--ink)' },
    '.cm-gutters': { color: 'var(--ink-2)', backgroundColor: 'var(--sunken)', border: 'none' },
    '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'var(--hover)' },
    '&.cm-focused .cm-selectionBackground, .cm-selectionBackground': { backgroundColor: 'var(--track) !important' },
    '.cm-tooltip': { color: 'var(--ink)', backgroundColor: 'var(--raised)', border: '1px solid var(--rule)' },
    '.cm-tooltip-autocomplete ul li[aria-selected]': { color: 'var(--on-primary)', backgroundColor: 'var(--primary)' },
    '.cm-panels': { color: 'var(--ink)', backgroundColor: 'var(--sunken)' },
  }),
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: [tags.keyword, tags.controlKeyword], color: 'var(--series-2)', fontWeight: '600' },
      { tag: [tags.string, tags.number, tags.bool, tags.null], color: 'var(--series-3)' },
      { tag: tags.heading, fontWeight: '700' },
      { tag: tags.quote, fontFamily: 'var(--font-voice)', fontSize: '17px' },
      { tag: tags.comment, color: 'var(--ink-3)' },
    ]),
  ),
];

/** Marks a transaction that came from a prop (`source` or `goTo`) rather than from the user. */
const GIVEN = Transaction.remote.of(true);

const isAllSelected = ({ doc, selection: { main } }: EditorState) => coversAll(doc.toString(), main.from, main.to);

/** Holds the editor's accessible name, which changes with the language while the undo history stays. */
const NAME = new Compartment();

/** Sends the keys and the browser's commands for Undo and Redo to `travel`, and keeps CodeMirror's history empty. */
function outsideHistory(travel: (direction: 'undo' | 'redo') => void): Extension {
  const command = (direction: 'undo' | 'redo') => () => {
    travel(direction);
    return true;
  };
  const [undo, redo] = [command('undo'), command('redo')];
  return Prec.high([
    keymap.of([
      { key: 'Mod-z', run: undo, shift: redo },
      { key: 'Mod-y', run: redo },
    ]),
    EditorView.domEventHandlers({
      beforeinput: ({ inputType }) => (inputType === 'historyUndo' ? undo() : inputType === 'historyRedo' && redo()),
    }),
    EditorState.transactionExtender.of(() => ({ annotations: Transaction.addToHistory.of(false) })),
  ]);
}

/** @param props.language returns the CodeMirror extension for the language, and is called when the editor is created */
export function TextEditor(props: TextEditorProps & { readonly language: () => Extension }) {
  const { label, hint, source, goTo, faults, marked = null } = props;
  const box = useRef<HTMLDivElement>(null);
  const hintId = useId();
  const view = useRef<EditorView | null>(null);
  const current = useLatest(props);
  useEffect(() => {
    if (box.current === null) return;
    const editor = new EditorView({
      doc: current.current.source,
      parent: box.current,
      extensions: [
        basicSetup,
        current.current.language(),
        // Tab accepts a completion. If none is offered, Tab moves the focus out of the editor.
        keymap.of([{ key: 'Tab', run: acceptCompletion }]),
        current.current.history ? outsideHistory((direction) => current.current.history?.[direction]?.()) : [],
        MARKED_LINES,
        EDITOR_THEME,
        EditorView.lineWrapping,
        NAME.of([]),
        EditorView.updateListener.of(({ docChanged, selectionSet, startState, state, transactions }) => {
          if (transactions.some((one) => one.annotation(Transaction.remote))) return;
          if (docChanged) current.current.onChange(state.doc.toString(), [startState, state].some(isAllSelected));
          if (docChanged || selectionSet)
            current.current.onCursor?.(state.doc.lineAt(state.selection.main.head).number);
        }),
      ],
    });
    view.current = editor;
    if (current.current.autoFocus) editor.focus();
    return () => {
      view.current = null;
      editor.destroy();
    };
  }, []);
  useEffect(() => {
    const attributes = EditorView.contentAttributes.of({ 'aria-label': label, 'aria-describedby': hintId });
    view.current?.dispatch({ effects: NAME.reconfigure(attributes) });
  }, [label, hintId]);
  useEffect(() => {
    const editor = view.current;
    if (editor === null || editor.state.doc.toString() === source) return;
    const changes = editor.state.changes(changedRanges(editor.state.doc.toString(), source));
    editor.dispatch({ changes, selection: editor.state.selection.map(changes, 1), annotations: GIVEN });
  }, [source]);
  useEffect(() => {
    view.current?.dispatch({ effects: markLines.of(marked) });
  }, [marked]);
  useEffect(() => {
    const editor = view.current;
    if (editor === null || goTo === undefined || goTo.line < 1 || goTo.line > editor.state.doc.lines) return;
    const { from, to } = editor.state.doc.line(goTo.line);
    const { head } = editor.state.selection.main;
    // Undo shouldn't take the cursor away from where someone is typing.
    const isTypingThere = editor.hasFocus && from <= head && head <= to;
    editor.dispatch({
      selection: { anchor: isTypingThere ? head : to },
      scrollIntoView: isTypingThere,
      annotations: GIVEN,
    });
    if (isTypingThere) return;
    // `scrollIntoView` would also scroll a phone's page, away from the picture. Scroll a few times, because line
    // heights are only estimates until the lines are drawn.
    const scroll = (tries: number) =>
      editor.requestMeasure({
        read: ({ scrollDOM }) => editor.lineBlockAt(editor.state.selection.main.head).top - scrollDOM.clientHeight / 4,
        write: (top, { scrollDOM }) => {
          scrollDOM.scrollTo({ top });
          if (tries > 1) scroll(tries - 1);
        },
      });
    scroll(3);
  }, [goTo]);
  useEffect(() => {
    const editor = view.current;
    if (editor === null || faults.length === 0) return;
    const { doc } = editor.state;
    const diagnostics = faults
      .filter(({ line }) => line <= doc.lines)
      .map(({ line, text }) => ({
        from: doc.line(line).from,
        to: doc.line(line).to,
        severity: 'error' as const,
        message: text,
      }));
    editor.dispatch(setDiagnostics(editor.state, diagnostics));
    return () => view.current?.dispatch(setDiagnostics(view.current.state, []));
  }, [faults]);
  return (
    <>
      <p id={hintId} hidden>
        {hint}
      </p>
      <div ref={box} className="write__editor" />
    </>
  );
}

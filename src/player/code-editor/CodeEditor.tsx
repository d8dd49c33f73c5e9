/** The editor for code: completion for what a function gets, and errors at their line. */
import { acceptCompletion, autocompletion, type CompletionContext } from '@codemirror/autocomplete';
import { javascript } from '@codemirror/lang-javascript';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { type Diagnostic, linter, setDiagnostics } from '@codemirror/lint';
import { EditorView, keymap } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { basicSetup } from 'codemirror';
import { useEffect, useId, useRef } from 'react';
import { syntaxErrorOffset } from '../../user-code/rules';

export interface CodeEditorProps {
  readonly label: string;
  /** How to leave it by keyboard; only screen readers say it. */
  readonly hint?: string;
  readonly source: string;
  readonly onChange: (source: string) => void;
  /** What can be completed, with its meaning. */
  readonly fields: Readonly<Record<string, string>>;
  /** Describes an error in the syntax. */
  readonly syntaxError: (line: number) => string;
  /** An error that showed when the code ran. */
  readonly fault: { readonly line: number; readonly text: string } | null;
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
      { tag: [tags.keyword, tags.controlKeyword], color: 'var(--role-leader)', fontWeight: '600' },
      { tag: [tags.string, tags.number, tags.bool, tags.null], color: 'var(--series-3)' },
      { tag: tags.comment, color: 'var(--ink-3)' },
    ]),
  ),
];

export function CodeEditor({ label, hint, source, onChange, fields, syntaxError, fault }: CodeEditorProps) {
  const box = useRef<HTMLDivElement>(null);
  const hintId = useId();
  const view = useRef<EditorView | null>(null);
  const current = useRef({ onChange, fields, syntaxError });
  current.current = { onChange, fields, syntaxError };
  // biome-ignore lint/correctness/useExhaustiveDependencies: the editor keeps its own text, which `source` follows.
  useEffect(() => {
    if (box.current === null) return;
    const complete = (context: CompletionContext) => {
      const word = context.matchBefore(/\b[a-z][\w.]*/i);
      if (word === null) return null;
      const options = Object.entries(current.current.fields).map(([name, detail]) => ({ label: name, detail }));
      return { from: word.from, options, validFor: /^[\w.]*$/ };
    };
    const check = linter(({ state }): Diagnostic[] => {
      const at = syntaxErrorOffset(state.doc.toString());
      if (at === null) return [];
      const line = state.doc.lineAt(at);
      const message = current.current.syntaxError(line.number);
      return [{ from: line.from, to: line.to, severity: 'error', message }];
    });
    const editor = new EditorView({
      doc: source,
      parent: box.current,
      extensions: [
        basicSetup,
        javascript(),
        autocompletion({ override: [complete] }),
        // Without suggestions, Tab leaves the editor.
        keymap.of([{ key: 'Tab', run: acceptCompletion }]),
        check,
        EDITOR_THEME,
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({ 'aria-label': label, 'aria-describedby': hintId }),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (docChanged) current.current.onChange(state.doc.toString());
        }),
      ],
    });
    view.current = editor;
    return () => {
      view.current = null;
      editor.destroy();
    };
  }, [label]);
  useEffect(() => {
    const editor = view.current;
    if (editor === null || editor.state.doc.toString() === source) return;
    editor.dispatch({ changes: { from: 0, to: editor.state.doc.length, insert: source } });
  }, [source]);
  useEffect(() => {
    const editor = view.current;
    if (editor === null || fault === null || fault.line > editor.state.doc.lines) return;
    const { from, to } = editor.state.doc.line(fault.line);
    editor.dispatch(setDiagnostics(editor.state, [{ from, to, severity: 'error', message: fault.text }]));
  }, [fault]);
  return (
    <>
      <p id={hintId} hidden>
        {hint}
      </p>
      <div ref={box} className="write__editor" />
    </>
  );
}

/** The code editor, which completes the fields of a function's parameters and shows errors on their lines. */
import { autocompletion, type CompletionContext, ifNotIn } from '@codemirror/autocomplete';
import { javascript } from '@codemirror/lang-javascript';
import { type Diagnostic, linter } from '@codemirror/lint';
import { useLatest } from '../../ui/useLatest';
import { syntaxErrorOffset } from '../../user-code/rules';
import { TextEditor, type TextEditorProps } from './TextEditor';

export interface CodeEditorProps extends TextEditorProps {
  /** The names to offer as completions, each with its description. */
  readonly fields: Readonly<Record<string, string>>;
  /** Returns the message for a syntax error. Runtime errors are passed in `faults` instead. */
  readonly syntaxError: (line: number) => string;
}

export function CodeEditor({ fields, syntaxError, ...editor }: CodeEditorProps) {
  const current = useLatest({ fields, syntaxError });
  const language = () => {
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
    return [
      javascript(),
      autocompletion({ override: [ifNotIn(['LineComment', 'BlockComment', 'String'], complete)] }),
      check,
    ];
  };
  return <TextEditor {...editor} language={language} />;
}

import type { CodeEditorProps } from '../../../activities/code-editor/CodeEditor';

/** A plain text area, which keeps the embed smaller than the full code editor would. */
export function PlainTextEditor({ label, source, onChange }: CodeEditorProps) {
  return (
    <textarea
      translate="no"
      className="write__editor write__text"
      aria-label={label}
      value={source}
      rows={source.split('\n').length + 1}
      spellCheck={false}
      autoCapitalize="off"
      autoComplete="off"
      onChange={({ currentTarget }) => onChange(currentTarget.value, false)}
    />
  );
}

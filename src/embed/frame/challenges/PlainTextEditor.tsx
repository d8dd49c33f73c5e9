import type { CodeEditorProps } from '../../../activities/code-editor/CodeEditor';

/** The lightest editor, for embeds. */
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
      onChange={({ currentTarget }) => onChange(currentTarget.value)}
    />
  );
}

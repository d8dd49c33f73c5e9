/** The editor for a scenario's text. */
import { autocompletion, type CompletionContext } from '@codemirror/autocomplete';
import { StreamLanguage } from '@codemirror/language';
import { DIALOG_TEXTS, EXAMPLE_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { useLatest } from '../../ui/useLatest';
import { TextEditor, type TextEditorProps } from '../code-editor/TextEditor';
import { completionsOf, ruleOfLine } from './completions';

export interface ScenarioEditorProps extends TextEditorProps {
  /** The servers' names, for completion. */
  readonly names: readonly string[];
}

/** Colors the lines that the audience reads and dims the instructor's notes. The cluster's actions stay plain. */
const SCENARIO_LANGUAGE = StreamLanguage.define({
  token(stream) {
    const type = stream.match(/^\s*#/)
      ? 'keyword'
      : stream.match(/^\s*(?:\/\/|(?:note|marking) |备注|评分)/)
        ? 'comment'
        : null;
    const isProse = type === null && stream.match(/^\s*(?:[>?＞？]|(?:predict|next|label) |预测|下一步|标签|[-*] ?\[)/);
    stream.skipToEnd();
    return isProse ? 'quote' : type;
  },
});

export function ScenarioEditor({ names, ...editor }: ScenarioEditorProps) {
  const { spelling } = useTexts(EXAMPLE_TEXTS).grammar;
  const switches = useLocalizedResource(DIALOG_TEXTS).data?.switches;
  const current = useLatest({ names, spelling, switches });
  const explained = (label: string) => {
    const rule = current.current.switches?.[ruleOfLine(label) ?? ''];
    return { label, detail: rule?.name, info: rule?.says };
  };
  const complete = ({ state, pos, explicit }: CompletionContext) => {
    const line = state.doc.lineAt(pos);
    const typed = line.text.slice(0, pos - line.from);
    if (!explicit && (pos < line.to || !/[^\s,，]\s?$/.test(typed))) return null;
    const { from, options } = completionsOf(typed, current.current.names, current.current.spelling);
    return { from: line.from + from, options: options.map(explained), filter: false };
  };
  return (
    <TextEditor
      {...editor}
      language={() => [SCENARIO_LANGUAGE, autocompletion({ override: [complete], icons: false })]}
    />
  );
}

/** The editor for a scenario's text. */
import { autocompletion, type CompletionContext } from '@codemirror/autocomplete';
import { StreamLanguage } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { DIALOG_TEXTS, type DialogTexts, EDITOR_TEXTS, useTexts } from '../../i18n';
import { useLatest } from '../../ui/useLatest';
import { TextEditor, type TextEditorProps } from '../code-editor/TextEditor';
import { completionsOf, ruleOfLine } from './completions';
import { usePastedLink } from './usePastedLink';

export interface ScenarioEditorProps extends TextEditorProps {
  /** The servers' names, for completion. */
  readonly names: readonly string[];
}

/** Sets the lines that the audience reads as prose and dims the instructor's notes. The cluster's actions stay plain. */
const SCENARIO_LANGUAGE = StreamLanguage.define({
  token(stream) {
    const type = stream.match(/^\s*#/)
      ? 'heading'
      : stream.match(/^\s*(?:\/\/|(?:note|marking) |备注|评分)/)
        ? 'comment'
        : null;
    const isProse = type === null && stream.match(/^\s*(?:[>?＞？]|(?:predict|next|label) |预测|下一步|标签|[-*] ?\[)/);
    stream.skipToEnd();
    return isProse ? 'quote' : type;
  },
});

/** Matches the start of a caption, question, note, or comment, up to where a link would be part of its sentence. */
const BEFORE_QUOTED_LINK = /^\s*(?:[>?＞？]|\/\/|note|marking|备注|评分)(?:.*[\s(（:：])$/;

export function ScenarioEditor({ names, ...editor }: ScenarioEditorProps) {
  const { spelling } = useTexts(EDITOR_TEXTS).grammar;
  const { language } = useTexts();
  const { paste, notice } = usePastedLink(editor.source);
  const current = useLatest({ names, spelling, language, paste });
  const complete = ({ state, pos, explicit }: CompletionContext) => {
    const line = state.doc.lineAt(pos);
    const typed = line.text.slice(0, pos - line.from);
    if (!explicit && (pos < line.to || !/[^\s,，]\s?$/.test(typed))) return null;
    const { from, options } = completionsOf(typed, current.current.names, current.current.spelling);
    const explainedBy = (texts?: DialogTexts) => ({
      from: line.from + from,
      options: options.map((label) => {
        const rule = texts?.switches[ruleOfLine(label) ?? ''];
        return { label, detail: rule?.name, info: rule?.says };
      }),
      filter: false,
    });
    // The rules' descriptions are large, so they load when a rule is first suggested.
    const loaded = DIALOG_TEXTS.peek(current.current.language);
    if (loaded !== undefined || !options.some(ruleOfLine)) return explainedBy(loaded);
    return DIALOG_TEXTS.load(current.current.language).then(explainedBy, () => explainedBy());
  };
  const onPaste = ({ clipboardData }: ClipboardEvent, { state }: EditorView) => {
    const { from } = state.selection.main;
    const isQuoted = BEFORE_QUOTED_LINK.test(state.sliceDoc(state.doc.lineAt(from).from, from));
    return !isQuoted && current.current.paste(clipboardData?.getData('text/plain') ?? '');
  };
  return (
    <>
      {notice}
      <TextEditor
        {...editor}
        language={() => [
          SCENARIO_LANGUAGE,
          autocompletion({ override: [complete], icons: false }),
          EditorView.domEventHandlers({ paste: onPaste }),
        ]}
      />
    </>
  );
}

import { linesOf } from '../../engine/scenario-text';
import { isTitleMarkLine } from '../../engine/scenario-text/syntax/mark-lines';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { Button } from '../../ui';

/** Shows a title's mark above the picture, because the text may be closed or scrolled away. */
export function TitleNotice({ text, onText }: { readonly text: string; readonly onText: (text: string) => void }) {
  const words = useTexts(EDITOR_TEXTS).titleMark;
  const lines = linesOf(text);
  if (!lines.some(isTitleMarkLine)) return null;
  return (
    <div className="story-editor__lectures wrap">
      <p role="status">{words.changed}</p>
      <Button onClick={() => onText(lines.filter((line) => !isTitleMarkLine(line)).join('\n'))}>{words.accept}</Button>
    </div>
  );
}

import { encodeAnyRun } from '../../engine/protocols/run-link';
import { compileScenario } from '../../engine/scenario-text';
import { forAudience } from '../../engine/share/for-audience';
import { LECTURE_EDITOR_TEXTS, useTexts } from '../../i18n';
import { navigate } from '../../store/address/url-writer';
import { editorAddress } from '../../store/route';
import { menuItem } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { PrivateLink } from '../../views/PrivateLink';
import { LectureOutlets } from './LectureOutlets';

export function TextRow({ text, title, onRemove }: { text: string; title: string; onRemove: () => void }) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const open = () => {
    const scene = compileScenario(text);
    if (!scene.ok) return null;
    const { run } = scene.value;
    return {
      address: `#lecture=own&run=${encodeAnyRun(run)}`,
      embedAddress: () => `#embed&run=${encodeAnyRun(forAudience(run))}`,
    };
  };
  // A text with an error opens in the editor, which explains the error.
  const showError = () => navigate(editorAddress(text));
  const save = () => downloadBlobWithSafeName(new Blob([text], { type: 'text/plain' }), title, 'raft');
  const more = [menuItem(texts.save, save), menuItem(texts.remove, onRemove)];
  return (
    <div className="lectures__row">
      <PrivateLink href={editorAddress(text)} aria-label={texts.editOf(title)}>
        {title}
      </PrivateLink>
      <span>{texts.text}</span>
      <LectureOutlets name={title} more={more} open={open} onInvalid={showError} file={{ text, ending: 'raft' }} />
    </div>
  );
}

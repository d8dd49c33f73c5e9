import { useState } from 'react';
import type { SavedText } from '../../activities/editor/saved-texts';
import { hasBackupLabel } from '../../activities/editor/scenario-names';
import { typedTitleOf, withTitle } from '../../activities/editor/scenario-title';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { useBeforeLeaving } from './useBeforeLeaving';
import './title-field.css';

interface TitleFieldProps {
  readonly text: string;
  /** The scenario as it's saved, which tells whether it came from a backup. */
  readonly saved: SavedText | null;
  readonly onText: (text: string) => void;
}

/** The scenario's title in the editor's header. */
export function TitleField({ text, saved, onText }: TitleFieldProps) {
  const words = useTexts(EDITOR_TEXTS);
  const title = typedTitleOf(text);
  const [typed, setTyped] = useState<string | null>(null);
  const finish = () => {
    setTyped(null);
    if (typed !== null && typed.trim() !== title) onText(withTitle(text, typed));
  };
  useBeforeLeaving(finish);
  return (
    <div className="title-field">
      <input
        className="story-editor__title"
        aria-label={words.titleField}
        placeholder={words.untitled}
        enterKeyHint="done"
        value={typed ?? title}
        onChange={({ target }) => setTyped(target.value)}
        onBlur={finish}
        onKeyDown={({ key, nativeEvent }) => {
          if (key === 'Escape') setTyped(null);
          else if (key === 'Enter' && !nativeEvent.isComposing) finish();
        }}
      />
      {saved && hasBackupLabel(saved) && <small className="quiet">{words.backupLabel}</small>}
    </div>
  );
}

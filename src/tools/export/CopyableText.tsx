import { useRef } from 'react';
import { PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { CopyText } from '../../views/CopyLink';

interface CopyableTextProps {
  readonly label: string;
  readonly text: string;
  readonly rows: number;
}

export function CopyableText({ label, text, rows }: CopyableTextProps) {
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).share;
  const field = useRef<HTMLTextAreaElement>(null);
  // Without access to the clipboard, select the text so that the reader can copy it.
  const select = () => field.current?.focus();
  return (
    <>
      <textarea
        ref={field}
        translate="no"
        className="input address"
        aria-label={label}
        readOnly
        rows={rows}
        value={text}
        onFocus={(event) => event.target.select()}
      />
      <div className="wrap">
        <CopyText
          key={text}
          icon="share"
          text={texts.copy}
          copied={texts.copied}
          content={() => text}
          onRefused={select}
        />
      </div>
    </>
  );
}

import { useRef, useState } from 'react';
import { PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { Button, Icon } from '../../ui';

interface CopyableTextProps {
  readonly label: string;
  readonly text: string;
  readonly rows: number;
}

export function CopyableText({ label, text, rows }: CopyableTextProps) {
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).share;
  const field = useRef<HTMLTextAreaElement>(null);
  const [copied, setCopied] = useState<string | null>(null);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      setCopied(text);
    } catch {
      // Without access to the clipboard, select the text so that the reader can copy it.
      field.current?.focus();
    }
  };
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
        <Button icon={<Icon name={copied === text ? 'check' : 'share'} />} onClick={copy}>
          {copied === text ? texts.copied : texts.copy}
        </Button>
        <span className="unseen" role="status">
          {copied === text ? texts.copied : ''}
        </span>
      </div>
    </>
  );
}

import { useState } from 'react';
import { EMBED_BUILDER_TEXTS, useTexts } from '../../i18n';
import { Button } from '../../ui';

interface CopyButtonProps {
  readonly text: string;
  readonly label: string;
  /** Generates the text for the next copy, if each copy has to be different. */
  readonly renew?: () => string;
}

export function CopyButton({ text, label, renew }: CopyButtonProps) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const [copied, setCopied] = useState('');
  const copy = () => {
    const next = renew?.() ?? text;
    navigator.clipboard?.writeText(next).then(
      () => setCopied(next),
      () => undefined,
    );
  };
  return (
    <Button variant="primary" onClick={copy} aria-live="polite">
      {copied === text ? texts.copied : label}
    </Button>
  );
}

import { useState } from 'react';
import { EMBED_BUILDER_TEXTS, useTexts } from '../../i18n';
import { LazyDownloadDialog } from '../../presenting/lazy-lecture-components';
import { Button } from '../../ui';

interface DownloadButtonProps {
  /** Of the lecture. Asked for only on a press, because a text has to be compiled first. Null: it has an error. */
  readonly addressOf: () => string | null;
  readonly stepId?: string;
  readonly disabled?: boolean;
}

/** For places that cannot run an embed. */
export function DownloadButton({ addressOf, stepId, disabled }: DownloadButtonProps) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const [address, setAddress] = useState<string | null>(null);
  return (
    <>
      <Button disabled={disabled} onClick={() => setAddress(addressOf())}>
        {texts.withoutScripts}
      </Button>
      {address !== null && <LazyDownloadDialog address={address} stepId={stepId} onClose={() => setAddress(null)} />}
    </>
  );
}

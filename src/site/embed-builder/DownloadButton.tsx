import { useState } from 'react';
import { EMBED_BUILDER_TEXTS, useTexts } from '../../i18n';
import { LazyDownloadDialog } from '../../presenting/lazy-lecture-components';
import { Button } from '../../ui';

interface DownloadButtonProps {
  /** The URL hash of the lecture to download. */
  readonly address: string;
  readonly stepId?: string;
  readonly disabled?: boolean;
}

/** Offers a download, for sites that can't run an embed. */
export function DownloadButton({ address, stepId, disabled }: DownloadButtonProps) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button disabled={disabled} onClick={() => setOpen(true)}>
        {texts.withoutScripts}
      </Button>
      {isOpen && <LazyDownloadDialog address={address} stepId={stepId} isForPost onClose={() => setOpen(false)} />}
    </>
  );
}

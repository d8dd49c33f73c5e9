import { useState } from 'react';
import citation from '../../../CITATION.cff?raw';
import type { TeachPageTexts } from '../../i18n';
import { publicPageUrl } from '../../store/address/public-url';
import { Button, Icon } from '../../ui';
import { downloadBlob } from '../../ui/download';

/** A citation to copy, and a file for reference managers. */
export function CiteThisProject({ texts }: { readonly texts: TeachPageTexts }) {
  const [isCopied, setCopied] = useState(false);
  const line = texts.citation(2026, publicPageUrl() ?? '').trim();
  const copy = () => {
    navigator.clipboard?.writeText(line).then(
      () => setCopied(true),
      () => setCopied(false),
    );
  };
  return (
    <section className="stack" aria-label={texts.cite}>
      <p className="teach__citation">{line}</p>
      <div className="wrap">
        <Button icon={<Icon name={isCopied ? 'check' : 'copy'} />} onClick={copy}>
          {isCopied ? texts.copied : texts.copyLine}
        </Button>
        <Button icon={<Icon name="save" />} onClick={() => downloadBlob(new Blob([citation]), 'CITATION.cff')}>
          CITATION.cff
        </Button>
      </div>
    </section>
  );
}

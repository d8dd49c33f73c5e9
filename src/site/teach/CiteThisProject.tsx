import citation from '../../../CITATION.cff?raw';
import type { TeachPageTexts } from '../../i18n';
import { publicPageUrl } from '../../store/address/public-url';
import { Button, Icon } from '../../ui';
import { downloadBlob } from '../../ui/download';
import { CopyText } from '../../views/CopyLink';

export function CiteThisProject({ texts }: { readonly texts: TeachPageTexts }) {
  const line = texts.citation(2026, publicPageUrl() ?? '').trim();

  return (
    <section className="stack" aria-label={texts.cite}>
      <p className="teach__citation">{line}</p>
      <div className="wrap">
        <CopyText text={texts.copyLine} copied={texts.copied} content={() => line} />
        <Button icon={<Icon name="save" />} onClick={() => downloadBlob(new Blob([citation]), 'CITATION.cff')}>
          CITATION.cff
        </Button>
      </div>
    </section>
  );
}

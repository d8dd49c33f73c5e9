import { useTexts } from '../i18n';
import { Dialog, PanelBody } from '../ui';
import { LazyLectureDownloads } from './lazy-lecture-components';

interface DownloadsDialogProps {
  readonly title: string;
  /** Of the lecture. */
  readonly address: string;
  readonly onClose: () => void;
}

export function DownloadsDialog({ title, address, onClose }: DownloadsDialogProps) {
  return (
    <Dialog title={title} closeLabel={useTexts().app.close} onClose={onClose}>
      <PanelBody label={title}>
        <LazyLectureDownloads address={address} />
      </PanelBody>
    </Dialog>
  );
}

import { useTexts } from '../i18n';
import { Dialog, PanelBody } from '../ui';
import { LazyLectureDownloads } from './lazy-lecture-components';
import type { LectureDownloadsProps } from './slides/LectureDownloads';

interface DownloadsDialogProps extends LectureDownloadsProps {
  readonly title: string;
  readonly onClose: () => void;
}

export function DownloadsDialog({ title, onClose, ...lecture }: DownloadsDialogProps) {
  return (
    <Dialog title={title} closeLabel={useTexts().app.close} onClose={onClose}>
      <PanelBody label={title}>
        <LazyLectureDownloads {...lecture} />
      </PanelBody>
    </Dialog>
  );
}

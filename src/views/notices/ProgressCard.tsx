import { NOTICE_TEXTS, useTexts } from '../../i18n';
import { Button } from '../../ui';
import { NoticeBox } from './NoticeBox';

interface ProgressCardProps {
  readonly label: string;
  /** From 0 to 1. */
  readonly share: number;
  readonly onCancel: () => void;
}

export function ProgressCard({ label, share, onCancel }: ProgressCardProps) {
  const { saving } = useTexts(NOTICE_TEXTS);
  return (
    <NoticeBox>
      <p>{label}</p>
      <progress className="saving__bar" aria-label={label} value={share} />
      <span className="saving__share">{saving.share(share)}</span>
      <Button onClick={onCancel}>{saving.cancel}</Button>
    </NoticeBox>
  );
}

import '../../views/notices/notices.css';
import { NEW_VERSION_TEXTS, useTexts } from '../../i18n';
import { Button, Icon, IconButton } from '../../ui';
import { NoticeBox } from '../../views/notices/NoticeBox';

export interface NewVersionOfferProps {
  readonly onAccept: () => void;
  readonly onDismiss: () => void;
}

export function NewVersionOffer({ onAccept, onDismiss }: NewVersionOfferProps) {
  const texts = useTexts(NEW_VERSION_TEXTS);
  return (
    <NoticeBox>
      <p>{texts.text}</p>
      <Button onClick={onAccept}>{texts.reload}</Button>
      <IconButton label={texts.later} tip="end" icon={<Icon name="close" />} onClick={onDismiss} />
    </NoticeBox>
  );
}

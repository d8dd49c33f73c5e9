import { NoticeBox } from '../../views/notices/NoticeBox';
import '../../views/notices/notices.css';
import './version.css';
import { NEW_VERSION_TEXTS, useTexts } from '../../i18n';
import { dismissSaveWarning } from '../../store/failed-saves';
import { Icon, IconButton } from '../../ui';

/** Warns, on any page, that the reader's work exists only in memory. */
export function FailedSaveWarning() {
  const { app } = useTexts();
  const { notSaved } = useTexts(NEW_VERSION_TEXTS);
  return (
    <div className="newer" role="alert">
      <NoticeBox>
        <p>{notSaved}</p>
        <IconButton label={app.close} tip="end" icon={<Icon name="close" />} onClick={dismissSaveWarning} />
      </NoticeBox>
    </div>
  );
}

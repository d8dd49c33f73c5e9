import { NoticeBox } from '../../views/notices/NoticeBox';
import '../../views/notices/notices.css';
import './version.css';
import { useEffect } from 'react';
import { NEW_VERSION_TEXTS, useTexts } from '../../i18n';
import { checkStorage } from '../../store/lasting-storage';
import { announceRef } from '../../ui/announcer';

/**
 * Says why the browser is about to ask for persistent storage, and then asks. A browser that decides by itself answers
 * before the notice has faded in.
 */
export function StorageRequest() {
  const { keepWork } = useTexts(NEW_VERSION_TEXTS);
  useEffect(() => void checkStorage('persist'), []);
  return (
    <div className="newer newer--storage">
      <NoticeBox>
        <p ref={announceRef}>{keepWork}</p>
      </NoticeBox>
    </div>
  );
}

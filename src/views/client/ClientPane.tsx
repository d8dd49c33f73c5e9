import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { CLIENT_TEXTS, useTexts } from '../../i18n';
import { useAppStore, useFrameSelector } from '../../store';
import { Icon, IconButton } from '../../ui';
import { RecentOperations } from './RecentOperations';

const ROWS = 4;

export function ClientPane() {
  const texts = useTexts().app;
  const words = useTexts(CLIENT_TEXTS);
  const store = useAppStore();
  const hasClients = useFrameSelector(useCallback((frame: Frame) => frame.clients.length > 0, []));
  return (
    <section className="client" aria-label={texts.regions.client}>
      <div className="client__head row apart">
        <h2>{texts.client.title}</h2>
        {hasClients ? (
          <IconButton
            label={words.more}
            tip="end"
            aria-haspopup="dialog"
            icon={<Icon name="more" />}
            onClick={() => store.showPanel('write')}
          />
        ) : null}
      </div>
      {hasClients ? <RecentOperations count={ROWS} /> : <p className="quiet">{words.noClients}</p>}
    </section>
  );
}

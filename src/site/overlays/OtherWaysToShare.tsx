import type { ReactNode } from 'react';
import { hasSpeakerNotes } from '../../engine/share/for-audience';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { CurrentStateQrCode } from '../../presenting/qr/CurrentStateQrCode';
import { type UiCommandId, uiCommandById, useAppState, useAppStore } from '../../store';
import { uiCommandContextOf } from '../../store/commands/command-hooks';
import { downloadRun } from '../../store/commands/download-run';
import { ExportOptions } from '../../tools/export/ExportOptions';
import { Button, Icon } from '../../ui';

export interface OtherWaysToShareProps {
  /** The full link to this run at this time, or null if it isn't available. */
  readonly address: string | null;
  /** A note to show above the buttons that save files. */
  readonly fileNote: ReactNode;
}

/** The sections of the share panel below the link: images and video, text to copy, a QR code, and files. */
export function OtherWaysToShare({ address, fileNote }: OtherWaysToShareProps) {
  const store = useAppStore();
  const { actions } = useTexts();
  const texts = useTexts(DIALOG_TEXTS).app;
  const hasNotes = useAppState(({ session }) => hasSpeakerNotes(session.run));
  const run = (id: UiCommandId) => uiCommandById(id).run(uiCommandContextOf(store));
  return (
    <>
      {address === null ? null : <ExportOptions address={address} />}
      <h3>{texts.share.qr}</h3>
      <p>{texts.share.qrIntro}</p>
      <CurrentStateQrCode tooLong={texts.share.qrTooLong} />
      <h3>{texts.share.files}</h3>
      <p>{texts.share.filesIntro}</p>
      {fileNote}
      <div className="wrap">
        <Button icon={<Icon name="save" />} onClick={() => run('saveRun')}>
          {actions.saveRun.label}
        </Button>
        {hasNotes && (
          <Button icon={<Icon name="save" />} onClick={() => downloadRun(store, true)}>
            {texts.share.saveWithNotes}
          </Button>
        )}
        <Button icon={<Icon name="save" />} onClick={() => run('saveTrace')}>
          {actions.saveTrace.label}
        </Button>
        <Button icon={<Icon name="open" />} onClick={() => run('open')}>
          {actions.open.label}
        </Button>
      </div>
    </>
  );
}

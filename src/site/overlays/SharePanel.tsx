import { useEffect, useState } from 'react';
import { hasSpeakerNotes } from '../../engine/share/for-audience';
import { DIALOG_TEXTS, languageSuffix, RECORDING_TEXTS, useTexts } from '../../i18n';
import { CurrentStateQrCode } from '../../presenting/qr/CurrentStateQrCode';
import { type UiCommandId, uiCommandById, useAppState, useAppStore } from '../../store';
import { uiCommandContextOf, useIsViewingRecording } from '../../store/commands/command-hooks';
import { LoadBoundary } from '../../store/loading/LoadBoundary';
import { lazyComponent } from '../../store/loading/lazy-component';
import type { ExportOptionsProps } from '../../tools/export/ExportOptions';
import { Button, Icon } from '../../ui';

/** The single-file build has no embed page. */
const IS_SINGLE_FILE = import.meta.env.MODE === 'single';

/** Explains that a recording can only be shared as a file. */
function NoLink() {
  return <p>{useTexts(RECORDING_TEXTS).noLink}</p>;
}

/** The link to this run at the current time, and downloads of the run and its trace. */
export function SharePanel() {
  const store = useAppStore();
  const { actions, app } = useTexts();
  const texts = useTexts(DIALOG_TEXTS).app;
  const run = (id: UiCommandId) => uiCommandById(id).run(uiCommandContextOf(store));
  const [copiedText, setCopiedText] = useState<string | null>(null);
  const [link, setLink] = useState(() => store.address());
  const { run: shared, branches } = useAppState((state) => state.session);
  const time = useAppState((state) => state.playback.time);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the run and the instant may change while the panel is open.
  useEffect(() => {
    store.link().then(setLink, () => undefined);
  }, [store, shared, time]);
  const address = link === null ? '' : `${location.href.split('#')[0]}${link}`;
  const copied = copiedText === address;
  const copy = () => {
    navigator.clipboard?.writeText(address).then(
      () => setCopiedText(address),
      () => setCopiedText(null),
    );
  };
  if (useIsViewingRecording()) return <NoLink />;
  const oneBranch = branches.length === 0 ? null : <p>{texts.share.oneBranch}</p>;
  return (
    <div className="panel-stack">
      <p>{texts.share.intro}</p>
      {hasSpeakerNotes(shared) ? <p>{texts.share.withNotes}</p> : null}
      {oneBranch}
      <textarea
        translate="no"
        className="input address"
        aria-label={texts.share.address}
        readOnly
        rows={3}
        value={address}
        onFocus={(event) => event.target.select()}
      />
      <div className="wrap">
        <Button
          variant="primary"
          icon={<Icon name={copied ? 'check' : 'share'} />}
          disabled={link === null}
          onClick={copy}
        >
          {copied ? app.header.copied : app.header.copy}
        </Button>
        {link === null || IS_SINGLE_FILE || shared.config.code !== undefined ? null : (
          <a className="button button--outline" href={`#embed&${link.slice(1)}`}>
            {texts.share.embed}
          </a>
        )}
        <span className="unseen" role="status">
          {copied ? app.header.copied : ''}
        </span>
      </div>
      <PreviewLink />
      {link === null ? null : <Copies address={address} />}
      <h3>{texts.share.qr}</h3>
      <p>{texts.share.qrIntro}</p>
      <LoadBoundary fallback={() => <div className="qr-place" />}>
        <CurrentStateQrCode tooLong={texts.share.qrTooLong} />
      </LoadBoundary>
      <h3>{texts.share.files}</h3>
      <p>{texts.share.filesIntro}</p>
      {oneBranch}
      <div className="wrap">
        <Button icon={<Icon name="save" />} onClick={() => run('saveRun')}>
          {actions.saveRun.label}
        </Button>
        <Button icon={<Icon name="save" />} onClick={() => run('saveTrace')}>
          {actions.saveTrace.label}
        </Button>
        <Button icon={<Icon name="open" />} onClick={() => run('open')}>
          {actions.open.label}
        </Button>
      </div>
    </div>
  );
}

/** The options for copying the state and exporting pictures and videos, which load with the panel. */
const Copies = lazyComponent<ExportOptionsProps>(
  async () => (await import('../../tools/export/ExportOptions')).ExportOptions,
);

/** Preview pages exist only on the hosted site. */
const IS_HOSTED = import.meta.env.PROD && import.meta.env.MODE !== 'single' && location.protocol.startsWith('http');

/** A link that other sites can preview with a picture. Only scenarios have one. */
function PreviewLink() {
  const { share } = useTexts(DIALOG_TEXTS).app;
  const { language } = useTexts();
  const scenario = useAppState((state) => state.session.scenario);
  if (scenario === null || !IS_HOSTED) return null;
  const page = `s/${scenario}${languageSuffix(language)}.html`;
  return (
    <>
      <h3>{share.preview}</h3>
      <p>{share.previewIntro}</p>
      <textarea
        translate="no"
        className="input address"
        aria-label={share.preview}
        readOnly
        rows={2}
        value={new URL(page, location.href.split(/[?#]/)[0]).href}
        onFocus={(event) => event.target.select()}
      />
    </>
  );
}

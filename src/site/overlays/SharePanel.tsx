import { useEffect, useState } from 'react';
import { hasSpeakerNotes } from '../../engine/share/for-audience';
import { DIALOG_TEXTS, languageSuffix, RECORDING_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { shareableUrl } from '../../store/address/url-writer';
import { useIsViewingRecording } from '../../store/commands/command-hooks';
import { leavesOutBranch } from '../../store/comparison-actions';
import { lazyComponent } from '../../store/loading/lazy-component';
import { Button, Icon } from '../../ui';
import { PrivateLink } from '../../views/PrivateLink';
import type { OtherWaysToShareProps } from './OtherWaysToShare';

/** The single-file build has no embed page. */
const IS_SINGLE_FILE = import.meta.env.MODE === 'single';

/** Explains that a recording can only be shared as a file. */
function NoLink() {
  return <p>{useTexts(RECORDING_TEXTS).noLink}</p>;
}

/** The link to this run at the current time, followed by the other ways to share it. */
export function SharePanel() {
  const store = useAppStore();
  const { app, actions } = useTexts();
  const texts = useTexts(DIALOG_TEXTS).app;
  const [copiedText, setCopiedText] = useState<string | null>(null);
  const [link, setLink] = useState(() => store.address());
  const { run: shared, branches } = useAppState((state) => state.session);
  const time = useAppState((state) => state.playback.time);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the run and the instant may change while the panel is open.
  useEffect(() => {
    store.link().then(setLink, () => undefined);
  }, [store, shared, time]);
  const address = link === null ? '' : shareableUrl(link);
  const withNotes = `${address.split('#')[0]}${link}`;
  const copied = copiedText === address;
  const copy = (text: string) => {
    navigator.clipboard?.writeText(text).then(
      () => setCopiedText(text),
      () => setCopiedText(null),
    );
  };
  if (useIsViewingRecording()) return <NoLink />;
  const isPartial = link !== null && leavesOutBranch(store.getState(), link);
  const isWhole = branches.length <= Number(link?.includes('&beside=') ?? 0);
  const oneBranch = isPartial ? (
    <p className="warning">{texts.share.onlyOneFits}</p>
  ) : isWhole ? null : (
    <p>{texts.share.oneBranch}</p>
  );
  return (
    <div className="panel-stack">
      <p>{texts.share.intro}</p>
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
          onClick={() => copy(address)}
        >
          {copied ? app.header.copied : app.header.copy}
        </Button>
        {link !== null && hasSpeakerNotes(shared) && (
          <Button icon={<Icon name={copiedText === withNotes ? 'check' : 'share'} />} onClick={() => copy(withNotes)}>
            {copiedText === withNotes ? app.header.copied : texts.share.withNotes}
          </Button>
        )}
        <span className="unseen" role="status">
          {copied ? app.header.copied : ''}
        </span>
      </div>
      <h3>{texts.share.figure}</h3>
      <p>{texts.share.figureIntro}</p>
      <div className="wrap">
        <Button onClick={() => store.showPanel('makeFigure')}>{actions.makeFigure.label}</Button>
        {link === null || IS_SINGLE_FILE || shared.config.code !== undefined ? null : (
          <PrivateLink href={`#embed&${link.slice(1)}`}>{texts.share.embed}</PrivateLink>
        )}
      </div>
      <PreviewLink />
      <LazyOtherWays address={link === null ? null : address} fileNote={oneBranch} />
    </div>
  );
}

/** Loaded as a whole, because a section that arrived later would move the buttons below it as the reader clicks. */
const LazyOtherWays = lazyComponent<OtherWaysToShareProps>(
  async () => (await import('./OtherWaysToShare')).OtherWaysToShare,
);

/** Every built site has the scenarios' preview pages, but the single file doesn't. */
const IS_HOSTED = import.meta.env.PROD && !IS_SINGLE_FILE && location.protocol.startsWith('http');

/** A link that other sites can preview with a picture. Only Raft's scenarios, whose names have no prefix, have one. */
function PreviewLink() {
  const { share } = useTexts(DIALOG_TEXTS).app;
  const { language } = useTexts();
  const scenario = useAppState((state) => state.session.scenario);
  if (scenario === null || scenario.includes('/') || !IS_HOSTED) return null;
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

import { useEffect, useState } from 'react';
import { hasSpeakerNotes } from '../../engine/share/for-audience';
import { DIALOG_TEXTS, languageSuffix, RECORDING_TEXTS, useTexts } from '../../i18n';
import { canBecomeFigure } from '../../steps/drafts/why-no-steps';
import { useAppState, useAppStore } from '../../store';
import { shareableUrl } from '../../store/address/url-writer';
import { useIsViewingRecording } from '../../store/commands/command-hooks';
import { leavesOutBranch } from '../../store/comparison-actions';
import { lazyComponent } from '../../store/loading/lazy-component';
import { Button } from '../../ui';
import { CodeToCopy } from '../../views/CodeToCopy';
import { CopyText } from '../../views/CopyLink';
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
  const [link, setLink] = useState(() => store.address());
  const { run: shared, trace, branches } = useAppState((state) => state.session);
  const time = useAppState((state) => state.playback.time);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the run and the instant may change while the panel is open.
  useEffect(() => {
    store.link().then(setLink, () => undefined);
  }, [store, shared, time]);
  const address = link === null ? '' : shareableUrl(link);
  const withNotes = `${address.split('#')[0]}${link}`;
  const canEmbed = !IS_SINGLE_FILE && shared.config.code === undefined;
  const hasFigure = canBecomeFigure(trace);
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
      <CodeToCopy name={texts.share.address} text={address} labels={app.header} />
      {link !== null && hasSpeakerNotes(shared) && (
        <CopyText icon="share" text={texts.share.withNotes} copied={app.header.copied} content={() => withNotes} />
      )}
      {(hasFigure || canEmbed) && (
        <>
          <h3>{hasFigure ? texts.share.figure : texts.share.inPage}</h3>
          {hasFigure && <p>{texts.share.figureIntro}</p>}
          <div className="wrap">
            {hasFigure && <Button onClick={() => store.showPanel('makeFigure')}>{actions.makeFigure.label}</Button>}
            {canEmbed && link !== null && (
              <PrivateLink href={`#embed&${link.slice(1)}`}>{texts.share.embed}</PrivateLink>
            )}
          </div>
        </>
      )}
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
      <CodeToCopy name={share.preview} variant="outline" text={new URL(page, location.href.split(/[?#]/)[0]).href} />
    </>
  );
}

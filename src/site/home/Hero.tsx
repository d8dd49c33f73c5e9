import { type FormEvent, useCallback, useMemo, useRef, useState } from 'react';
import { LazyMainLinks } from '../../activities/progress/LazyNextStepLink';
import type { Action, Run } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { HOME_TEXTS, useTexts } from '../../i18n';
import type { StageSelectionTarget } from '../../picture/stage/stage-types';
import { type ClusterMove, clusterMovesAt, lookTheSame, serverMoveAt } from '../../steps/cluster-actions';
import {
  importLinkCodec,
  unusedNumber,
  useAppState,
  useAppStore,
  useFrameSelector,
  valuesWrittenIn,
} from '../../store';
import { serializeAddress } from '../../store/address/serialize-address';
import { navigate, shareableUrl } from '../../store/address/url-writer';
import { chapterAddress, FIRST_VOTE, TOUR_ADDRESS, withSandboxOrigin } from '../../store/route';
import { hasProgress, storeWord } from '../../store/stored-keys';
import { Button, Icon, IconButton } from '../../ui';
import { announceRef } from '../../ui/announcer';
import { LiveStage, type LiveStageProps } from '../../views/LiveStage';
import { PageHeading } from '../../views/layout/PageHeading';
import { MoveButton } from '../../views/MoveButton';
import { ClickServerHint } from './ClickServerHint';
import type { HomeNarrationEvent } from './home-narration';
import { HOME_VIEW, storeWordAction, withOneKey } from './home-page-run';
import { useHomeDemo } from './useHomeDemo';
import { useHomeNarration } from './useHomeNarration';

/** The longest word that fits beside a server. */
const WORD_MAX = 12;

/** The headline, next to a cluster that stores the reader's word. */
export function Hero({ isLost, isShared }: { readonly isLost: boolean; readonly isShared: boolean }) {
  const texts = useTexts(HOME_TEXTS);
  return (
    <section className="hero">
      <div className="hero__text">
        <PageHeading className="hero__title">{texts.title}</PageHeading>
        <p className="hero__about">{isLost ? texts.noLink : texts.about}</p>
      </div>
      <Cluster isShared={isShared} />
      <WaysOn />
    </section>
  );
}

/** The text field in which the reader enters a word. */
function WordField({ onWord }: { readonly onWord: (word: string, key: number) => void }) {
  const store = useAppStore();
  const texts = useTexts(HOME_TEXTS);
  const used = valuesWrittenIn(useAppState(({ session }) => session.run));
  const [word, setWord] = useState<string | null>(null);
  const suggestion = texts.suggestions.find((one) => !used.includes(one)) ?? unusedNumber(used, 1);
  const field = useRef<HTMLInputElement>(null);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const said = (word ?? suggestion).trim();
    if (said === '') {
      field.current?.focus();
      return;
    }
    const keys = store.getState().session.run.actions.filter(({ action }) => action.type === 'clientRequest').length;
    onWord(said, keys + 1);
    storeWord(said);
    setWord(null);
    // On phones, close the keyboard, which covers the cluster.
    if (matchMedia('(pointer: coarse)').matches) field.current?.blur();
  };
  return (
    <form className="hero__form" onSubmit={submit}>
      <input
        ref={field}
        className="input"
        aria-label={texts.word}
        value={word ?? suggestion}
        maxLength={WORD_MAX}
        autoComplete="off"
        onChange={({ target }) => {
          setWord(target.value);
          storeWord(target.value);
        }}
        onFocus={({ target }) => target.select()}
      />
      <Button type="submit" variant="plain">
        {texts.tell}
      </Button>
    </form>
  );
}

/** Links to the tour (or to what's next, for a returning reader), to its first vote, and to this cluster in the sandbox. */
function WaysOn() {
  const store = useAppStore();
  const texts = useTexts(HOME_TEXTS);
  const { tour } = useTexts().pages;
  const openSandbox = () => {
    // The run has no tricks to end, and handing it over would keep the reader from undoing their moves.
    const run = withOneKey(store.getState().session.run as Run);
    importLinkCodec().then(
      (links) => navigate(withSandboxOrigin(serializeAddress(run, store.time(), links), { home: true })),
      () => navigate('#play'),
    );
  };
  return (
    <div className="hero__ways">
      {hasProgress() ? (
        <LazyMainLinks />
      ) : (
        <a className="button button--primary" href={TOUR_ADDRESS}>
          {tour.title}
        </a>
      )}
      <a className="button button--plain" href={chapterAddress(FIRST_VOTE)}>
        {texts.vote}
      </a>
      <Button variant="plain" onClick={openSandbox}>
        {texts.sandbox}
      </Button>
    </div>
  );
}

function Cluster({ isShared }: { readonly isShared: boolean }) {
  const store = useAppStore();
  const stays = useRef(false);
  const narration = useHomeNarration(stays);
  const hero = useTexts(HOME_TEXTS);
  const playing = useAppState((state) => state.playback.playing);
  const demo = useHomeDemo(narration, isShared);
  const movesAt = useCallback((frame: Frame) => clusterMovesAt(store.getState().session.trace, frame), [store]);
  const [crash, restart, network] = useFrameSelector(movesAt, lookTheSame);
  const act = (action: Action) => {
    stays.current = false;
    store.act(action);
    store.play();
  };
  const onMove = ({ actions }: ClusterMove) => act(actions[0]);
  const saying = narration?.event;
  const isStuck = saying !== undefined && saying.up * 2 <= saying.all;
  // There's room for one of the two. The crash comes first, for as long as there's a leader that can commit.
  const next = isStuck || crash.refusal ? restart : crash;
  // TypeScript can't tell that the text function for this event type accepts this event, so it needs a cast.
  const sentence =
    saying === undefined ? '' : (hero.say[saying.type] as (saying: HomeNarrationEvent) => string)(saying);
  const isInvited = isStuck || (saying?.type === 'kept' && saying.isFirst);
  const overlay: LiveStageProps['overlay'] = (layout) =>
    isInvited && (
      <ClickServerHint
        layout={layout}
        server={Number(next.target)}
        label={next === crash ? hero.crashMe : hero.restartMe}
      />
    );
  const deletedAt = saying?.type === 'replaced' ? narration?.at : undefined;
  const view = useMemo(() => ({ ...HOME_VIEW, deletedAt }), [deletedAt]);
  const select = (target: StageSelectionTarget | null) => {
    if (target?.type === 'server')
      onMove(serverMoveAt(store.getState().session.trace, store.frame(), target.id, 'crash'));
  };
  return (
    <section
      id="stage"
      className="hero__live"
      aria-label={hero.stage}
      tabIndex={-1}
      onClickCapture={demo.stop}
      onFocusCapture={demo.stop}
    >
      <div className="hero__stage">
        <LiveStage view={view} selection={null} onSelect={select} overlay={overlay} />
      </div>
      {/* The demo never ends, so it would keep interrupting a screen reader. */}
      <p className="hero__say" ref={demo.isRunning ? undefined : announceRef}>
        {sentence}
      </p>
      <div className="hero__next">
        <MoveButton move={next} onMove={onMove} />
        <MoveButton move={network} onMove={() => onMove(movesAt(store.frame())[2])} />
        <WordField onWord={(word, key) => act(storeWordAction(word, key))} />
        <div className="hero__more">
          {demo.isRunning ? null : <ShareButton />}
          <IconButton
            tip="end"
            variant={playing ? 'plain' : 'outline'}
            label={playing ? hero.pause : hero.play}
            icon={<Icon name={playing ? 'pause' : 'play'} />}
            onClick={() => {
              stays.current = true;
              store.toggle();
            }}
          />
        </div>
      </div>
    </section>
  );
}

/** Copies a link that replays the run. It appears once the run has a crash or a partition. */
function ShareButton() {
  const store = useAppStore();
  const { app } = useTexts();
  const hero = useTexts(HOME_TEXTS);
  const run = useAppState((state) => state.session.run);
  const [sent, setSent] = useState<object | null>(null);
  if (!run.actions.some(({ action }) => action.type === 'crash' || action.type === 'partition')) return null;
  const send = async () => {
    const link = `#home&${(await store.link()).slice(1).replace(/&t=.*/, '')}`;
    try {
      await navigator.clipboard.writeText(shareableUrl(link));
      setSent(run);
    } catch {
      navigate(link);
    }
  };
  const isSent = sent === run;
  return (
    <>
      <IconButton
        tip="end"
        label={isSent ? app.header.copied : hero.send}
        icon={<Icon name={isSent ? 'check' : 'share'} />}
        onClick={send}
        onBlur={() => setSent(null)}
      />
      <span className="unseen" role="status">
        {isSent ? hero.sent : ''}
      </span>
    </>
  );
}

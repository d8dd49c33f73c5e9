import { type FormEvent, type ReactNode, type RefObject, useCallback, useMemo, useRef, useState } from 'react';
import { LazyMainLinks } from '../../activities/progress/LazyNextStepLink';
import type { Action, Run } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { leadersOf } from '../../engine/trace/reach';
import { HOME_TEXTS, useTexts } from '../../i18n';
import type { StageSelectionTarget } from '../../picture/stage/stage-types';
import type { StageView } from '../../picture/stage/stage-view';
import { type ClusterMove, crashOrRestart, moveOnServer, partitionOrHeal } from '../../steps/cluster-actions';
import { type AppStore, unusedNumber, useAppState, useAppStore, useFrameSelector, valuesWrittenIn } from '../../store';
import { continueInSandbox } from '../../store/address/continue-in-sandbox';
import { navigate, shareableUrl } from '../../store/address/url-writer';
import { chapterAddress, FIRST_VOTE, TOUR_ADDRESS } from '../../store/route';
import { hasProgress, storeWord } from '../../store/stored-keys';
import { Button, Icon, IconButton } from '../../ui';
import { announceRef } from '../../ui/announcer';
import { LiveStage, type LiveStageProps } from '../../views/LiveStage';
import { PageHeading } from '../../views/layout/PageHeading';
import { MoveButton } from '../../views/MoveButton';
import { ClickServerHint } from './ClickServerHint';
import { type HomeNarrationEvent, isPartitioned } from './home-narration';
import { storeWordAction, withOneKey } from './home-page-run';
import { useHomeDemo } from './useHomeDemo';
import { useHomeNarration } from './useHomeNarration';

/** The longest word that fits beside a server. */
const WORD_MAX = 12;

/** A minimal view, in which a server is just a circle that stores words. */
const VIEW: StageView = {
  arrangement: 'ring',
  entries: 3,
  look: 'home',
  without: ['values', 'verdicts', 'indexes', 'keys'],
};

/** The headline, next to a cluster that stores the reader's word. */
export function Hero({ isLost, isShared }: { readonly isLost: boolean; readonly isShared: boolean }) {
  const store = useAppStore();
  const texts = useTexts(HOME_TEXTS);
  const stays = useRef(false);
  const act = (action: Parameters<AppStore['act']>[0]) => {
    stays.current = false;
    store.act(action);
    store.play();
  };
  return (
    <section className="hero">
      <div className="hero__text">
        <PageHeading className="hero__title">{texts.title}</PageHeading>
        <p className="hero__about">{isLost ? texts.noLink : texts.about}</p>
      </div>
      <Cluster stays={stays} isShared={isShared} onAct={act}>
        <WordField onWord={(word, key) => act(storeWordAction(word, key))} />
      </Cluster>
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
    // The link opens the cluster as it is now, including what the user did.
    const taken = { run: withOneKey(store.getState().session.run as Run), time: store.time() };
    continueInSandbox(taken, { home: true }).catch(() => {
      navigate('#play');
    });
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

/** The action that the caption invites the reader to take next. */
interface SuggestedAction {
  readonly type: 'crash' | 'restart';
  readonly server: number;
  /** Set if this is a secondary action, because entering a word is the primary one. */
  readonly isSecond?: true;
}

function nextOf(saying: HomeNarrationEvent, frame: Frame): SuggestedAction | null {
  const { servers } = frame;
  const ids = (isDown: boolean) =>
    servers.filter(({ status }) => (status === 'crashed') === isDown).map(({ id }) => id);
  if (saying.type === 'leads') return { type: 'crash', server: saying.server, isSecond: true };
  const isWhole = saying.up === saying.all;
  if (saying.type === 'kept' && isWhole && !isPartitioned(frame)) return { type: 'crash', server: saying.leader };
  if (saying.up * 2 <= saying.all) return { type: 'restart', server: ids(true)[0] };
  const isOpen = saying.type === 'down' || (['elected', 'kept'].includes(saying.type) && !isWhole);
  const leads = (id: number) =>
    servers[id - 1].role === 'leader' || (saying.type === 'elected' && saying.server === id);
  const follower = ids(false).find((id) => !leads(id));
  if (isOpen && follower !== undefined) return { type: 'crash', server: follower };
  const leader = saying.type === 'elected' ? saying.server : leadersOf(frame).at(0)?.id;
  if (leader !== undefined) return { type: 'crash', server: leader, isSecond: true };
  const [crashed] = ids(true);
  return crashed === undefined ? null : { type: 'restart', server: crashed, isSecond: true };
}

interface ClusterProps {
  readonly stays: RefObject<boolean>;
  readonly isShared: boolean;
  readonly onAct: (action: Action) => void;
  /** Shown beside the button that crashes or restarts a server. */
  readonly children: ReactNode;
}

function Cluster({ stays, isShared, onAct, children }: ClusterProps) {
  const store = useAppStore();
  const { narration, words } = useHomeNarration(stays);
  const texts = useTexts();
  const hero = useTexts(HOME_TEXTS);
  const playing = useAppState((state) => state.playback.playing);
  const down = useFrameSelector(
    useCallback((frame: Frame) => frame.servers.filter(({ status }) => status === 'crashed').map(({ id }) => id), []),
    isSameList,
  );
  const demo = useHomeDemo(narration, isShared);
  useFrameSelector(isPartitioned);
  const onMove = ({ actions }: ClusterMove) => onAct(actions[0]);
  const saying = narration?.event;
  const next = saying === undefined ? null : nextOf(saying, store.frame());
  // TypeScript can't tell that the text function for this event type accepts this event, so it needs a cast.
  const sentence =
    saying === undefined ? '' : (hero.say[saying.type] as (saying: HomeNarrationEvent) => string)(saying);
  const overlay: LiveStageProps['overlay'] = (layout) =>
    next === null || next.isSecond || (demo.isRunning && down.length > 0) ? null : (
      <ClickServerHint
        layout={layout}
        server={next.server}
        label={next.type === 'crash' ? hero.crashMe : hero.restartMe}
      />
    );
  const deletedAt = saying?.type === 'replaced' ? narration?.at : undefined;
  const view = useMemo(() => ({ ...VIEW, deletedAt }), [deletedAt]);
  const select = (target: StageSelectionTarget | null) => {
    if (target?.type === 'server') onMove(crashOrRestart(store.frame(), target.id));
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
        <div className="hero__go">
          {next && <MoveButton move={moveOnServer(next.type, next.server)} onMove={onMove} />}
        </div>
        <MoveButton
          className="hero__network"
          move={partitionOrHeal(store.frame())}
          onMove={() => onMove(partitionOrHeal(store.frame()))}
        />
        {children}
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
      <ul className="unseen">
        {words.map((stored, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the index is the server.
          <li key={i}>
            {texts.common.server(i + 1)} {hero.stored(stored.map(({ text }) => text))}
          </li>
        ))}
      </ul>
    </section>
  );
}

const isSameList = (a: readonly number[], b: readonly number[]): boolean => a.join() === b.join();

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

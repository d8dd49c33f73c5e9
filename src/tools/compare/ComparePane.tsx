import './compare.css';
import { useEffect, useMemo } from 'react';
import { flushSync } from 'react-dom';
import { lastActionTime } from '../../engine/sim';
import type { ComparedRuns } from '../../engine/trace/compare/compared-runs';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { estimateTextWidth } from '../../picture/primitives/geometry';
import { type AppState, branchesOf, latestViolationAt, useAppState, useAppStore } from '../../store';
import { frameSourceAtPlayhead, useThrottledFrame } from '../../store/playback/synced-frame-source';
import { Button, Icon, IconButton, onSingleClick } from '../../ui';
import { announceRef } from '../../ui/announcer';
import { ByHand } from '../../views/by-hand/ByHand';
import { QuickActions } from '../../views/QuickActions';
import { RunStage } from '../../views/RunStage';
import { useCutGestures } from '../../views/useCutGestures';
import { useStageMenu } from '../../views/useStageMenu';
import { SideTrack } from './SideTrack';
import { sideView } from './side-view';
import { useComparedRuns, useSideTitles } from './useComparison';
import { useSideCaption, useSideNote } from './useSideCaption';

/** The reader's run and another one, side by side over one play head and one row of actions. */
export function ComparePane() {
  const store = useAppStore();
  const texts = useTexts(DIALOG_TEXTS).comparison;
  const runs = useComparedRuns();
  const isNew = useAppState(({ view }) => view.comparison?.isNew === true);
  const isNearMiss = useAppState(({ view }) => view.comparison?.luck !== undefined);
  const { nearMiss, contrast } = runs ?? {};
  const scene = contrast?.scene;
  useEffect(() => {
    if (isNew && scene !== undefined) store.playDifference(scene);
  }, [store, isNew, scene]);
  useEffect(() => {
    if (!isNearMiss || runs !== null) return;
    store.closeComparison();
    store.notify({ type: 'badLink', part: 'luck', error: null });
  }, [store, isNearMiss, runs]);
  // The link or button that opened the comparison is gone.
  useEffect(() => focusStage(), []);
  return (
    <main className={isNearMiss ? 'compare compare--near-miss' : 'compare'}>
      {isNearMiss && (
        <h2 className="compare__what-if" ref={announceRef}>
          {nearMiss && texts.nearMiss.whatIf(nearMiss)}
        </h2>
      )}
      <div className="compare__tools">
        <IconButton
          label={texts.replay}
          tip="end"
          icon={<Icon name="again" />}
          disabled={!scene}
          onClick={() => store.playDifference(scene ?? null)}
        />
        <IconButton label={texts.close} tip="end" icon={<Icon name="close" />} onClick={leave(store.closeComparison)} />
      </div>
      <section id="stage" className="compare__sides" aria-label={texts.region} tabIndex={-1}>
        {runs && !isNew && [0, 1].map((side) => <Side key={side} runs={runs} side={side} />)}
      </section>
      {/* The actions apply to the reader's run, and a near miss doesn't show that run. */}
      {isNearMiss ? (
        <div className="compare__really">
          <p>{nearMiss && texts.nearMiss.really(nearMiss)}</p>
          <Button onClick={leave(store.closeComparison)}>{texts.back}</Button>
        </div>
      ) : (
        <div className="sandbox__actions">
          <QuickActions />
        </div>
      )}
    </main>
  );
}

/** A caption wider than this needs a third line on a phone, so it gets a smaller font. */
const LONG_EMS = 44;

const focusStage = () => document.getElementById('stage')?.focus({ preventScroll: true });

/** Wraps a command that closes the comparison, so that the sandbox's stage gets the focus once it's back. */
const leave = (close: () => void) =>
  onSingleClick(() => {
    flushSync(close);
    focusStage();
  });

/** If the reader's last action replaced later ones, the name of the branch that still has them. */
function branchWithDroppedActions({ view: { notice }, session }: AppState): string | null {
  const kept = notice?.type === 'branchKept' ? branchesOf(session).find(({ id }) => id === notice.branch) : undefined;
  return kept && lastActionTime(kept.run) >= lastActionTime(session.run) ? kept.name : null;
}

interface SideProps {
  readonly runs: ComparedRuns;
  /** 0 for the reader's run, and 1 for the other. */
  readonly side: number;
}

function Side({ runs, side }: SideProps) {
  const store = useAppStore();
  const texts = useTexts(DIALOG_TEXTS).comparison;
  const { labeled } = useTexts().common;
  const title = useSideTitles()[side];
  const trace = runs.traces[side];
  const frame = useThrottledFrame(useMemo(() => frameSourceAtPlayhead(store, trace), [store, trace]));
  const caption = useSideCaption()(runs, side, frame);
  const isOwn = side === 0 && !runs.nearMiss;
  const dropped = useAppState(branchWithDroppedActions);
  const noteOf = useSideNote();
  const note = side === 0 && dropped !== null ? texts.notes.dropped(dropped) : noteOf(runs, side, frame.time);
  const selection = useAppState(({ view }) => (isOwn || view.selection?.type === 'server' ? view.selection : null));
  const { handlers, menu } = useStageMenu();
  const { ref, ...gestures } = useCutGestures();
  // A message's key means nothing in the reader's run unless it was sent there.
  const select: typeof handlers.onSelect = (target) => handlers.onSelect?.(target?.type === 'message' ? null : target);
  const openMenu: typeof handlers.onMenu = (target, anchor) =>
    target.type === 'server' && handlers.onMenu?.(target, anchor);
  const keep = () => store.keepOtherRun(side === 0 ? trace.run : runs.run);
  return (
    <section className="compare__side" aria-label={title}>
      <header>
        <h2 title={title}>{title}</h2>
        <Button
          variant="plain"
          {...(!isOwn && { 'aria-label': labeled(texts.keep, title), title: texts.keepHint })}
          onClick={leave(isOwn ? store.closeComparison : keep)}
        >
          {isOwn ? texts.back : texts.keep}
        </Button>
      </header>
      <div ref={ref} className="compare__stage">
        <RunStage
          title={title}
          trace={trace}
          view={sideView(runs, side, frame)}
          broken={latestViolationAt(trace, frame.time)}
          {...(!runs.nearMiss && { selection, ...gestures, ...handlers })}
          overlay={(layout, columns, marks) =>
            isOwn && <ByHand layout={layout} columns={columns} marks={marks} keepsButtons />
          }
          {...(!runs.nearMiss && !isOwn && { onSelect: select, onMenu: openMenu })}
        />
      </div>
      <SideTrack trace={trace} time={frame.time} />
      {menu}
      <div
        className={`compare__words${estimateTextWidth(caption + note, 1) > LONG_EMS ? ' is-long' : ''}`}
        ref={announceRef}
      >
        <p>
          <span className="unseen">{labeled(title, '')}</span>
          {caption}
        </p>
        {note !== '' && <p className="compare__note">{note}</p>}
      </div>
    </section>
  );
}

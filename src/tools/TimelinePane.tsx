import { type ReactNode, useRef } from 'react';
import type { Violation } from '../engine/invariants/safety-property';
import { SECOND } from '../engine/sim';
import { useTexts } from '../i18n';
import { Timeline } from '../picture/timeline/Timeline';
import { rateForTimeWindowSpan } from '../picture/timeline/timeline-lanes';
import { isComparing, useAppState, useAppStore, useViolationToExplain } from '../store';
import { lazyComponent } from '../store/loading/lazy-component';
import { useFrameSource } from '../store/playback/frame-source-hooks';
import { useSize } from '../ui';
import { usePageLayout } from '../views/layout/layout-hooks';
import { PlaybackControls } from '../views/PlaybackControls';
import type { ProofMarksProps } from '../views/safety/ProofMarks';
import { showOutage } from '../views/show-outage';
import { BookmarkFlags } from './bookmarks/BookmarkFlags';
import { BreakpointBar } from './breakpoints/BreakpointBar';
import { TimelineLoopRange } from './breakpoints/TimelineLoopRange';
import { MoveTicks } from './ticks/MoveTicks';

interface TimelinePaneProps {
  /** Whether to show only the scrubber, without the timeline. */
  readonly low?: boolean;
  /** Whether the page has the Timing panel, which selecting an outage opens. */
  readonly hasTiming?: boolean;
  /** Extra content to show after the playback controls, except in the narrow layout. */
  readonly children?: ReactNode;
}

/** Playback controls, timeline and scrubber. */
export function TimelinePane({ low = false, hasTiming, children }: TimelinePaneProps) {
  const texts = useTexts().app;
  const { form } = usePageLayout();
  if (form === 'narrow') {
    return (
      <section className="time" aria-label={texts.regions.time}>
        <BreakpointBar />
        <PlaybackControls scrubber={<TimelinePicture compact hasTiming={hasTiming} />} />
      </section>
    );
  }
  return (
    <section className="time" aria-label={texts.regions.time}>
      <div className="time__bar">
        <PlaybackControls />
        <BreakpointBar />
        {children}
      </div>
      <TimelinePicture compact={low} hasTiming={hasTiming} />
    </section>
  );
}

/** Only a run with a violation has a proof to mark. */
const ProofMarks = lazyComponent<ProofMarksProps>(
  async () => (await import('../views/safety/ProofMarks')).ProofMarks,
  () => null,
);

const COMPACT = 64;

/** At automatic speed, the scrubber's range grows with the run, up to ten seconds of virtual time. */
const SCRUBBER_RATE = rateForTimeWindowSpan(10 * SECOND);

/** The timeline and the scrubber, sized to the available height. With `compact`, only the scrubber is shown. */
export function TimelinePicture({
  compact = false,
  hasTiming = false,
}: {
  readonly compact?: boolean;
  readonly hasTiming?: boolean;
}) {
  const store = useAppStore();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const source = useFrameSource();
  const trace = useAppState((state) => state.session.trace);
  const rate = useAppState(({ playback }) => (playback.auto && compact ? SCRUBBER_RATE : playback.rate));
  const isPlaying = useAppState(({ playback }) => playback.playing);
  const violation = useViolationToExplain();
  const isLooped = useAppState((state) => state.playback.loop !== null);
  // A near miss doesn't show the reader's run, so that run's moves would contradict the picture.
  const isNearMiss = useAppState(({ view }) => view.comparison?.luck !== undefined);
  // In a comparison, each side has a track of its own.
  const isCompared = useAppState(isComparing);
  const height = compact ? COMPACT : (size?.height ?? 0);
  return (
    <div ref={box} className={compact ? 'time__picture time__picture--compact' : 'time__picture'}>
      {height === 0 ? null : (
        <Timeline
          trace={trace}
          source={source}
          rate={rate}
          isPlaying={isPlaying}
          onSeek={(time) => store.seek(time)}
          height={height}
          compact={compact}
          isPlain={isCompared}
          onOutage={hasTiming ? (outage) => showOutage(store, outage.from) : undefined}
          overlay={(axis, layout) => (
            <>
              {compact && !isNearMiss && <MoveTicks axis={axis} layout={layout} />}
              <BookmarkFlags axis={axis} layout={layout} />
              {violation === null || violation.proof.length === 0 ? null : (
                <ProofMarks violation={violation as Violation} axis={axis} layout={layout} />
              )}
              {isLooped ? <TimelineLoopRange axis={axis} layout={layout} /> : null}
            </>
          )}
        />
      )}
    </div>
  );
}

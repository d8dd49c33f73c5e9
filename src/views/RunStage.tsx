import { useState, useSyncExternalStore } from 'react';
import type { Microseconds } from '../engine/sim';
import { useTexts } from '../i18n';
import { Stage, type StageProps } from '../picture/stage/Stage';
import { StageDescription } from '../picture/stage/StageDescription';
import { detailAt } from '../picture/stage/scene/effects';
import { useAppState, useAppStore } from '../store';
import { useReducedMotion } from './layout/document-hooks';
import { useOtherStage } from './screen-reader/shown-view';

interface RunStageProps extends Omit<StageProps, 'time' | 'texts'> {
  /** The time to show. Defaults to the play head. */
  readonly at?: Microseconds;
  /** An offset that's added to the time, for a run in which everything happens that much later. */
  readonly shift?: Microseconds;
  /** Names the run in the heading of its description. */
  readonly title?: string;
}

/** A stage for one of several runs that share a play head. */
export function RunStage({ trace, at, shift = 0, view, title, ...handlers }: RunStageProps) {
  const store = useAppStore();
  const { app, common, stage } = useTexts();
  useOtherStage();
  const now = () => Math.max(0, (at ?? store.time()) + shift);
  const time = useSyncExternalStore(store.subscribeTime, now, now);
  const isPlaying = useAppState(({ playback }) => playback.playing) && at === undefined;
  const [restedAt, setRestedAt] = useState(time);
  if ((!isPlaying || time < restedAt) && time !== restedAt) setRestedAt(time);
  const animation = isPlaying ? { from: { trace, time: restedAt, view }, lead: 1, settle: 0 } : null;
  const heading = title ? common.labeled(app.regions.describe, title) : app.regions.describe;
  return (
    <>
      <Stage
        trace={trace}
        time={time}
        view={view}
        animation={animation}
        detail={isPlaying && store.speed() > 0 ? detailAt(trace, time, store.speed()) : 'all'}
        {...handlers}
        texts={stage}
        reducedMotion={useReducedMotion()}
      />
      <StageDescription {...{ trace, time, view, isPlaying, heading }} broken={handlers.broken} texts={stage} />
    </>
  );
}

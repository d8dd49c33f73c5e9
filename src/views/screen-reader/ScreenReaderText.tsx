import { memo, useDeferredValue, useEffect, useMemo, useState } from 'react';
import type { Violation } from '../../engine/invariants/safety-property';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { describeMarks } from '../../picture/stage/describe-marks';
import type { StageMoment } from '../../picture/stage/stage-view';
import { useAppState, useAppStore, useLatestViolation } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import { ProtocolTextsProvider } from '../../store/texts/ProtocolTextsProvider';
import { announceRef } from '../../ui/announcer';
import { useSettled } from '../../ui/useSettled';
import { EventSounds } from './EventSounds';
import { SpokenStage } from './SpokenStage';
import { momentOf, useShownView } from './shown-view';

const Headline = lazyComponent<object>(
  async (language) => (await Promise.all([import('../why/Headline'), EXPLANATION_TEXTS.load(language)]))[0].Headline,
  () => null,
);

export interface ScreenReaderProps {
  /** Whether to narrate playback. Set it where no caption on the screen does. */
  readonly announces: boolean;
}

/** Describes the cluster for screen readers. */
export function ScreenReaderText({ announces }: ScreenReaderProps) {
  const protocol = useAppState(({ session }) => session.trace.kit.id);
  return (
    <>
      {/* Pages open their run while rendering, so the inherited texts may still be the previous protocol's. */}
      <ProtocolTextsProvider protocol={protocol}>
        <Description key={protocol} />
      </ProtocolTextsProvider>
      {announces ? <UnseenNarration /> : null}
      {useAppState((state) => state.settings.sound) ? <EventSounds /> : null}
    </>
  );
}

/** How often the description updates during playback, in real milliseconds. */
const UPDATE_INTERVAL = 1000;

/** The current simulated time. It updates immediately while paused, but only once a second during playback. */
function useTimeAtReadingPace(): number {
  const store = useAppStore();
  const pausedAt = useAppState(({ playback }) => (playback.playing ? null : playback.time));
  const [time, setTime] = useState(store.time);
  useEffect(() => {
    if (pausedAt !== null) return;
    // Use animation frames instead of a timer, so that updates stop in a hidden tab.
    let renderedAt = performance.now();
    return store.subscribeFrame(() => {
      if (performance.now() - renderedAt < UPDATE_INTERVAL) return;
      renderedAt = performance.now();
      setTime(store.time());
    });
  }, [store, pausedAt]);
  return pausedAt ?? time;
}

/**
 * How long to wait for the page to paint. This uses a timer, because playback would keep interrupting a deferred
 * render.
 */
const AFTER_PAINT_MS = 50;

function Description() {
  const store = useAppStore();
  const time = useTimeAtReadingPace();
  const revision = useAppState((state) => state.session.revision);
  const broken = useLatestViolation();
  const shown = useShownView();
  // biome-ignore lint/correctness/useExhaustiveDependencies: `momentOf` reads the time and the run from the store.
  const latest = useMemo(() => ({ moment: momentOf(store, shown), broken }), [store, shown, broken, time, revision]);
  const isPagePainted = useDeferredValue(true, false);
  // Building the description recomputes the picture, so wait until the result of the reader's action is painted.
  const painted = useSettled(isPagePainted ? latest : null, AFTER_PAINT_MS);
  const { describe } = useTexts().app.regions;
  return (
    isPagePainted && (
      <section className="unseen" aria-label={describe} data-stale={painted !== latest}>
        {painted && <DescribedMoment {...painted} />}
      </section>
    )
  );
}

const DescribedMoment = memo(
  ({ moment, broken }: { readonly moment: StageMoment; readonly broken: Violation<string> | null }) => {
    const texts = useTexts();
    return (
      <SpokenStage
        picture={describeMarks(moment, { texts: texts.stage, broken })}
        hasIndexes={!moment.view.without?.includes('indexes')}
      />
    );
  },
);

/** Speaks the sentence that the sandbox's caption would show. */
function UnseenNarration() {
  const isPlaying = useAppState(({ playback }) => playback.playing);
  return (
    isPlaying && (
      <div hidden ref={announceRef}>
        <Headline />
      </div>
    )
  );
}

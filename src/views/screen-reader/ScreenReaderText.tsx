import { SECOND } from '../../engine/sim';
import { describeFrameForScreenReader, describeNetwork } from '../../engine/trace/explain/describe-frame';
import { isNarratedInRounds } from '../../engine/trace/explain/protocol-rounds';
import { SCREEN_READER_TEXTS, useTexts } from '../../i18n';
import { describeMarks } from '../../picture/stage/describe-marks';
import type { StagePart } from '../../picture/stage/stage-view';
import { useAnnouncement, useAppState, useAppStore, useLatestViolation } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import { ProtocolTextsProvider } from '../../store/texts/ProtocolTextsProvider';
import { EventSounds } from './EventSounds';
import { Sentences, SpokenStage } from './SpokenStage';
import { useShownView } from './shown-view';

const SpokenRounds = lazyComponent(
  async () => (await import('../explain/ProtocolRoundAnnouncer')).ProtocolRoundAnnouncer,
);

export interface ScreenReaderProps {
  /** Announces events in addition to the description. */
  readonly announces: boolean;
}

/** A description of the cluster for screen readers, and announcements of events. */
export function ScreenReaderText({ announces }: ScreenReaderProps) {
  const protocol = useAppState(({ session }) => session.trace.kit.id);
  return (
    <>
      {/* Pages open their run while they are rendered. The texts above may still be those of the run before. */}
      <ProtocolTextsProvider protocol={protocol}>
        <Description />
      </ProtocolTextsProvider>
      {announces ? <Announcer /> : null}
      {useAppState((state) => state.settings.sound) ? <EventSounds /> : null}
    </>
  );
}

/** The description of free play mentions these. If a picture hides one of them, it is described from its marks. */
const JARGON: readonly StagePart[] = ['roles', 'terms', 'indexes'];

/** The description of the cluster, updated once a second while playing. */
function Description() {
  const store = useAppStore();
  const texts = useTexts();
  const words = useTexts(SCREEN_READER_TEXTS);
  useAppState(({ playback }) =>
    playback.playing ? Math.floor(playback.time / (playback.rate * SECOND)) : playback.time,
  );
  useAppState((state) => state.session.revision);
  const view = useShownView();
  const broken = useLatestViolation();
  const moment = {
    trace: store.getState().session.trace,
    time: store.time(),
    view: { ...view, arrangement: 'rows' },
  } as const;
  const isTold = view.subject !== undefined || view.without?.some((part) => JARGON.includes(part));
  return (
    <section className="unseen" aria-label={texts.app.regions.describe}>
      {isTold && (
        <SpokenStage
          picture={describeMarks(moment, { texts: texts.stage, broken })}
          hasIndexes={!view.without?.includes('indexes')}
        />
      )}
      <Sentences sentences={(isTold ? describeNetwork : describeFrameForScreenReader)(store.frame(), words.describe)} />
    </section>
  );
}

/** A polite live region, updated at most every 1.5 seconds. */
function Announcer() {
  const inRounds = useAppState(({ session }) => isNarratedInRounds(session.trace.kit));
  return (
    <p className="unseen" aria-live="polite">
      {inRounds ? <SpokenRounds /> : <Events />}
    </p>
  );
}

function Events() {
  const words = useTexts(SCREEN_READER_TEXTS);
  const announcement = useAnnouncement();
  return announcement === null ? '' : words.announce(announcement);
}

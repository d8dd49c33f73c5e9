import { useSyncExternalStore } from 'react';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { StageDescription } from '../../picture/stage/StageDescription';
import { useAppState, useAppStore, useLatestViolation } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import { announceRef } from '../../ui/announcer';
import { EventSounds } from './EventSounds';
import { momentOf, useHasStage } from './shown-view';

const Headline = lazyComponent<object>(
  async (language) => (await Promise.all([import('../why/Headline'), EXPLANATION_TEXTS.load(language)]))[0].Headline,
  () => null,
);

export interface ScreenReaderProps {
  /** Whether to narrate playback. Set it where no caption on the screen does. */
  readonly announces: boolean;
}

/** Makes up for a stage or a caption that a page doesn't show, and plays the sounds. */
export function ScreenReaderText({ announces }: ScreenReaderProps) {
  const isPlaying = useAppState(({ playback }) => playback.playing);
  return (
    <>
      {useHasStage() ? null : <ClusterDescription isPlaying={isPlaying} />}
      {announces && isPlaying && (
        <div hidden ref={announceRef}>
          <Headline />
        </div>
      )}
      {useAppState((state) => state.settings.sound) ? <EventSounds /> : null}
    </>
  );
}

function ClusterDescription({ isPlaying }: { readonly isPlaying: boolean }) {
  const store = useAppStore();
  const { app, stage } = useTexts();
  useAppState(({ session }) => session.trace);
  useSyncExternalStore(store.subscribeTime, store.time, store.time);
  const broken = useLatestViolation();
  return (
    <StageDescription
      {...momentOf(store)}
      texts={stage}
      broken={broken}
      isPlaying={isPlaying}
      heading={app.regions.describe}
    />
  );
}

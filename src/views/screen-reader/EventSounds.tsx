import { useEffect } from 'react';
import { useAppStore } from '../../store';
import { type EventSoundTone, initialToneState, newTonesAt } from './event-sound-tones';

/** Plays sounds for role changes, crashes, restarts, and commits during playback. Renders nothing. */
export function EventSounds() {
  const store = useAppStore();
  useEffect(() => {
    const speaker = openSpeaker();
    if (speaker === null) return;
    let played = initialToneState(store.settledFrame());
    let before = store.settledFrame().time;
    const listen = () => {
      const frame = store.settledFrame();
      const goesOn = store.getState().playback.playing && frame.time >= before;
      before = frame.time;
      if (!goesOn) {
        played = initialToneState(frame);
        return;
      }
      const found = newTonesAt(frame.eventHighlights, played);
      played = found.played;
      speaker.play(found.tones);
    };
    const end = store.subscribeTransition(listen);
    return () => {
      end();
      speaker.close();
    };
  }, [store]);
  return null;
}

interface Speaker {
  play(tones: readonly EventSoundTone[]): void;
  close(): void;
}

const LOUDNESS = 0.07;
/** The interval between two tones, in seconds. */
const TONE_GAP_S = 0.09;

/** Opens the audio output, or returns null if the browser doesn't support Web Audio. */
function openSpeaker(): Speaker | null {
  if (typeof AudioContext === 'undefined') return null;
  const context = new AudioContext();
  // Browsers allow sound only after a user gesture.
  const wake = () => void context.resume().catch(() => undefined);
  const events = ['pointerdown', 'keydown'] as const;
  for (const name of events) window.addEventListener(name, wake);
  return {
    play(tones) {
      if (context.state !== 'running') return;
      for (const [i, tone] of tones.entries()) sound(context, tone, context.currentTime + i * TONE_GAP_S);
    },
    close() {
      for (const name of events) window.removeEventListener(name, wake);
      void context.close().catch(() => undefined);
    },
  };
}

/** A soft tone, faded in and out to avoid clicks. */
function sound(context: AudioContext, { frequency, length }: EventSoundTone, at: number): void {
  const source = new OscillatorNode(context, { type: 'sine', frequency });
  const volume = new GainNode(context, { gain: 0 });
  volume.gain.setValueAtTime(0, at);
  volume.gain.linearRampToValueAtTime(LOUDNESS, at + 0.015);
  volume.gain.exponentialRampToValueAtTime(0.0005, at + length);
  source.connect(volume).connect(context.destination);
  source.start(at);
  source.stop(at + length);
}

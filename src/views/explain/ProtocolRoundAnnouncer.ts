import { useEffect, useState } from 'react';
import { ANNOUNCE_INTERVAL_MS, useAppState, useAppStore } from '../../store';
import { useExplanation } from './useExplanation';

/** Announces each round to screen readers during playback. */
export function ProtocolRoundAnnouncer() {
  const store = useAppStore();
  const playing = useAppState((state) => state.playback.playing);
  const why = useExplanation(null)?.why;
  const [said, setSaid] = useState({ text: '', at: Number.NEGATIVE_INFINITY });
  // The last event before a pause is announced, even if the rate limit delays it until after the pause.
  const [latest, setLatest] = useState<{ readonly why?: string; readonly playing: boolean }>({ playing: false });
  if ((playing || latest.playing) && (why !== latest.why || playing !== latest.playing)) setLatest({ why, playing });
  const text = latest.why;
  useEffect(() => {
    if (text === undefined || text === said.text) return;
    const speak = () => setSaid({ text, at: store.now() });
    const timer = setTimeout(speak, said.at + ANNOUNCE_INTERVAL_MS - store.now());
    return () => clearTimeout(timer);
  }, [store, text, said]);
  return said.text;
}

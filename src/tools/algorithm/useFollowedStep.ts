import { useEffect, useMemo, useState } from 'react';
import { adjacentNews, latestStep } from '../../engine/listing/find-steps';
import type { ListingStep } from '../../engine/listing/listing-step';
import type { ServerId } from '../../engine/raft';
import { MILLISECOND } from '../../engine/sim';
import { useAppState, useAppStore } from '../../store';

/** How long a handler stays highlighted during playback, in real milliseconds, so that the pane doesn't flicker. */
const HANDLER_STAYS_MS = 800;

/** During playback, a notable step stays on screen for this much simulated time, even if routine steps follow it. */
const NEWS_STAYS = 200 * MILLISECOND;

/**
 * A server's last step, or the last step of any server if `server` is null. During playback, a recent notable step
 * takes priority.
 */
export function useFollowedStep(server: ServerId | null): ListingStep | null {
  const store = useAppStore();
  const trace = useAppState(({ session }) => session.trace);
  const pausedAt = useAppState(({ playback }) => (playback.playing ? null : playback.time));
  const [samples, setSamples] = useState(0);
  useEffect(() => {
    if (pausedAt !== null) return;
    const timer = setInterval(() => setSamples((count) => count + 1), HANDLER_STAYS_MS);
    return () => clearInterval(timer);
  }, [pausedAt]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `pausedAt` and `samples` say when to read the time again.
  return useMemo(() => {
    const news = pausedAt === null ? adjacentNews(trace, store.time(), -1, server, NEWS_STAYS) : undefined;
    return news ?? latestStep(trace, store.time(), server);
  }, [store, trace, server, pausedAt, samples]);
}

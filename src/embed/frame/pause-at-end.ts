/** Pauses at the end of the demonstration, and keeps a trimmed run within its part, unless a loop is set. */
import type { EmbedModel } from './embed-state-types';

export function pauseAtEnd(embed: EmbedModel): () => void {
  return embed.store.subscribeTime(() => {
    // Among synced embeds, only the one that drives playback decides when to pause.
    if (embed.copies?.drivesPlayback() === false) return;
    pauseIfPastEnd(embed);
    keepWithinTrim(embed);
  });
}

/** Keeps playback within the trimmed range, unless the reader has changed the run. */
function keepWithinTrim({ store, state, isUntouched, inLecture }: EmbedModel): void {
  const { from, until, what } = state().content;
  if (inLecture || store.getState().playback.loop !== null) return;
  if (store.time() < from) store.seek(from);
  else if (what.to !== null && until === what.to && store.time() > until && isUntouched()) store.seek(until);
}

export function pauseIfPastEnd({ store, state, isUntouched, emit, inLecture }: EmbedModel): void {
  const { playing, loop } = store.getState().playback;
  const { content, player } = state();
  const { until } = content;
  // A lecturer may continue past the end.
  if (!playing || inLecture || loop !== null || player !== null || until === null || store.time() < until) return;
  if (!isUntouched()) return;
  store.pause();
  store.seek(until);
  emit('ended');
}

/** Pauses at the end of the demonstration, and keeps the play head between `from` and `to`, unless a loop is set. */
import type { EmbedModel } from '../embed-model';

export function pauseAtEnd(embed: EmbedModel): void {
  const { store, state } = embed;
  // Among synced embeds, only the one that drives playback decides when to pause.
  const drivesPlayback = () => embed.copies?.drivesPlayback() ?? true;
  // The end doesn't apply during a loop or a lecture, where the instructor may go past it.
  const isBound = () => !embed.inLecture && store.getState().playback.loop === null;
  const aim = () => {
    const { content, player } = state();
    const { until, story } = content;
    // A step player decides for itself where to stop.
    const isStepping = story !== null || embed.inLecture || player?.position().goal != null;
    if (until === null || isStepping || !embed.isUntouched() || !store.getState().playback.playing) return;
    const applies = () => isBound() && embed.isUntouched();
    store.playTo({ until, waits: true, applies, drivesPlayback, onArrive: () => embed.emit('ended') });
  };
  aim();
  store.subscribe(({ playback, session }, before) => {
    if (playback.playing !== before.playback.playing || session.run !== before.session.run) aim();
  });
  store.subscribeTime(() => {
    if (drivesPlayback() && isBound()) keepWithinTrim(embed);
  });
}

/**
 * Keeps the play head within the trimmed range. The end of the range no longer applies once the reader changes the run.
 */
function keepWithinTrim({ store, state, isUntouched }: EmbedModel): void {
  const { from, until, what, story } = state().content;
  // Use the seek's target if there is one, because a long seek takes several frames.
  const time = store.goal() ?? store.time();
  if (time < from) store.seek(from);
  else if (what.to !== null && until !== null && story === null && time > until && isUntouched()) store.seek(until);
}

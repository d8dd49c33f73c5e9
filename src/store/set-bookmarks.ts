/** Bookmarks are part of the run but do not affect the simulation. */
import { type Bookmark, withBookmarks } from '../engine/sim';
import { undoStackWithCurrent } from './session-actions';
import { patchAppState, type StoreInternals, syncAddressBar } from './store-internals';

/**
 * Replaces the current run's bookmarks without changing its trace.
 *
 * @param continued whether this is part of the previous change, as in typing, so that `undo` reverts both together
 */
export function setBookmarks(core: StoreInternals, bookmarks: readonly Bookmark[], continued = false): void {
  if (!continued || core.past.length === 0) core.past = undoStackWithCurrent(core);
  const { run } = core.state.getState().session;
  patchAppState(core, 'session', { run: withBookmarks(run, bookmarks), undoable: true });
  syncAddressBar(core);
}

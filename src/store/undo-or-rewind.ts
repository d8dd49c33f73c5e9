/** Goes back to try something else. Unlike `undo`, it takes back only actions: what the reader has written stays. */
import { RUN_LIMITS } from '../engine/share/run-limits';
import { type Bookmark, withBookmarks } from '../engine/sim';
import { seekToAdjacentKeyMoment } from './playback/playback';
import { sessionWithRunAsBranch, undoToRecord } from './session-actions';
import { patchAppState, type StoreInternals, showNotice, syncAddressBar, type UndoRecord } from './store-internals';

/** Undoes the last action in the run on stage, else goes to the key moment before. */
export function undoActionOrRewind(core: StoreInternals): void {
  const { past, opened } = core;
  const { actions } = core.state.getState().session.run;
  const before = past.findLastIndex((one) => one.opened !== opened || one.run.actions !== actions);
  core.past = past.slice(0, before + 1);
  if (past[before]?.opened === opened) returnTo(core, past[before]);
  else if (!undoToRecord(core, undefined)) {
    core.past = past;
    seekToAdjacentKeyMoment(core, -1);
  }
}

/**
 * Keeps the bookmarks up to that instant. Later ones belong to the undone action, and are saved with it in a branch.
 */
function returnTo(core: StoreInternals, last: UndoRecord): void {
  const { run, branches } = core.state.getState().session;
  const { bookmarks = [] } = run;
  const isKept = bookmarks.some(({ at }) => at > last.time) && branches.every((branch) => branch.run !== run);
  const saved = isKept ? sessionWithRunAsBranch(core) : null;
  if (saved !== null) patchAppState(core, 'session', saved);
  undoToRecord(core, last);
  if (saved !== null) showNotice(core, { type: 'undone', at: last.time, kept: saved.branches.at(-1)?.name ?? null });
  const own = last.run.bookmarks ?? [];
  const brought = bookmarks.filter((bookmark) => bookmark.at <= last.time && !own.includes(bookmark));
  if (brought.length === 0) return;
  patchAppState(core, 'session', { run: withBookmarks(last.run, merged(own, brought)) });
  syncAddressBar(core);
}

function merged(older: readonly Bookmark[], newer: readonly Bookmark[]): Bookmark[] {
  const others = older.filter(({ at }) => newer.every((bookmark) => bookmark.at !== at));
  return [...newer, ...others].slice(0, RUN_LIMITS.bookmarks).sort((a, b) => a.at - b.at);
}

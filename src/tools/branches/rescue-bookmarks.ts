import type { AppState, AppStore, RunSession } from '../../store';
import { reportSave } from '../../store/failed-saves';

/** The runs in which the reader changed a bookmark, as opposed to just opening someone's link. */
const edited = new WeakSet<RunSession['tree']>();

/** Bookmarks live in the URL, so a run that has some is saved as a branch when another run takes its place there. */
export function rescueBookmarks(store: AppStore, { session }: AppState, { session: left, playback }: AppState): void {
  if (session.run === left.run) return;
  if (session.trace === left.trace) edited.add(session.tree);
  const branch =
    session.tree !== left.tree && edited.has(left.tree)
      ? { ...left, id: 0, name: '', title: null, leftAt: playback.time, seen: 0 }
      : session.branches.findLast(({ run }) => run === left.run);
  if (branch?.run.bookmarks)
    import('./listed-branches').then(
      ({ saveIfBookmarked }) => saveIfBookmarked(store, branch),
      () => reportSave('raftarium.saved-branches', false),
    );
}

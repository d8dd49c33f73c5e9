/** Commands for bookmarks. */
import { RUN_LIMITS } from '../../engine/share/run-limits';
import type { Bookmark } from '../../engine/sim';
import { definePanelCommand } from './cluster-commands';
import type { UiCommand, UiCommandContext } from './ui-command';

const NONE: readonly Bookmark[] = [];

const bookmarksOf = ({ store }: UiCommandContext) => store.getState().session.run.bookmarks ?? NONE;

/**
 * Adds a bookmark at the play head, unless there already is one or the list is full, and opens the bookmarks panel. In
 * the list, it goes after the last bookmark with an earlier time.
 */
function mark({ store }: UiCommandContext, all: readonly Bookmark[]): void {
  store.pause();
  const at = store.time();
  if (all.length < RUN_LIMITS.bookmarks && all.every((bookmark) => bookmark.at !== at)) {
    const before = all.findLastIndex((bookmark) => bookmark.at < at);
    store.setBookmarks(all.toSpliced(before + 1, 0, { at, name: '', caption: '', notes: '' }));
  }
  store.showPanel('bookmarks');
}

/** Plays to the next bookmark after the play head, wrapping around to the first. */
function next({ store }: UiCommandContext, all: readonly Bookmark[]): void {
  const times = all.map(({ at }) => at).sort((a, b) => a - b);
  const { climax } = store.getState().playback;
  const time = store.time();
  // While playback approaches a bookmark, it already counts as the current one.
  const here = climax !== null && time >= climax.from && time < climax.at ? climax.at : time;
  store.playIntoClimax(times.find((at) => at > here) ?? times[0] ?? here);
}

export const bookmarkUiCommands = [
  {
    id: 'bookmark',
    group: 'transport',
    keys: ['m'],
    acts: [],
    enabled: () => true,
    run: (context: UiCommandContext) => mark(context, bookmarksOf(context)),
  },
  {
    id: 'nextBookmark',
    group: 'transport',
    keys: ['n'],
    acts: [],
    enabled: (context: UiCommandContext) => bookmarksOf(context).length > 0,
    run: (context: UiCommandContext) => next(context, bookmarksOf(context)),
  },
  definePanelCommand('run', 'bookmarks', 'bookmarks'),
  definePanelCommand('run', 'addToLecture', 'addToLecture'),
] as const satisfies readonly UiCommand[];

import { describe, expect, test } from 'vitest';
import { decodeRun } from '../../engine/share/run-link';
import { createRaftRun } from '../../engine/sim';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { uiCommandById } from './registry';
import type { UiCommandContext } from './ui-command';

function start(time = 260_000) {
  const { store, page } = createFakeEnvironment({ reduced: true });
  store.openRun(createRaftRun(7), time);
  const context: UiCommandContext = { store, toggleFullScreen: () => undefined, save: () => undefined };
  const times = () => (store.getState().session.run.bookmarks ?? []).map(({ at }) => at);
  return { store, page, context, times };
}

const named = (at: number, name = '') => ({ at, name, caption: '', notes: '' });

describe('bookmarks', () => {
  test('are added once at the play head, after the previous caption', () => {
    const { store, context, times } = start();
    uiCommandById('bookmark').run(context);
    uiCommandById('bookmark').run(context);
    expect(times()).toEqual([260_000]);
    expect(store.getState().view.panel).toBe('bookmarks');
    store.seek(100_000);
    uiCommandById('bookmark').run(context);
    store.seek(200_000);
    uiCommandById('bookmark').run(context);
    expect(times()).toEqual([100_000, 200_000, 260_000]);
  });

  test('are visited in order, and the first follows the last', () => {
    const { store, context } = start();
    expect(uiCommandById('nextBookmark').enabled(context)).toBe(false);
    store.setBookmarks([named(300_000), named(100_000)]);
    const seen = [1, 2, 3].map(() => {
      uiCommandById('nextBookmark').run(context);
      return store.getState().playback.climax?.at;
    });
    expect(seen).toEqual([300_000, 100_000, 300_000]);
  });

  test('are part of the address and leave the trace and its digest unchanged', async () => {
    const { store, page } = start();
    const { trace } = store.getState().session;
    store.setBookmarks([named(300_000, 'here')]);
    expect(store.getState().session.trace).toBe(trace);
    const found = decodeRun(/run=([\w-]+)/.exec(page.hash)?.[1] ?? '');
    expect(found.ok && found.value.bookmarks).toEqual([named(300_000, 'here')]);
    store.setBookmarks([]);
    expect(page.hash).toBe(await store.link());
    expect(Object.keys(store.getState().session.run)).not.toContain('bookmarks');
  });

  test('can be undone; typing in one go is one step', () => {
    const { store } = start();
    store.setBookmarks([named(1)]);
    store.setBookmarks([named(1, 'a')]);
    store.setBookmarks([named(1, 'ab')], true);
    store.undo();
    expect(store.getState().session.run.bookmarks).toEqual([named(1)]);
    store.undo();
    expect(store.getState().session.run.bookmarks).toBeUndefined();
    expect(store.getState().session.undoable).toBe(false);
  });

  test('after the branching point stay with the old branch; earlier ones stay in both', () => {
    const { store, times } = start();
    store.setBookmarks([named(100_000), named(260_000), named(900_000)]);
    store.act({ type: 'crash', server: 2 });
    expect(times()).toEqual([100_000, 260_000]);
    expect(store.getState().session.run.actions[0].at).toBeGreaterThan(260_000);
    const [branch] = store.getState().session.branches;
    expect(branch.run.bookmarks?.map(({ at }) => at)).toEqual([100_000, 260_000, 900_000]);
    store.openBranch(branch);
    expect(times()).toEqual([100_000, 260_000, 900_000]);
  });
});

import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { decodeRun } from '../engine/share/run-link';
import { createRaftRun, type Run } from '../engine/sim';
import { createFakeEnvironment } from '../testing/fake-environment';

/** Chinese characters that don't compress. */
function noise(seed: string, length: number): string {
  const bytes = createHash('shake256', { outputLength: 2 * length })
    .update(seed)
    .digest();
  return String.fromCharCode(...Array.from({ length }, (_, i) => 0x4e00 + (bytes.readUInt16BE(2 * i) % 20_000)));
}

const fullBookmarks = (length: number) =>
  Array.from({ length }, (_, at) => ({
    at,
    name: noise(`name ${at}`, 80),
    caption: noise(`caption ${at}`, 400),
    notes: noise(`notes ${at}`, 2000),
  }));

function open(run: Run) {
  const { store, page } = createFakeEnvironment({ reduced: true });
  store.openRun(run, 100_000);
  while (page.pending() > 0) page.pass(16);
  const reloaded = () => {
    const read = decodeRun(/run=([\w-]+)/.exec(page.hash)?.[1] ?? '');
    return read.ok ? read.value : null;
  };
  return { store, reloaded, notice: () => store.getState().view.notice?.type };
}

test('bookmarks that would outgrow the link are refused', () => {
  const { store, reloaded, notice } = open(createRaftRun(7));
  store.setBookmarks(fullBookmarks(20));
  store.setBookmarks(fullBookmarks(40));
  expect([notice(), reloaded()?.bookmarks]).toEqual(['runFull', fullBookmarks(20)]);
  store.setBookmarks(fullBookmarks(21));
  expect([notice(), reloaded()?.bookmarks?.length]).toEqual([undefined, 21]);
});

test('the bookmarks of a file that’s too large for a link can be deleted one by one', () => {
  const { store } = open({ ...createRaftRun(7), bookmarks: fullBookmarks(40) });
  expect(store.act({ type: 'crash', server: 1 }).ok).toBe(false);
  store.setBookmarks(fullBookmarks(39));
  store.setBookmarks(fullBookmarks(40));
  expect(store.getState().session.run.bookmarks).toHaveLength(39);
});

test('action 20,001 is refused', () => {
  const actions = Array.from({ length: 19_999 }, (_, i) => ({ at: i + 1, action: { type: 'heal' } as const }));
  const { store, reloaded, notice } = open({ ...createRaftRun(7), actions });
  expect([1, 2].map((server) => store.act({ type: 'crash', server }).ok)).toEqual([true, false]);
  expect([notice(), reloaded()?.actions.length]).toEqual(['runFull', 20_000]);
});

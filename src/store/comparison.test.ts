import { expect, test } from 'vitest';
import { createRaftRun, MILLISECOND as MS } from '../engine/sim';
import { createFakeEnvironment } from '../testing/fake-environment';
import { isComparing } from './app-state';

const RUN = '#run=AQBQaG3Bq4wAACAhvkT4GMAe';
const SCENE = { start: 1000 * MS, decidedAt: 1020 * MS, end: 1100 * MS };

function comparing() {
  const { store, page } = createFakeEnvironment({ hash: `${RUN}&t=2000` });
  store.subscribeFrame(() => {});
  store.act({ type: 'addServer' });
  store.seek(2010 * MS);
  // The undone action becomes branch A.
  store.undo();
  page.goTo(store.address({ rule: 'voteTwice' }) ?? '');
  const playFor = (frames: number) => {
    for (let i = 0; i < frames; i++) page.pass(50);
  };
  return { store, page, playFor };
}

test('a link without a time plays the difference once, and the URL then has the time', () => {
  const { store, page, playFor } = comparing();
  expect(page.hash).toBe(`${RUN}&compare=voteTwice`);
  expect(store.getState().view).toMatchObject({ comparison: { rule: 'voteTwice', isNew: true }, notice: null });
  store.playDifference(SCENE);
  expect(store.time()).toBe(SCENE.start);
  playFor(300);
  expect([page.hash, store.getState().playback.playing]).toEqual([`${RUN}&t=1100&compare=voteTwice`, false]);
  expect(createFakeEnvironment(page).store.getState().view.comparison).toMatchObject({ isNew: false });
});

test('closing and going back both return to the reader’s time, with their branches', () => {
  for (const isBack of [false, true]) {
    const { store, page } = comparing();
    store.playDifference(SCENE);
    if (isBack) page.goTo(`${RUN}&t=2000`);
    else store.closeComparison();
    expect(page.hash).toBe(`${RUN}&t=2000`);
    expect(store.getState()).toMatchObject({
      view: { comparison: null, notice: null },
      session: { branches: [{ name: 'A' }] },
    });
  }
});

test('playback goes on from a time after the outcome, instead of jumping back to it', () => {
  const { store, playFor } = comparing();
  store.playDifference(SCENE);
  store.pause();
  store.seek(1500 * MS);
  store.play();
  playFor(3);
  expect(store.time()).toBeGreaterThan(1500 * MS);
});

test('keeping the other run saves the reader’s as a branch, and Undo returns to it', () => {
  const { store } = comparing();
  const { run } = store.getState().session;
  const other = createRaftRun(1);
  store.keepOtherRun(other);
  expect(isComparing(store.getState())).toBe(false);
  expect(store.getState().session.run).toBe(other);
  expect(store.getState().session.branches.at(-1)).toMatchObject({ name: 'B', run });
  store.undo();
  expect(store.getState().session.run).toBe(run);
});

test('a comparison with a branch ends with the branch, or when a side view opens', () => {
  const { store } = comparing();
  const [branch] = store.getState().session.branches;
  store.compareWith({ branch: branch.id });
  expect(store.address()).not.toContain('compare');
  store.deleteBranch(branch);
  expect(isComparing(store.getState())).toBe(false);
  store.compareWith({ rule: 'voteTwice' });
  store.showSideView('diagram');
  expect(store.address()).toBe(`${RUN}&t=2000&view=diagram`);
});

test.each(['adoptValue', 'toString', ''])('a link that compares the rule “%s” opens the run with a notice', (rule) => {
  const { view, playback } = createFakeEnvironment({ hash: `${RUN}&t=900&compare=${rule}` }).store.getState();
  expect(view).toMatchObject({ comparison: null, notice: { type: 'badLink', part: 'compare' } });
  expect(playback.time).toBe(900 * MS);
});

import { range } from 'd3';
import { expect, test } from 'vitest';
import { decodeAnyRun } from '../engine/protocols/run-link';
import { createRaftRun, MILLISECOND as MS, type Run, withMove } from '../engine/sim';
import { transitionAt } from '../engine/trace/trace-operations';
import { traceOfStep } from '../steps/step-stage';
import { createFakeEnvironment } from '../testing/fake-environment';
import { narrationAt } from '../testing/narration/read-along';
import { seekSynchronously } from './playback/seek-synchronously';

function sandboxAt(run: Run, time: number) {
  const { store } = createFakeEnvironment();
  store.showOutcomes(true);
  store.openRun(run, 0);
  seekSynchronously(store, time);
  return { store, isPlaying: () => store.getState().playback.playing };
}

test.each(['a link', 'Pause', 'a dialog'])('paused by %s, a timeout waits for Play', (how) => {
  const { store, isPlaying } = sandboxAt(createRaftRun(1), 10 * MS);
  if (how !== 'a link') store.play();
  if (how === 'Pause') store.hold();
  if (how === 'a dialog') store.pause();
  expect(store.act({ type: 'expireTimer', server: 2 }).ok).toBe(true);
  expect([isPlaying(), store.isHeld()]).toEqual([false, true]);
});

test.each([true, false])('a new cluster plays only if the old one did: %s', (wasPlaying) => {
  const { store, isPlaying } = sandboxAt(createRaftRun(1), 10 * MS);
  if (wasPlaying) store.play();
  store.newCluster(3);
  expect([isPlaying(), store.frame().servers.length]).toEqual([wasPlaying, 3]);
});

test('a new cluster also stays paused while the timeline is open', () => {
  const { store, isPlaying } = sandboxAt(createRaftRun(1), 10 * MS);
  store.showOutcomes(false);
  store.newCluster(3);
  expect(isPlaying()).toBe(false);
});

test('after a reload and a rewind, Undo takes out the last move', () => {
  const { store } = sandboxAt(withMove(createRaftRun(1), 400 * MS, [{ type: 'crash', server: 1 }]), 100 * MS);
  expect(store.getState().session.undoable).toBe(true);
  store.undo();
  expect([store.getState().session.run.actions, store.getState().view.notice?.type]).toEqual([[], 'undone']);
});

test('after a heal, the next key moments are the old leader stepping down and the overwrite', () => {
  const decoded = decodeAnyRun('Af3jVNHQiG7bA4IyYV_jAUTqdf_jAR5NLLy06w');
  const { store } = sandboxAt((decoded.ok ? decoded.value : expect.fail()) as Run, 967 * MS);
  const stops = range(3).map(() => {
    store.stepMark(1);
    const { before, after } = transitionAt(store.getState().session.trace, store.time()) ?? expect.fail();
    return [before?.role === 'leader' && after?.role === 'follower', before?.log?.term !== after?.log?.term];
  });
  expect([stops.some(([stepsDown]) => stepsDown), stops.some(([, overwrites]) => overwrites)]).toEqual([true, true]);
});

test('once the cluster runs again, the caption no longer says that it’s directed by hand', () => {
  const decoded = decodeAnyRun('AcfnOWIQSNsXR6guuTu_oGgYFQ');
  const trace = traceOfStep({ run: decoded.ok ? decoded.value : expect.fail() });
  const said = range(755, 800).map((ms) => narrationAt(trace, ms * MS).says);
  expect(said.filter((one) => one.includes('by hand'))).toEqual([]);
});

test('acting at the tick of a move by hand replaces that move', () => {
  const { store } = sandboxAt(withMove(createRaftRun(1), 10 * MS, [{ type: 'talk', server: 2, to: 3 }]), 10 * MS);
  store.act({ type: 'talk', server: 4, to: 5 });
  expect(store.getState().session.run.actions.map(({ action }) => action)).toEqual([
    { type: 'talk', server: 4, to: 5 },
  ]);
});

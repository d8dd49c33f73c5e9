import { describe, expect, test } from 'vitest';
import { findViolations } from '../engine/invariants/safety-monitor';
import { defaultRaftOptions } from '../engine/raft';
import { encodeRun } from '../engine/share/run-link';
import { type Run, SECOND, withRecordedAction } from '../engine/sim';
import { extendTrace, forkTrace } from '../engine/trace/trace-operations';
import { chaosRun } from '../lab';
import { serializeAddress } from '../store/address/serialize-address';
import { createFakeEnvironment } from '../testing/fake-environment';
import { doubleVoteRun } from '../testing/runs/double-vote-run';
import { safetyStatusAt } from './safety-status';

const LENGTH = 10 * SECOND;

const run = doubleVoteRun();
const [broken] = findViolations(run, SECOND);

/** A store at the given time in the run, with the safety monitor loaded. */
async function watchedPage(time = 0) {
  const opened = createFakeEnvironment({ hash: serializeAddress(run, time, { encodeRun }) });
  await Promise.resolve();
  return opened;
}

/** Advances frames until playback stops, for 15 seconds at most. */
function playOn({ page, store }: ReturnType<typeof createFakeEnvironment>): void {
  store.play();
  for (let i = 0; i < 300 && store.getState().playback.playing; i++) page.pass(50);
}

describe('when a property breaks', () => {
  test('before the instant that the run is about, playback says so and stops there', async () => {
    const opened = await watchedPage();
    const { store } = opened;
    store.playIntoClimax(broken.at + 16_000, 0);
    store.pause();
    playOn(opened);
    expect(store.time()).toBe(broken.at + 16_000);
    expect(store.getState().view.notice).toMatchObject({ type: 'broken', violation: { at: broken.at } });
  });

  test('playback stops at exactly that transition and shows a notice', async () => {
    const opened = await watchedPage();
    playOn(opened);
    const { store } = opened;
    expect(store.getState().playback.playing).toBe(false);
    expect(store.time()).toBe(broken.at);
    expect(store.getState().view.notice).toMatchObject({ type: 'broken', violation: { property: 'electionSafety' } });
    expect(store.safety(store.time())?.violations).toEqual([broken]);
    expect(store.safety(broken.at - 1)).toMatchObject({ violations: [], ahead: [broken] });
    expect(store.violation(broken.at - 1)).toEqual(broken);
  });

  test('a run opened at that transition shows the notice, one opened before it does not', async () => {
    const { store } = await watchedPage();
    store.replaceRun(run, broken.at);
    expect(store.getState().view.notice).toMatchObject({ type: 'broken', violation: { property: 'electionSafety' } });
    store.replaceRun(run, broken.at - 1);
    expect(store.getState().view.notice).toMatchObject({ type: 'opened' });
  });

  test('playback can continue, and stops there again the next time', async () => {
    const opened = await watchedPage();
    const { page, store } = opened;
    playOn(opened);
    store.play();
    for (let i = 0; i < 4; i++) page.pass(50);
    expect(store.time()).toBeGreaterThan(broken.at);
    store.pause();
    store.seek(broken.at - 5000);
    playOn(opened);
    expect(store.time()).toBe(broken.at);
  });

  test('stepping onto it shows the notice too; seeking past it does not', async () => {
    const { store } = await watchedPage(broken.at / 1000 - 1);
    store.seek(broken.at - 1);
    store.stepEvent(1);
    expect(store.time()).toBe(broken.at);
    expect(store.getState().view.notice?.type).toBe('broken');
    store.dismissNotice();
    store.seek(0);
    store.seek(broken.at + 1000);
    expect(store.getState().view.notice).toBeNull();
    expect(store.violation(store.time())).toEqual(broken);
  });

  test('before the monitor is loaded the verdict is unknown and nothing stops', () => {
    const opened = createFakeEnvironment({ hash: serializeAddress(run, 0, { encodeRun }) });
    expect(opened.store.safety(0)).toBeNull();
    expect(opened.store.violation(broken.at)).toBeNull();
  });
});

describe('the verdict depends only on run and time', () => {
  const chaos = chaosRun(1, 5, LENGTH, { ...defaultRaftOptions(), off: ['noElectionRestriction'] });

  test('after acting in the past and undoing it', async () => {
    const { store } = await watchedPage(broken.at / 1000 + 20);
    store.seek(broken.at - 2000);
    store.act({ type: 'crash', server: 2 });
    expect(store.getState().session.trace.companion).not.toBeNull();
    store.seek(broken.at + 20_000);
    expect(store.violation(store.time())).toBeNull();
    store.undo();
    store.seek(broken.at + 20_000);
    expect(store.violation(store.time())).toEqual(broken);
  });

  test('however the play head got there', async () => {
    const opened = createFakeEnvironment({ hash: serializeAddress(chaos, 0, { encodeRun }) });
    await Promise.resolve();
    const { trace } = opened.store.getState().session;
    trace.interval = 200;
    extendTrace(trace, LENGTH);
    const found = findViolations(chaos, LENGTH, 9);
    expect(found.length).toBeGreaterThan(1);
    const changed = forkTrace(trace, withRecordedAction(chaos, 5 * SECOND, { type: 'heal' }));
    for (const time of [9, 3, 6, 0, 10].map((s) => s * SECOND)) {
      const played = forkTrace(
        { ...trace, keyframes: trace.keyframes.slice(0, 1), companions: trace.companions.slice(0, 1) },
        chaos,
      );
      expect(safetyStatusAt(trace, time)?.violations).toEqual(found.filter(({ at }) => at <= time));
      expect(safetyStatusAt(trace, time)?.counts).toEqual(safetyStatusAt(played, time)?.counts);
      expect(safetyStatusAt(changed, time)?.violations).toEqual(findViolations(changed.run as Run, time, 9));
    }
  });
});

import { range } from 'd3';
import { expect, test } from 'vitest';
import { entriesBetween } from '../../engine/cluster-model';
import { createRaftRun, MILLISECOND } from '../../engine/sim';
import { leadersOf } from '../../engine/trace/reach';
import { createFakeEnvironment } from '../../testing/fake-environment';
import type { AppStore } from '../app-store';
import { seekSynchronously } from '../playback/seek-synchronously';
import { uiCommandContextOf } from './command-hooks';
import { uiCommandById } from './registry';
import { sendByHand, submitByHand } from './send-by-hand';

const put = (value: string) => ({ type: 'put', key: 'x', value }) as const;

function writtenIn(store: AppStore) {
  const { log } = leadersOf(store.frame())[0];
  return entriesBetween(log, 1, log.index).flatMap(({ command }) =>
    command.type === 'client' && 'value' in command.operation ? command.operation.value : [],
  );
}

/** A cluster before its first election. */
function leaderless(seed: number) {
  const environment = createFakeEnvironment();
  environment.store.openRun(createRaftRun(seed), MILLISECOND);
  return environment;
}

test.each(range(1, 11))('writes reach a new leader in order, however they were sent (seed %i)', async (seed) => {
  const { store, page } = leaderless(seed);
  sendByHand(store, put('a'));
  uiCommandById('write').run(uiCommandContextOf(store));
  sendByHand(store, put('b'), 2);
  uiCommandById('write').run(uiCommandContextOf(store));
  sendByHand(store, put('c'));
  expect(store.getState().view.notice).toMatchObject({ type: 'queued', count: 4 });
  const sent = [
    'a',
    ...store.getState().session.waiting.map(({ operation }) => operation?.type === 'put' && operation.value),
  ];
  expect(new Set(sent).size).toBe(5);
  store.play();
  for (let i = 0; i < 600; i++) await Promise.resolve(page.pass(50));
  const written = writtenIn(store);
  // A follower redirects the write that was sent to it, so a later one may pass it.
  expect(written.filter((value) => value !== 'b')).toEqual(sent.filter((value) => value !== 'b'));
  expect(written.indexOf('b')).toBeGreaterThan(1);
  expect(store.getState().session.waiting).toEqual([]);
});

test('a read of a server’s local copy doesn’t wait for a leader', () => {
  const { store } = leaderless(1);
  sendByHand(store, put('a'));
  sendByHand(store, { type: 'read', key: 'x', mode: 'stale' }, 3);
  expect(store.getState().session.run.actions).toHaveLength(2);
});

const plus = (store: AppStore, value: string) =>
  submitByHand(store, { type: 'submit', server: leadersOf(store.frame())[0].id, operation: put(value) });

test.each(range(1, 11))('+ pauses, and appends after the writes that are in flight (seed %i)', (seed) => {
  const { store } = leaderless(seed);
  seekSynchronously(store, 1000 * MILLISECOND);
  store.play();
  for (const value of 'ab') sendByHand(store, put(value));
  plus(store, 'c');
  expect([writtenIn(store), store.getState().playback.playing]).toEqual([['a', 'b', 'c'], false]);
});

test.each(range(1, 11))('+ appends after the writes that waited for a leader (seed %i)', (seed) => {
  const { store } = leaderless(seed);
  store.hold();
  for (const value of 'abc') sendByHand(store, put(value));
  for (const to of [2, 3]) store.act({ type: 'talk', server: 1, to });
  store.finishPlayRequest();
  plus(store, 'd');
  expect([writtenIn(store), store.getState().session.waiting]).toEqual([['a', 'b', 'c', 'd'], []]);
});

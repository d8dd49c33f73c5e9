import { expect, test } from 'vitest';
import { emptyRun } from '../../engine/protocols/default-config';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import { BUILT_IN_PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import { serializeAnyRun } from '../../engine/protocols/serialize-any-run';
import type { AnyRun } from '../../engine/sim';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { linkCodec } from './link-codec';
import { serializeAddress } from './serialize-address';

const MS = 1000;
const write = {
  type: 'clientRequest',
  client: 1,
  operation: { type: 'put', key: 'x', value: '5' },
  to: null,
} as const;

test.each(BUILT_IN_PROTOCOL_IDS)('%s: a saved run opens where an action leaves the reader', async (id) => {
  await loadProtocol(id);
  const { store } = createFakeEnvironment({ reduced: true });
  store.openRun(emptyRun(id, 7, 5), 400 * MS);
  store.showOutcomes(true);
  store.act(write);
  const { run } = store.getState().session;
  const saved = store.time();
  expect(store.frame().clients[0].pending).toEqual([]);

  const { store: other } = createFakeEnvironment();
  expect(await other.importRun(serializeAnyRun(run), 'saved.run.json')).toBe(true);
  expect([other.getState().session.run, other.time()]).toEqual([run, saved]);
  expect(other.getState().session.trace.horizon).toBeGreaterThanOrEqual(saved);
  // A time in the link is used as it is.
  await other.importRun(serializeAddress(run, 90 * MS, linkCodec), 'link.txt');
  expect(other.time()).toBe(90 * MS);
});

test.each([
  ['raftarium-seed-7.1600ms.run.json', 1_600_000],
  ['raftarium-figure-8.12.5ms.run (1).json', 12_500],
  ['raftarium-zab-seed-7.960.007ms(2).run.json', 960_007],
  ['loss-at-20ms.json', 0],
])('%s opens at the instant in its name, if the page wrote one', async (name, time) => {
  const { store } = createFakeEnvironment();
  await store.importRun(serializeAnyRun(emptyRun('raft', 7, 5)), name);
  expect(store.goal() ?? store.time()).toBe(time);
});

test('a late action is reached over several frames', async () => {
  const { store, page } = createFakeEnvironment();
  const at = 60_000 * MS;
  const run = { ...emptyRun('raft', 7, 5), actions: [{ at, action: { type: 'crash', server: 1 } }] } as AnyRun;
  await store.importRun(serializeAnyRun(run), 'late.run.json');
  expect(store.goal()).toBe(at);
  for (let i = 0; i < 2000 && store.goal() !== null; i++) page.pass(16);
  expect(store.time()).toBe(at);
});

test('a run in which nobody did anything opens at its start, with what follows on the timeline', async () => {
  const { store } = createFakeEnvironment();
  await store.importRun(serializeAnyRun(emptyRun('raft', 7, 5)), 'new.run.json');
  expect(store.time()).toBe(0);
  expect(store.getState().session.trace.marks).not.toEqual([]);
});

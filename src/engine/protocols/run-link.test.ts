import { describe, expect, test } from 'vitest';
import { readRun } from '../..';
import { nonRaftScenarioById, SCENARIO_PLANS } from '../../content/protocols';
import { chaosProtocolRun } from '../../lab/random-protocol-runs';
import { decodeRun as decodeRaftRun } from '../share/run-link';
import { type AnyRun, SECOND, withBookmarks } from '../sim';
import { defaultNonRaftRunConfig } from './default-config';
import { loadProtocol } from './kit-registry';
import { NON_RAFT_PROTOCOL_IDS } from './protocol-registry';
import { decodeAnyRun, encodeAnyRun } from './run-link';

describe.each(NON_RAFT_PROTOCOL_IDS)('a link to %s', (id) => {
  test('holds the whole run', () => {
    const runs = SCENARIO_PLANS[id].map((plan) => nonRaftScenarioById(id, plan.id).run);
    for (const run of [...runs, chaosProtocolRun(id, 3, 7, 5 * SECOND)]) {
      expect(decodeAnyRun(encodeAnyRun(run))).toEqual({ ok: true, value: run });
    }
  });

  test('is refused by the engine for Raft, which names the protocol', () => {
    const link = `https://raft.example/#run=${encodeAnyRun(nonRaftScenarioById(id, null).run)}`;
    expect(() => readRun(link)).toThrow(`This is a run of ${id}`);
  });
});

const { run }: { readonly run: AnyRun } = nonRaftScenarioById('paxos', null);

test('a page that does not know the format says that the run is newer', () => {
  expect(decodeRaftRun(encodeAnyRun(run))).toMatchObject({
    ok: false,
    error: expect.stringContaining('newer version'),
  });
});

const BOOKMARKS = [{ at: 90_000, name: 'A promise', caption: 'S3 has promised.', notes: '' }];

test('a link holds bookmarks, as a version of its own', () => {
  const marked = withBookmarks(run, BOOKMARKS);
  expect(decodeAnyRun(encodeAnyRun(marked))).toEqual({ ok: true, value: marked });
  const unscripted = [run, marked].map((one) => ({ ...one, actions: [] }));
  const versions = [...unscripted, run].map((one) => Buffer.from(encodeAnyRun(one), 'base64url')[0]);
  expect(versions).toEqual([4, 5, 8]);
  const faulty = withBookmarks(run, [{ ...BOOKMARKS[0], at: -1 }]);
  expect(decodeAnyRun(encodeAnyRun(faulty))).toMatchObject({ ok: false, error: expect.stringContaining('bookmark') });
});

test('a run of a protocol that a reader wrote holds its code, and is none without it', async () => {
  await loadProtocol('own');
  const config = defaultNonRaftRunConfig(3);
  const own: AnyRun = { ...run, protocol: 'own', config: { ...config, code: 'abc' }, actions: [] };
  expect(decodeAnyRun(encodeAnyRun(own))).toEqual({ ok: true, value: own });
  expect(decodeAnyRun(encodeAnyRun({ ...own, config }))).toMatchObject({ ok: false });
});

test.each<[string, () => string, string]>([
  ['damaged', () => encodeAnyRun(run).slice(0, -3), 'damaged'],
  ['with too many servers', () => encodeAnyRun({ ...run, config: { ...run.config, servers: 40 } }), 'servers'],
  [
    'with an unknown rule',
    () => encodeAnyRun({ ...run, config: { ...run.config, options: { off: ['gravity'] } } }),
    'newer',
  ],
  [
    'with an action of Raft',
    () => encodeAnyRun({ ...run, actions: [{ at: 1, action: { type: 'addServer' } as never }] }),
    'Raft',
  ],
])('a link %s is refused with a reason', (_, link, reason) => {
  expect(decodeAnyRun(link())).toMatchObject({ ok: false, error: expect.stringContaining(reason) });
});

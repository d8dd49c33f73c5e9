import { expect, test } from 'vitest';
import { nonRaftScenarioById } from '../../content/protocols';
import { chaosProtocolRun } from '../../lab/random-protocol-runs';
import { transitionsOf } from '../../testing/runs/protocol-run-helpers';
import { type AnyRun, isServerToServerPacket, SECOND } from '../sim';
import { protocolKitOf } from './kit-registry';
import { formatList } from './message-fields';

function messagesOf(run: AnyRun) {
  const kit = protocolKitOf(run);
  return transitionsOf(run, 3 * SECOND).flatMap(({ flight }) => {
    if (!flight || !isServerToServerPacket(flight.packet)) return [];
    const { packet } = flight;
    const fields = Object.fromEntries(kit.fieldsOf(packet).map(({ name, value }) => [name, value]));
    return [{ type: packet.type, from: packet.from, fields }];
  });
}

test.each(['two-phase-commit', 'paxos', 'zab', 'viewstamped-replication', 'copying'] as const)(
  'every message of %s has fields',
  (protocol) => {
    const messages = [1, 2, 3].flatMap((seed) => messagesOf(chaosProtocolRun(protocol, seed, 5, 3 * SECOND)));
    expect(messages.length).toBeGreaterThan(10);
    expect(
      messages.filter(({ fields }) => !/^(?!.*(?:null|NaN|undefined))\{.+\}$/.test(JSON.stringify(fields))),
    ).toEqual([]);
  },
);

test('a view change can be checked from its messages', () => {
  const run = nonRaftScenarioById('viewstamped-replication', 'next-view').run;
  const messages = messagesOf(run);
  const log = { 'view-number': 1, 'op-number': 1, 'commit-number': 0, log: '[0.1 x=5]' };
  expect(messages.find(({ type }) => type === 'DoViewChange')?.fields).toEqual({ ...log, 'latest normal view': 0 });
  expect(messages.find(({ type }) => type === 'StartView')?.fields).toEqual(log);
});

test('a long list shows its end', () => {
  expect(formatList([...'abcdef'], (item, i) => item + i)).toBe('[…, c2, d3, e4, f5]');
});

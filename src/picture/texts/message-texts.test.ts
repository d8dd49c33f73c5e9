import { expect, test } from 'vitest';
import { protocolKitOf } from '../../engine/protocols/kit-registry';
import { isServerToServerPacket, SECOND } from '../../engine/sim';
import { LANGUAGES, loadTexts } from '../../i18n';
import { chaosProtocolRun } from '../../lab/random-protocol-runs';
import { transitionsOf } from '../../testing/runs/protocol-run-helpers';
import { LAZY_PROTOCOL_TEXT_ADAPTER } from './protocol-text-adapter';

test.each(['two-phase-commit', 'paxos', 'zab', 'viewstamped-replication', 'copying'] as const)(
  'every message of %s has words on its envelope, in each language',
  async (protocol) => {
    const labels = [1, 2, 3].flatMap((seed) => {
      const run = chaosProtocolRun(protocol, seed, 5, 3 * SECOND);
      return transitionsOf(run, 3 * SECOND).flatMap(({ flight }) =>
        flight && isServerToServerPacket(flight.packet) ? [protocolKitOf(run).labelOf(flight.packet)] : [],
      );
    });
    expect(labels.length).toBeGreaterThan(10);
    for (const language of LANGUAGES) {
      const inProtocol = await LAZY_PROTOCOL_TEXT_ADAPTER.load(language);
      const { messageLabels } = inProtocol(await loadTexts(language), protocol).stage.verdicts;
      const said = labels.map((label) => (label && messageLabels[label.says]?.(label.numbers).join(' ')) ?? '');
      expect(said.filter((words) => /^ *$|undefined|NaN/.test(words))).toEqual([]);
    }
  },
);

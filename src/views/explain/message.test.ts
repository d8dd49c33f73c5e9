import { expect, test } from 'vitest';
import { SCENARIOS } from '../../content/scenarios';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import { PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import { MESSAGE_TYPES } from '../../engine/raft';
import { isServerToServerPacket, SECOND } from '../../engine/sim';
import { createTrace, extendTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { LANGUAGES } from '../../i18n';
import { chaosProtocolRun } from '../../lab/random-protocol-runs';
import { loadNarrator } from './load-narrator';

/** Runs that contain a variety of the protocol's messages. For Raft, they contain every type. */
const runsOf = (id: (typeof PROTOCOL_IDS)[number]) =>
  id === 'raft'
    ? SCENARIOS.filter(({ id }) =>
        ['prevote', 'transfer', 'install-snapshot', 'follower-read', 'figure-7'].includes(id),
      ).map(({ run }) => run)
    : [chaosProtocolRun(id as 'zab', 5, 5, 4 * SECOND)];

test.each(PROTOCOL_IDS.filter((id) => id !== 'own'))(
  '%s: whoever clicks a message reads what it says and why',
  async (id) => {
    await loadProtocol(id);
    for (const language of LANGUAGES) {
      const told = new Set<string>();
      for (const run of runsOf(id)) {
        const trace = createTrace(run);
        extendTrace(trace, 4 * SECOND);
        const narrator = await loadNarrator(trace, language);
        for (const { events, seq } of transitionsBetween(trace, -1, 4 * SECOND).slice(0, 400)) {
          for (const event of events) {
            if (event.type !== 'send' && event.type !== 'lose') continue;
            const { packet: message, key, sentAt } = event.flight;
            if (!isServerToServerPacket(message)) continue;
            const lostIn = event.type === 'lose' ? seq : null;
            const { question, why } = narrator.message(trace, { key, message, sentAt, lostIn });
            told.add(message.type);
            expect(question).toMatch(new RegExp(`S${message.from}.*S${message.to}`));
            expect(`${question} ${why}`).not.toMatch(/undefined|null|NaN|S0|entry 0|条目 0/);
            expect(why).toMatch(id === 'raft' ? /[.?。？]$/ : /^$|[.?。？]$/);
          }
        }
      }
      if (id === 'raft') expect([...told].sort()).toEqual([...MESSAGE_TYPES].sort());
    }
  },
);

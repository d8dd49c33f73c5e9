import { range } from 'd3';
import { expect, test } from 'vitest';
import { defaultRunConfig, MILLISECOND as MS } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Trace } from '../../engine/trace/trace-types';
import { type ActionAt, ledTrace } from '../../testing/runs/led-trace';
import { troubleOrSituationAt } from './lasting-trouble';

const { network, timing } = defaultRunConfig();
const withNetwork = (change: Partial<typeof network>, at = 200): ActionAt => [
  at,
  { type: 'setNetwork', quality: { ...network, ...change } },
];
const withTiming = (change: Partial<typeof timing>, at = 200): ActionAt => [
  at,
  { type: 'setTiming', timing: { ...timing, ...change } },
];
const cutTo = (to: number, ...senders: number[]) =>
  senders.map((from): ActionAt => [200 + from, { type: 'cut', from, to }]);

function toldBetween(trace: Trace, from: number, to: number): string[] {
  const told = range(from, to, 17).map((at) => troubleOrSituationAt(trace, frameAt(trace, at * MS)));
  return [...new Set(told.map((one) => (one.type === 'trouble' ? one.cause : one.type)))];
}

const WRITE: ActionAt = [
  1150,
  { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '8' }, to: 1, once: true },
];

test.each<[string, ActionAt[]]>([
  ['totalLoss', [withNetwork({ loss: 1_000_000 })]],
  ['heavyLoss', [withNetwork({ loss: 800_000 })]],
  ['slowMessages', [withNetwork({ latency: { min: 300 * MS, max: 500 * MS } })]],
  ['rareHeartbeats', [withTiming({ heartbeat: 3000 * MS })]],
  ['similarTimeouts', [withTiming({ electionMax: 151 * MS }), [800, { type: 'crash', server: 1 }]]],
  ['deafLeader', [...cutTo(1, 2, 3, 4, 5), WRITE]],
  ['muteFollowers', cutTo(1, 2, 3)],
  ['deaf', cutTo(5, 1, 2, 3, 4)],
])('%s is the only thing said while it lasts', (cause, actions) => {
  expect(toldBetween(ledTrace(...actions), 1200, 2000)).toEqual([cause]);
});

test('a cause is no longer named once the reader has removed it', () => {
  const trace = ledTrace(withNetwork({ loss: 800_000 }), withNetwork({}, 1500));
  expect(toldBetween(trace, 1501, 2500)).not.toContain('heavyLoss');
});

test('similar timeouts aren’t blamed while the leader is healthy', () => {
  expect(toldBetween(ledTrace(withTiming({ electionMax: 151 * MS })), 400, 1200)).toEqual(['heartbeats']);
});

test('heartbeats that are too rare aren’t said to reset the timers', () => {
  expect(toldBetween(ledTrace(withTiming({ heartbeat: 3000 * MS })), 320, 350)).toEqual(['shakyLeader']);
});

import { expect, test } from 'vitest';
import { emptyRun } from '../../engine/protocols/default-config';
import { type Action, MILLISECOND, withRecordedAction } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { clientTexts as words } from '../../i18n/en/sandbox/client';
import { ledTrace } from '../../testing/runs/led-trace';
import { en } from '../../testing/wording';
import { targetLabels } from './request-targets';

/**
 * The labels of a request's targets, before and after `action` happens to the first leader. That leader has
 * already answered one write.
 */
function labelsAfter(action: Action): string[][] {
  const write: Action = {
    type: 'clientRequest',
    client: 1,
    operation: { type: 'put', key: 'x', value: '7' },
    to: null,
  };
  const run = withRecordedAction(emptyRun('viewstamped-replication', 1, 3), 10 * MILLISECOND, write);
  const trace = createTrace(withRecordedAction(run, 200 * MILLISECOND, action));
  return [0, 199, 250, 900].map((at) => targetLabels(trace, frameAt(trace, at * MILLISECOND), 1, words));
}

const toldAfter = (action: Action) => labelsAfter(action).map(([automatic]) => automatic);

test('two leaders are told apart', () => {
  const [, before, , after] = labelsAfter({ type: 'isolate', server: 1 });
  expect(before.slice(1)).toEqual([1, 2, 3].map(words.toServer));
  expect(after.slice(1)).toEqual([words.toOldLeader(1), words.toNewLeader(2), words.toServer(3)]);
});

test('in other protocols, a client knows only who answered it', () => {
  expect(toldAfter({ type: 'isolate', server: 1 })).toEqual([
    en.client.toAnybody,
    en.client.toLast(1),
    en.client.toLast(1),
    en.client.toLast(1),
  ]);
  expect(toldAfter({ type: 'crash', server: 1 })).toEqual([
    en.client.toAnybody,
    en.client.toLast(1),
    en.client.toCrashed(1),
    en.client.toCrashed(1),
  ]);
});

test('in Raft, a request goes straight to the leader', () => {
  const trace = ledTrace();
  expect(targetLabels(trace, frameAt(trace, 200 * MILLISECOND), 1, words)[0]).toBe(en.client.toLeader(1));
});

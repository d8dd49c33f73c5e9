import { expect, test } from 'vitest';
import { emptyRun } from '../engine/protocols/default-config';
import { type AnyRun, SECOND } from '../engine/sim';
import { frameAt } from '../engine/trace/frame-at';
import { leadersOf } from '../engine/trace/reach';
import { createTrace } from '../engine/trace/trace-operations';
import { putX, requestByHand } from './requests-by-hand';

/** How Zab's client ends a write if the leader crashes as soon as the write is sent. */
function writeAndCrash(isLeaderChosen: boolean) {
  const run = emptyRun('zab', 1, 3);
  const trace = createTrace(run);
  const frame = frameAt(trace, SECOND);
  const [{ id }] = leadersOf(frame);
  const actions = [
    { at: SECOND, action: requestByHand(trace, frame, 1, putX('8'), isLeaderChosen ? id : null) },
    { at: SECOND + 1, action: { type: 'crash', server: id } },
  ];
  const after = createTrace({ ...run, actions } as AnyRun);
  return frameAt(after, 6 * SECOND).clients[0].recent.map(({ status }) => status);
}

test('a write stays with a crashed leader only if the reader chose that server', () => {
  expect(writeAndCrash(false)).toEqual(['ok']);
  expect(writeAndCrash(true)).toEqual(['unknown']);
});

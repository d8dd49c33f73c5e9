import { expect, test } from 'vitest';
import { createRaftRun, defaultRunConfig, MILLISECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { EventHighlight } from '../../engine/trace/frame-types';
import { createTrace } from '../../engine/trace/trace-operations';
import { initialToneState, newTonesAt } from './event-sound-tones';

const NOTHING = { seq: 0, commit: 0 };
const role = (seq: number, to: 'leader' | 'candidate' | 'follower'): EventHighlight => ({
  type: 'role',
  seq,
  age: 0,
  server: 1,
  from: 'follower',
  to,
});
const commit = (seq: number, server: number, to: number): EventHighlight => ({
  type: 'commit',
  seq,
  age: 0,
  server,
  from: 0,
  to,
});

test('each change plays one tone, different for each role', () => {
  const first = newTonesAt([role(3, 'candidate')], NOTHING);
  expect(first.tones).toHaveLength(1);
  const second = newTonesAt([role(3, 'candidate'), role(5, 'leader')], first.played);
  expect(second.tones.map(({ frequency }) => frequency)).toEqual([523, 784]);
  expect(newTonesAt([role(3, 'candidate'), role(5, 'leader')], second.played).tones).toEqual([]);
});

test('an entry plays when it is committed, not when followers learn of it', () => {
  const { tones, played } = newTonesAt([commit(4, 1, 2), commit(6, 2, 2), commit(7, 3, 2)], NOTHING);
  expect(tones).toHaveLength(1);
  expect(newTonesAt([commit(8, 1, 3)], played).tones).toHaveLength(1);
});

test('few tones play at once, and none for the past', () => {
  const many = Array.from({ length: 40 }, (_, i) => role(i + 1, 'candidate'));
  expect(newTonesAt(many, NOTHING).tones.length).toBeLessThanOrEqual(4);
  const trace = createTrace(createRaftRun(3, defaultRunConfig(5)));
  const frame = frameAt(trace, 300 * MILLISECOND);
  expect(newTonesAt(frame.eventHighlights, NOTHING).tones.length).toBeGreaterThan(0);
  expect(newTonesAt(frame.eventHighlights, initialToneState(frame)).tones).toEqual([]);
});

import { describe, expect, test } from 'vitest';
import { createRaftRun, defaultRunConfig } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import { expectGolden } from '../../testing/golden';
import {
  batchedMessagePath,
  type MessageSprite,
  type MessageSpriteOptions,
  messageSprites,
  stageLinkGeometry,
} from './message-sprites';
import { partitionWallsOf } from './partition-walls';
import { layoutStage } from './stage-layout';

const CALM = { rate: 1 / 20, reducedMotion: false };

/** S3 starts an election at 20 ms. S4 and S5 are cut off at 30 ms, while messages are in transit. */
function election(): (ms: number) => Frame {
  const trace = createTrace({
    ...createRaftRun(3, defaultRunConfig(5)),
    actions: [
      { at: 20_000, action: { type: 'expireTimer', server: 3 } },
      { at: 30_000, action: { type: 'partition', groups: [[4, 5]] } },
    ],
  });
  extendTrace(trace, 500_000);
  return (ms) => frameAt(trace, ms * 1000);
}

function marksAt(frame: Frame, options: MessageSpriteOptions = CALM): MessageSprite[] {
  const layout = layoutStage(5, { width: 632, height: 364 });
  return messageSprites(frame, stageLinkGeometry(layout, partitionWallsOf(frame.network, layout)), options);
}

function print(mark: MessageSprite): string {
  const { message, glyph, state, x, y, degrees, cross } = mark;
  const lost = cross === null ? '' : ` cross ${cross.x},${cross.y}`;
  return `S${message.from}→S${message.to} ${glyph.kind} ${state} at ${x},${y} ${degrees}°${lost}`;
}

describe('messages on the stage', () => {
  test('show an election and a partition, step by step', () => {
    const at = election();
    const text = [24, 29, 31, 34, 38, 44, 50].flatMap((ms) => [
      `${ms} ms`,
      ...marksAt(at(ms)).map((m) => `  ${print(m)}`),
    ]);
    expectGolden('stage-scene', text.join('\n'));
  });

  test('that a partition will stop are marked beforehand, and leave a cross for 45 ms', () => {
    const at = election();
    let doomedAt = 0;
    for (let ms = 300; ms < 420 && doomedAt === 0; ms += 0.25) {
      if (marksAt(at(ms)).some(({ state }) => state === 'doomed')) doomedAt = ms;
    }
    expect(doomedAt).toBeGreaterThan(0);
    const doomed = marksAt(at(doomedAt)).find(({ state }) => state === 'doomed');
    expect(doomed?.cross).not.toBeNull();
    const still = marksAt(at(doomedAt), { ...CALM, reducedMotion: true }).find(({ key }) => key === doomed?.key);
    expect(still?.ahead).toMatch(`M${still?.cross?.x} ${still?.cross?.y}Q`);
    const later = (ms: number) => marksAt(at(doomedAt + ms)).find(({ key }) => key === doomed?.key);
    expect(later(20)?.state).toBe('lost');
    expect(later(75)).toBeUndefined();
  });

  test('lost in one place show only the last one, and all crosses', () => {
    const cut = { type: 'partition', groups: [[3, 4]] } as const;
    const trace = createTrace({ ...createRaftRun(3, defaultRunConfig(5)), actions: [{ at: 700_000, action: cut }] });
    extendTrace(trace, 1_500_000);
    let most = 0;
    for (let time = 700_000; time < 1_500_000; time += 7_000) {
      // At this speed, lost messages stay visible for long.
      const marks = marksAt(frameAt(trace, time), { rate: 0.2, reducedMotion: false });
      const crosses = marks.filter(({ state, cross }) => cross !== null && state !== 'doomed');
      const seen = marks.filter(({ state }) => state === 'lost');
      most = Math.max(most, crosses.length - seen.length);
      for (const [i, mark] of seen.entries()) {
        for (const other of seen.slice(i + 1)) {
          const apart = Math.hypot(mark.x - other.x, mark.y - other.y);
          expect(apart).toBeGreaterThanOrEqual((mark.glyph.length + other.glyph.length) / 2);
        }
      }
    }
    expect(most).toBeGreaterThan(0);
  });

  test('have no wake after arrival while paused', () => {
    const at = election();
    const settling = (options: MessageSpriteOptions) =>
      Array.from({ length: 80 }, (_, i) => marksAt(at(20 + i), options)).flatMap((marks) =>
        marks.filter(({ state, cross }) => state === 'wake' && cross === null),
      ).length;
    expect(settling(CALM)).toBeGreaterThan(0);
    expect(settling({ ...CALM, paused: true })).toBe(0);
  });

  test('depend only on the frame, not on how it was reached', () => {
    const [one, other] = [election(), election()];
    other(400);
    other(10);
    expect(marksAt(other(34))).toEqual(marksAt(one(34)));
  });

  test('of heartbeats and their responses are only wakes at high speed', () => {
    const at = election();
    for (let ms = 60; ms < 300; ms += 5) {
      const marks = marksAt(at(ms), { rate: 1, reducedMotion: false });
      for (const { state, glyph } of marks) {
        if (glyph.kind === 'heartbeat' || glyph.kind === 'success') expect(state).toBe('wake');
      }
    }
  });

  test('stand still half way with reduced motion', () => {
    const at = election();
    const still = { rate: 1 / 20, reducedMotion: true };
    const place = (ms: number) => marksAt(at(ms), still).find(({ glyph }) => glyph.kind === 'vote');
    expect(place(24)).toMatchObject({ x: place(26)?.x, y: place(26)?.y, wake: '' });
  });

  test('in a crowd are outlines in the same place', () => {
    const [mark] = marksAt(election()(24));
    const tip =
      batchedMessagePath(mark)
        .match(/L([-\d.]+) ([-\d.]+)/g)?.[1]
        ?.slice(1)
        .split(' ')
        .map(Number) ?? [];
    expect(Math.hypot(tip[0] - mark.x, tip[1] - mark.y)).toBeCloseTo(mark.glyph.length / 2, 0);
  });

  test('in a crowd lose first their dots, then their wakes', () => {
    const frame = election()(24);
    const crowd = (count: number): Frame => ({
      ...frame,
      messages: Array.from({ length: count }, (_, i) => ({
        ...frame.messages[i % frame.messages.length],
        key: 1000 + i,
      })),
    });
    expect(marksAt(crowd(20)).every(({ wake, ahead }) => wake !== '' && ahead !== '')).toBe(true);
    expect(marksAt(crowd(80)).every(({ wake, ahead }) => wake !== '' && ahead === '')).toBe(true);
    expect(marksAt(crowd(200)).every(({ wake, ahead }) => wake === '' && ahead === '')).toBe(true);
  });
});

import { expect, test } from 'vitest';
import { createRaftRun, defaultRunConfig } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { DEFAULT_PLAYBACK_RATE } from '../../engine/trace/frame-types';
import { createTrace } from '../../engine/trace/trace-operations';
import { distance, type Size } from './geometry';
import { LabelPlacer } from './label-placer';
import { messageSprites, stageLinkGeometry } from './message-sprites';
import { partitionWallsOf } from './partition-walls';
import { spreadMessages } from './spread-messages';
import { layoutStage } from './stage-layout';

const OPTIONS = { rate: DEFAULT_PLAYBACK_RATE, reducedMotion: false, paused: true };

/** The messages under a write every `interval` microseconds: where they are, and moved apart. */
function messagesOf(servers: number, interval: number, size: Size) {
  const config = defaultRunConfig(servers);
  const options = { ...config.options, pipeline: true };
  const run = createRaftRun(3, { ...config, options, clients: { ...config.clients, count: 5, interval } });
  const frame = frameAt(createTrace(run), 900_000);
  const layout = layoutStage(servers, size);
  const links = stageLinkGeometry(layout, partitionWallsOf(frame.network, layout));
  return [messageSprites(frame, links, OPTIONS), spreadMessages(frame, links, OPTIONS, new LabelPlacer(size))];
}

test('a crowd of messages shrinks, and none lies on another', () => {
  const [heaped, spread] = messagesOf(9, 5000, { width: 640, height: 360 });
  expect(heaped.length).toBeGreaterThan(20);
  expect(spread.map(({ key, state }) => [key, state])).toEqual(heaped.map(({ key, state }) => [key, state]));
  for (const [i, mark] of spread.entries()) {
    expect(mark.glyph.length).toBeLessThan(heaped[i].glyph.length);
    for (const other of spread.slice(0, i))
      expect(distance(mark, other)).toBeGreaterThan((mark.glyph.height + other.glyph.height) / 2);
  }
});

test('messages that have room keep their size', () => {
  const [heaped, spread] = messagesOf(3, 100_000, { width: 900, height: 600 });
  expect(heaped).not.toEqual([]);
  expect(spread.map(({ glyph }) => glyph.id)).toEqual(heaped.map(({ glyph }) => glyph.id));
});

import { beforeEach, expect, test, vi } from 'vitest';
import { createRaftRun, defaultRunConfig, MILLISECOND, SECOND, withRecordedAction } from '../../engine/sim';
import { EventTable } from '../../engine/trace/event-table';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import type { CanvasPalette } from '../timeline/palette';
import { viewportOfRange } from './collapse-idle-time';
import { type DisplayList, DisplayListRecorder, type DrawingContext, drawDisplayList } from './display-list';
import { DisplayListCanvas, type DisplayListWorkerHandle } from './display-list-canvas';
import type { DisplayListWorkerRequest, DisplayListWorkerResponse } from './display-list-worker';
import { FakeCanvas, FakePath2D } from './fake-canvas';
import { drawSpacetime, type SpacetimeHighlights } from './spacetime-drawing';
import { spacetimeLayout } from './spacetime-lanes';
import { type SpacetimeScene, spacetimeScene } from './spacetime-scene';

beforeEach(() => {
  vi.stubGlobal('Path2D', FakePath2D);
  return () => vi.unstubAllGlobals();
});

const term = { fill: 'fill', line: 'line', ink: 'ink' };
/** A palette in which each color's value is its name. */
const palette = new Proxy(
  { heartbeatAlpha: 0.68, font: 'Sans', terms: [term], noTerm: term } as unknown as CanvasPalette,
  {
    get: (known, name) => Reflect.get(known, name) ?? String(name),
  },
);

/** A scene with elections, a client, a partition, and a crash, so that it has many kinds of marks. */
function busyScene(): SpacetimeScene {
  const config = defaultRunConfig(5);
  const calm = createRaftRun(3, { ...config, clients: { ...config.clients, count: 1, interval: 20 * MILLISECOND } });
  const torn = withRecordedAction(calm, 400 * MILLISECOND, {
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  });
  const run = withRecordedAction(
    withRecordedAction(torn, 500 * MILLISECOND, { type: 'crash', server: 4 }),
    600 * MILLISECOND,
    {
      type: 'heal',
    },
  );
  const trace = createTrace(run);
  extendTrace(trace, SECOND);
  const eventTable = new EventTable(trace);
  while (eventTable.isBehind) eventTable.read();
  const layout = spacetimeLayout(1200, 640, 5, [1]);
  const view = viewportOfRange({ from: 0, to: SECOND }, [], layout.right - layout.left);
  return spacetimeScene({ trace, eventTable, view, layout, quiet: [], everything: true });
}

function draw(pen: DrawingContext, scene: SpacetimeScene, lit: SpacetimeHighlights | null): void {
  drawSpacetime(pen, scene, {
    palette,
    ratio: 2,
    chosen: { x: 300, y: 200 },
    strong: new Set([5, 9]),
    lit,
    foldText: String,
    tickText: (text, unit, isFirst) => (isFirst ? `${text} ${unit}` : text),
  });
}

const everyOther: SpacetimeHighlights = {
  line: (message) => message % 2 === 0,
  dot: (row) => row % 2 === 0,
  lane: () => [],
};

test.each([null, everyOther])('a sketch is drawn as if there were no sketch', (lit) => {
  const scene = busyScene();
  const direct = new FakeCanvas(2400, 1280);
  draw(direct.getContext(), scene, lit);
  const pen = new DisplayListRecorder();
  draw(pen, scene, lit);
  const replayed = new FakeCanvas();
  // Clone the display list, as sending it to a worker would.
  drawDisplayList(replayed as unknown as OffscreenCanvas, structuredClone(pen.sketch(2400, 1280)));
  expect(direct.log.length).toBeGreaterThan(2000);
  expect([replayed.width, replayed.height]).toEqual([2400, 1280]);
  expect(replayed.log).toEqual(['save ', ...direct.log, 'restore ']);
});

/** An element with its canvases, and a worker controlled by the test. */
function fakeSheet() {
  const canvases: (FakeCanvas & { isFar?: boolean })[] = [];
  const host = {
    replaceChildren: (...shown: FakeCanvas[]) => canvases.splice(0, canvases.length, ...shown),
    prepend: (canvas: FakeCanvas) => canvases.unshift(canvas),
  } as unknown as HTMLElement;
  const makeCanvas = () => {
    const canvas = Object.assign(new FakeCanvas(), {
      isFar: false,
      style: {},
      transferControlToOffscreen: () => {
        canvas.isFar = true;
        return canvas;
      },
      remove: () => canvases.splice(canvases.indexOf(canvas), 1),
    });
    return canvas;
  };
  vi.stubGlobal('document', { styleSheets: [], baseURI: '', createElement: makeCanvas });
  const sent: DisplayListWorkerRequest[] = [];
  const thread: DisplayListWorkerHandle = {
    postMessage: (message) => sent.push(message),
    onmessage: null,
    onerror: null,
    terminate: vi.fn(),
  };
  const say = (data: DisplayListWorkerResponse) =>
    thread.onmessage?.({ data } as MessageEvent<DisplayListWorkerResponse>);
  return { canvases, host, thread, sent, say };
}

function sketchOf(width: number): DisplayList {
  const pen = new DisplayListRecorder();
  pen.fillRect(0, 0, width, 10);
  return pen.sketch(width, 10);
}

test('the page draws until the worker has drawn twice, then only the worker does', () => {
  const { canvases, host, thread, sent, say } = fakeSheet();
  const sheet = new DisplayListCanvas(host, () => thread);
  sheet.show(sketchOf(100));
  expect(sent.map(({ type }) => type)).toEqual(['fonts']);
  expect(canvases.map(({ width }) => width)).toEqual([100]);
  say('ready');
  expect(sent.slice(1).map(({ type }) => type)).toEqual(['canvas', 'sketch']);
  expect(canvases.map(({ isFar }) => isFar)).toEqual([true, false]);
  say(1);
  sheet.show(sketchOf(200));
  expect(canvases.at(-1)?.width).toBe(200);
  say(2);
  expect(canvases.map(({ isFar }) => isFar)).toEqual([true]);
  // A callback runs when its display list becomes visible, and never runs if that list is skipped.
  const seen: number[] = [];
  for (const width of [300, 400, 500]) sheet.show(sketchOf(width), () => seen.push(width));
  expect(sent.at(-1)).toEqual({ type: 'sketch', id: 6, sketch: sketchOf(500) });
  expect(seen).toEqual([]);
  say(5);
  say(6);
  expect(seen).toEqual([400, 500]);
  sheet.end();
  expect(thread.terminate).toHaveBeenCalled();
});

test('the page draws again if the worker fails', () => {
  const { canvases, host, thread, sent, say } = fakeSheet();
  const sheet = new DisplayListCanvas(host, () => thread);
  for (const message of ['ready', 1, 2] as const) {
    sheet.show(sketchOf(100));
    say(message);
  }
  expect(canvases.map(({ isFar }) => isFar)).toEqual([true]);
  const count = sent.length;
  thread.onerror?.({ preventDefault: () => {} } as ErrorEvent);
  expect(canvases.map(({ isFar, width }) => [isFar, width])).toEqual([[false, 100]]);
  sheet.show(sketchOf(200));
  expect(canvases[0].width).toBe(200);
  expect(sent.length).toBe(count);
});

test('the page draws if there is no worker', () => {
  const { canvases, host } = fakeSheet();
  new DisplayListCanvas(host, () => null).show(sketchOf(100));
  expect(canvases.map(({ width }) => width)).toEqual([100]);
  expect(canvases[0].log).toEqual(['save ', 'fillRect 0 0 100 10', 'restore ']);
});

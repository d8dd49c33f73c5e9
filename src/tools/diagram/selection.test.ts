import { expect, it } from 'vitest';
import { SECOND } from '../../engine/sim';
import { happenedBefore } from '../../engine/trace/causality';
import { EventTable } from '../../engine/trace/event-table';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import { chaosRun } from '../../lab';
import { viewportOfRange } from '../../picture/diagram/collapse-idle-time';
import { spacetimeLayout } from '../../picture/diagram/spacetime-lanes';
import { spacetimeScene } from '../../picture/diagram/spacetime-scene';
import { messageLineSegment } from '../../picture/timeline/message-lines';
import { clientIdsIn, hitTestDiagram } from './hit-test';
import { causalConeOf, diagramEventPosition, highlightsOfCausalCone, messagesOfEvent } from './selection';

const trace = createTrace(chaosRun(5, 5, 2 * SECOND));
extendTrace(trace, 2 * SECOND);
const eventTable = new EventTable(trace);
while (eventTable.isBehind) eventTable.read();
const layout = spacetimeLayout(1200, 640, 5, clientIdsIn(eventTable));
const view = viewportOfRange({ from: 0.5 * SECOND, to: 0.9 * SECOND }, [], layout.right - layout.left);
const scene = spacetimeScene({ trace, eventTable, view, layout, quiet: [], everything: true });
const { events, messages } = eventTable;
const chosen = events.notable.findIndex((notable, row) => notable === 1 && row > 200 && events.place[row] > 0);

it('highlights everything before and after an event, on each lane and among the messages', () => {
  const cone = causalConeOf(eventTable, chosen, { past: true, future: true });
  if (cone === null) throw new Error('Nothing is lit.');
  const lit = highlightsOfCausalCone(eventTable, scene, cone);
  const { order } = eventTable;
  expect(cone.past?.size).toBeGreaterThan(20);
  expect(cone.future?.size).toBeGreaterThan(20);
  for (let row = 0; row < events.count; row += 3) {
    const isLit = row === chosen || happenedBefore(order, row, chosen) || happenedBefore(order, chosen, row);
    expect(lit.dot(row)).toBe(isLit);
    const place = events.place[row];
    if (place <= 0) continue;
    // On each lane, the past is everything up to some event, and the future is everything from some event on.
    const inStretch = lit.lane(place).some(({ from, to }) => events.at[row] >= from && events.at[row] <= to);
    expect(inStretch).toBe(isLit);
  }
  for (let m = 0; m < messages.count; m += 3) {
    const isCause =
      messages.ending[m] >= 0 && (messages.ending[m] === chosen || happenedBefore(order, messages.ending[m], chosen));
    const isEffect = messages.origin[m] === chosen || happenedBefore(order, chosen, messages.origin[m]);
    expect(lit.line(m)).toBe(isCause || isEffect);
  }
  expect(causalConeOf(eventTable, chosen, { past: false, future: false })).toBe(null);
  expect(causalConeOf(eventTable, -1, { past: true, future: true })).toBe(null);
});

it('finds the election behind a leader badge, and the crash behind a crash badge', () => {
  const whole = viewportOfRange({ from: 0, to: 2 * SECOND }, [], layout.right - layout.left);
  const drawn = spacetimeScene({ trace, eventTable, view: whole, layout, quiet: [] });
  let found = 0;
  drawn.lanes.forEach(({ y, labels }, i) => {
    for (const { x, badge, at } of labels) {
      if (badge === null || at === 0) continue;
      const { row } = hitTestDiagram(eventTable, drawn, { x: x + 7, y });
      expect([events.at[row], events.place[row]]).toEqual([at, i + 1]);
      found++;
    }
  });
  expect(found).toBeGreaterThan(3);
});

it('finds events and messages where they are drawn', () => {
  let found = 0;
  for (const { row } of scene.dots) {
    const point = diagramEventPosition(eventTable, scene, row);
    if (point === null) throw new Error('It is nowhere.');
    const hit = hitTestDiagram(eventTable, scene, point).row;
    // Two events may be drawn at the same point.
    expect(Math.abs(events.at[hit] - events.at[row])).toBeLessThan(2_000);
    expect(events.place[hit]).toBe(events.place[row]);
    found++;
  }
  expect(found).toBeGreaterThan(30);
  const line = scene.lines.find(
    ({ kind, fate, from, to, start, end }) =>
      kind === 'append' &&
      fate === 'arrived' &&
      Math.abs(from - to) === 1 &&
      start > scene.axis.from &&
      end < scene.axis.to,
  );
  if (line === undefined) throw new Error('There is no message.');
  const { x1, y1, x2, y2 } = messageLineSegment(line, scene.axis, layout.lanes);
  const hit = hitTestDiagram(eventTable, scene, { x: (x1 + x2) / 2, y: (y1 + y2) / 2 });
  expect(hit.row).toBe(-1);
  expect(hit.message).toBeGreaterThanOrEqual(0);
  expect(messagesOfEvent(eventTable, messages.ending[line.message], messages.key[line.message])).toEqual(
    new Set([line.message]),
  );
  expect(hitTestDiagram(eventTable, scene, { x: 3, y: 50 })).toEqual({ message: -1, row: -1 });
});

/** The selected event of the diagram, and the highlighted causes and effects. */
import { causalFuture, causalPast, type EventIndexSet } from '../../engine/trace/causality';
import type { EventTable } from '../../engine/trace/event-table';
import type { SpacetimeHighlights } from '../../picture/diagram/spacetime-drawing';
import { laneOfServerOrClient } from '../../picture/diagram/spacetime-lanes';
import type { SpacetimeScene } from '../../picture/diagram/spacetime-scene';
import type { Point } from '../../picture/primitives/geometry';
import { messageLineSegment } from '../../picture/timeline/message-lines';
import { timeToX } from '../../picture/timeline/time-axis';

/** The selected transition and, if a message was clicked, that message's key. */
export interface DiagramSelection {
  readonly seq: number;
  readonly key: number | null;
}

/** What is highlighted: the causal past of the selected event, its future, or both. */
export interface CausalHighlightMode {
  readonly past: boolean;
  readonly future: boolean;
}

export interface CausalCone {
  readonly row: number;
  readonly past: EventIndexSet | null;
  readonly future: EventIndexSet | null;
  /** For each lane, the end of the past and the start of the future, in microseconds. */
  readonly until: ReadonlyMap<number, number>;
  readonly since: ReadonlyMap<number, number>;
}

/** The requested parts of a row's causal past and future. Null if neither is requested or `row` is -1. */
export function causalConeOf(
  { order, events }: EventTable,
  row: number,
  light: CausalHighlightMode,
): CausalCone | null {
  if (row < 0 || (!light.past && !light.future)) return null;
  const past = light.past ? causalPast(order, row) : null;
  const future = light.future ? causalFuture(order, row) : null;
  const until = new Map<number, number>();
  const since = new Map<number, number>();
  const own = events.place[row];
  if (past !== null) {
    for (let i = 0; i <= row; i++) if (past.has[i] === 1) until.set(events.place[i], events.at[i]);
    until.set(own, events.at[row]);
  }
  if (future !== null) {
    since.set(own, events.at[row]);
    for (let i = row + 1; i < events.count; i++) {
      if (future.has[i] === 1 && !since.has(events.place[i])) since.set(events.place[i], events.at[i]);
    }
  }
  return { row, past, future, until, since };
}

export function highlightsOfCausalCone(
  { messages }: EventTable,
  { layout }: SpacetimeScene,
  cone: CausalCone,
): SpacetimeHighlights {
  const { row, past, future, until, since } = cone;
  const isPast = (i: number) => past !== null && i >= 0 && (i === row || past.has[i] === 1);
  const isFuture = (i: number) => future !== null && i >= 0 && (i === row || future.has[i] === 1);
  const placeOf = (lane: number) => (lane <= layout.servers ? lane : -layout.clients[lane - 1 - layout.servers]);
  return {
    line: (m) => isPast(messages.ending[m]) || isFuture(messages.origin[m]),
    dot: (i) => isPast(i) || isFuture(i),
    lane: (lane) => {
      const place = placeOf(lane);
      const [end, start] = [until.get(place), since.get(place)];
      return [
        ...(end === undefined ? [] : [{ from: 0, to: end }]),
        ...(start === undefined ? [] : [{ from: start, to: Number.POSITIVE_INFINITY }]),
      ];
    },
  };
}

/** The messages that an event received and sent, or only the clicked one if there is one. */
export function messagesOfEvent(eventTable: EventTable, row: number, key: number | null): Set<number> {
  if (row < 0) return new Set();
  const { events, messages } = eventTable;
  const [from, to] = eventTable.sentBy(row);
  const all = [events.message[row], ...Array.from({ length: to - from }, (_, i) => from + i)].filter((m) => m >= 0);
  const meant = all.filter((m) => messages.key[m] === key);
  return new Set(meant.length > 0 ? meant : all);
}

/**
 * Where an event is drawn: on its lane, at the end of its message, or else in the row of markers. Null if there's no
 * event.
 */
export function diagramEventPosition(eventTable: EventTable, scene: SpacetimeScene, row: number): Point | null {
  if (row < 0) return null;
  const { axis, layout, lines } = scene;
  const { at, place, message } = eventTable.events;
  const lane = laneOfServerOrClient(layout, place[row]);
  if (lane > 0) return { x: timeToX(axis, at[row]), y: layout.lanes[lane - 1] };
  const line = lines.find((other) => other.message === message[row]);
  if (line === undefined) return { x: timeToX(axis, at[row]), y: layout.marks };
  const { x2, y2 } = messageLineSegment(line, axis, layout.lanes);
  return { x: x2, y: y2 };
}

/** Where servers, logs, tallies and clients stand. It depends on nothing that changes while a run plays. */

import { clamp } from '../../engine/utils';
import { type Box, type Point, type Size, TAU } from '../shared/geometry';
import { TIMER_RING_RADIUS_RATIO as RIM } from '../shared/svg-paths';
import type { StageLayout } from '../stage/stage-layout';
import type { Arrangement } from './stage-view';

/** What needs room. Widths are in pixels, and 0 for what is not shown. */
export interface LayoutNeeds extends Size {
  readonly arrangement: Arrangement;
  readonly servers: number;
  readonly clients: number;
  /** The columns of the logs; null: as many as fit. */
  readonly columns: number | null;
  readonly hasIndexes: boolean;
  readonly hasTallies: boolean;
  /** The widest command, state and applied value; the value in a font of 15 pixels. */
  readonly command: number;
  readonly state: number;
  readonly value: number;
  /** Whether the badge of a server tells its state, so that a small stage can leave out the word. */
  readonly hasBadges: boolean;
}

/** The first baseline of some lines of text, and the room that they have. */
export interface TextPlace extends Point {
  readonly anchor: 'start' | 'middle' | 'end';
  readonly width: number;
  readonly lines: number;
  /** By default `LEADING`. */
  readonly leading?: number;
}

export interface Seat extends Point {
  /** The top left corner of its log. */
  readonly log: Point;
  readonly state: TextPlace | null;
  /** Null: its values follow its state, if there is a line left. */
  readonly values: TextPlace | null;
  /** The middle of its tally's left edge, or its centre in a ring. */
  readonly tally: Point;
}

export interface TeachingLayout extends StageLayout {
  readonly arrangement: Arrangement;
  readonly isNarrow: boolean;
  /** Index 0 is S1. */
  readonly seats: readonly Seat[];
  readonly columns: number;
  readonly cell: Size;
  /** The distance between two columns, and between two rows. */
  readonly pitch: number;
  readonly rowPitch: number;
  /** Where the words of a tally stand, and the radius of its pips. */
  readonly tallyWords: 'above' | 'right' | 'none';
  readonly pip: number;
  readonly valueFont: number;
  readonly clients: readonly (Point & { readonly text: TextPlace })[];
}

export const LEADING = 17;
export const CLIENT_RADIUS = 15;

/** Where the term of a small server stands, from its centre; null if it has room inside. */
export const termBeside = (r: number): Point | null => (r < 23 ? { x: Math.max(14, r * 0.85), y: r * 0.8 } : null);

const NARROW_WIDTH = 530;
const CLIENT_COLUMN = 86;
const CLIENT_BAND = 44;
const TALLY_COLUMN = 186;
/** A cell that holds only the number of its term. */
const MIN_PITCH = 25;
export const MAX_COLUMNS = 14;

const layouts = new Map<string, TeachingLayout>();

/** Equal needs get the same object, so that what is placed on it can be cached. */
export function teachingLayout(needs: LayoutNeeds): TeachingLayout {
  const id = JSON.stringify(needs);
  let layout = layouts.get(id);
  if (layout === undefined) {
    if (layouts.size > 60) layouts.clear();
    layout = withPlaces(needs, needs.arrangement === 'rows' ? rows(needs) : ring(needs));
    layouts.set(id, layout);
  }
  return layout;
}

type Arranged = Omit<TeachingLayout, 'size' | 'places' | 'arrangement'>;

/** Adds what walls, gestures and overlays know of any stage. */
function withPlaces({ width, height, arrangement }: LayoutNeeds, arranged: Arranged): TeachingLayout {
  return { ...arranged, arrangement, size: { width, height }, places: arranged.seats };
}

const range = (length: number): number[] => Array.from({ length }, (_, i) => i);

const clientAt = (x: number, y: number, lines: number): Arranged['clients'][number] => ({
  x,
  y,
  text: { x, y: y + CLIENT_RADIUS + 16, anchor: 'middle', width: CLIENT_COLUMN - 2, lines },
});

function clientColumn(count: number, top: number, height: number): Arranged['clients'] {
  const room = height / count;
  const lines = clamp(Math.floor((room - 38) / LEADING), 1, 3);
  return range(count).map((i) => clientAt(CLIENT_COLUMN / 2, top + room * (i + 0.5) - 22, lines));
}

function clientBand(count: number, { width, height }: Size): Arranged['clients'] {
  const room = width / count;
  return range(count).map((i) => {
    const [x, y] = [room * i + CLIENT_RADIUS + 6, height - CLIENT_BAND / 2 + 2];
    return { x, y, text: { x: x + CLIENT_RADIUS + 4, y: y - 2, anchor: 'start', width: room - 42, lines: 2 } };
  });
}

function rows(needs: LayoutNeeds): Arranged {
  const { width, height, servers, clients } = needs;
  const isNarrow = width < NARROW_WIDTH;
  const head = needs.hasIndexes && needs.columns !== 0 ? 20 : 4;
  // A low stage has no height to give away.
  const band = isNarrow && clients > 0 && height > width * 0.7 ? CLIENT_BAND : 0;
  const rowPitch = Math.min(104, (height - head - band) / servers);
  const top = head + (height - head - band - rowPitch * servers) / 2;
  const r = clamp(rowPitch * 0.34, 9, isNarrow ? 19 : 32);
  const cellHeight = clamp(rowPitch - 27, Math.min(24, rowPitch - 4), 48);
  // A phone leaves out a state that the badge tells. Any other stands beside its server if the logs leave room.
  const isStateBeside = !isNarrow || (!needs.hasBadges && (needs.columns ?? 5) * 44 + needs.state + 70 < width);
  const state = isStateBeside ? Math.min(needs.state, isNarrow ? Infinity : width / 4) : 0;
  // On a phone, long logs take the room of the values.
  const hasValues = !isNarrow || (needs.columns ?? 0) * MIN_PITCH + 120 < width;
  const valueFont = isNarrow ? 13 : rowPitch >= 84 ? 20 : 15;
  const leading = Math.max(LEADING, valueFont + 4);
  const value = Math.min(needs.value * Math.max(1, valueFont / 15), isNarrow ? 50 : 100);
  const beside = Math.max(state, hasValues ? value : 0);
  const margin =
    (band > 0 || clients === 0 ? 0 : CLIENT_COLUMN - (isNarrow ? 10 : 0)) + Math.max(beside + 8, isNarrow ? 12 : 36);
  const x = margin + r * RIM + 2;
  const left = x + r * RIM + (isNarrow ? 8 : 14);
  const wanted = Math.min(MAX_COLUMNS, needs.columns ?? MAX_COLUMNS);
  const readable = clamp(needs.command + 14, 40, 132);
  // Without a number of columns, each is wide enough for its command, and the logs slide.
  const least =
    needs.columns !== null
      ? MIN_PITCH
      : needs.command === 0 && !needs.clients
        ? 36
        : Math.max(readable + 6, isNarrow ? 0 : 56);
  const comfortable = needs.columns === null ? 6 * least : wanted * Math.min(readable, 52);
  const hasAside = needs.hasTallies && !isNarrow && width - left - comfortable >= TALLY_COLUMN;
  const room = width - left - (hasAside ? TALLY_COLUMN : 2);
  const columns = clamp(Math.floor(room / least), 0, wanted);
  const pitch = Math.min(Math.max(104, readable), room / Math.max(1, columns));
  const right = left + columns * pitch;
  const seats = range(servers).map((i): Seat => {
    const y = top + rowPitch * i + Math.max(r * RIM, cellHeight / 2);
    const gap = y + cellHeight / 2 + Math.min(14, (rowPitch - cellHeight) / 2);
    const lines = clamp(Math.floor(rowPitch / (leading + 1)), 1, 4);
    const side = {
      x: x - r * RIM - 8,
      y: y + (lines < 2 ? 4.5 : lines < 3 || !isStateBeside ? -3 : 4 - leading),
      anchor: 'end',
      width: beside,
      lines,
      leading,
    } as const;
    const below = { x: right - 4, y: gap + 3, anchor: 'end', width: right - left, lines: 1 } as const;
    return {
      x,
      y,
      log: { x: left, y: y - cellHeight / 2 },
      state: isStateBeside ? side : needs.hasBadges ? null : below,
      values: !isStateBeside && hasValues ? side : null,
      tally: hasAside ? { x: right + 8, y: y + 6 } : { x: left, y: Math.min(gap, height - 10) },
    };
  });
  return {
    isNarrow,
    r,
    center: { x: width, y: height / 2 },
    seats,
    columns,
    pitch,
    rowPitch,
    cell: { width: pitch - (pitch < 40 ? 3 : 6), height: cellHeight },
    tallyWords: hasAside ? 'above' : 'right',
    valueFont,
    pip: hasAside && servers <= 7 ? 10.5 : rowPitch - cellHeight >= 32 ? 9.5 : 7,
    clients: band > 0 ? clientBand(clients, needs) : clientColumn(clients, top, rowPitch * servers),
  };
}

/** The directions of the servers from the centre, clockwise from S1 at the top. */
const directionsOf = (servers: number): Point[] =>
  range(servers).map((i) => {
    const angle = TAU * (i / servers - (servers === 2 ? 0.5 : 0.25));
    return servers === 1 ? { x: 0, y: 0 } : { x: Math.cos(angle), y: Math.sin(angle) };
  });

/** The largest ring whose centres stay inside a box, and that is not much wider than high, or higher than wide. */
function pointsInside(directions: readonly Point[], box: Box): { points: Point[]; center: Point } {
  const [xs, ys] = [directions.map(({ x }) => x), directions.map(({ y }) => y)];
  const [top, bottom] = [Math.min(...ys), Math.max(...ys)];
  const across = box.width / Math.max(0.01, 2 * Math.max(...xs));
  const down = box.height / Math.max(0.01, bottom - top);
  const [rx, ry] = [Math.min(across, down * 1.7, 260), Math.min(down, across * 1.35, 220)];
  const center = { x: box.x + box.width / 2, y: box.y + box.height / 2 - (ry * (top + bottom)) / 2 };
  return { center, points: directions.map(({ x, y }) => ({ x: center.x + rx * x, y: center.y + ry * y })) };
}

function ring(needs: LayoutNeeds): Arranged {
  const { width, height, servers, clients } = needs;
  const directions = directionsOf(servers);
  const tiers = Math.floor(servers / 2) + 1;
  // Few servers leave a corner free.
  const isInCorner = clients <= 2 && servers <= 5 && height >= 380;
  const column = clients === 0 || isInCorner ? 0 : CLIENT_COLUMN;
  const hasLogs = needs.columns !== 0;
  const r = clamp(Math.min(height / (tiers * 3.7), width / (hasLogs ? 20 : 15)), 15, 46);
  const cellHeight = clamp(r * 0.95, 26, 40);
  const pitch = clamp(needs.command + (needs.hasIndexes && cellHeight < 30 ? 36 : 18), 50, 104);
  const sideRoom = (width - column - r * (servers > 5 ? 12 : servers > 3 ? 10.5 : 9)) / 2;
  const columns = Math.min(needs.columns ?? 4, 5, Math.floor(sideRoom / pitch));
  const least = Math.min(height / tiers > 110 ? 4 : 2, needs.columns ?? 3);
  if (columns < least || sideRoom < Math.min(90, needs.state)) return ringWithLogsBelow(needs, directions, tiers);
  const panel = Math.max(columns * pitch, Math.min(sideRoom, Math.max(needs.state, needs.value)));
  const reach = r * RIM + 10;
  const below = r * RIM + 18;
  const box = {
    x: column + panel + reach,
    y: r * 1.5,
    width: width - column - 2 * (panel + reach),
    height: height - r * 1.5 - below,
  };
  const { points, center } = pointsInside(directions, box);
  const seats = points.map(({ x, y }, i): Seat => {
    const isRight = directions[i].x > -0.01;
    const edge = x + (isRight ? reach : -reach);
    // The server at the top keeps its log above the way to its neighbour.
    const middle = directions[i].y < -0.99 ? y - r * 0.4 : y;
    const text = { x: edge, anchor: isRight ? 'start' : 'end', width: panel } as const;
    return {
      x,
      y,
      log: { x: isRight ? edge : edge - columns * pitch + 4, y: middle - cellHeight + 4 },
      state: hasLogs
        ? { ...text, y: middle + 4 + LEADING, lines: r < 30 ? 1 : 2 }
        : { ...text, y: middle - 1, lines: 2 },
      values: null,
      // Towards the middle, from where the answers come.
      tally: { x, y: y + (directions[i].y > 0.4 ? -1 : 1) * (r * RIM + 17) },
    };
  });
  return {
    isNarrow: false,
    r,
    center,
    seats,
    columns,
    pitch,
    rowPitch: height / tiers,
    cell: { width: pitch - 4, height: cellHeight },
    tallyWords: 'none',
    valueFont: 15,
    pip: servers > 7 ? 4.5 : r < 28 ? 7 : r < 40 ? 9.5 : 11,
    clients: isInCorner
      ? range(clients).map((i) => clientAt(CLIENT_COLUMN * (i + 0.5), 24, 3))
      : clientColumn(clients, 0, height),
  };
}

/** The clients take the corners, if those are free or there is no other room. */
function ringWithLogsBelow(needs: LayoutNeeds, directions: readonly Point[], tiers: number): Arranged {
  const { height, servers, clients } = needs;
  const isNarrow = needs.width < NARROW_WIDTH;
  const isInCorners = isNarrow || (clients <= 2 && servers <= 5);
  const column = isInCorners || clients === 0 ? 0 : CLIENT_COLUMN;
  const width = needs.width - column;
  const hasLogs = needs.columns !== 0;
  const cellHeight = hasLogs ? clamp(height / tiers / 4.6, 24, 38) : 0;
  const lines = needs.state > 0 && (!hasLogs || !needs.hasBadges || height / tiers > 112) ? 1 : 0;
  const under = cellHeight + 4 + lines * 18;
  const r = clamp(Math.min((height / tiers - under - 8) / (2 * RIM), width / (servers > 5 ? 15 : 12.5)), 13, 42);
  const panel = Math.min(width / (servers > 5 ? 3.6 : servers > 3 ? 2.9 : 2.2), 300);
  const pitch = clamp(
    needs.command + (isNarrow ? 10 : 15) + (needs.hasIndexes && cellHeight < 30 ? 24 : 0),
    isNarrow ? 34 : 52,
    panel / Math.min(2, needs.columns || 2),
  );
  const columns = Math.min(needs.columns ?? 4, 6, Math.floor(panel / pitch + 0.01));
  const half = Math.max((columns * pitch) / 2, Math.min(panel, needs.state) / 2, servers * 8.5 + 4, r * 1.5) + 7;
  const box = { x: column + half, y: r * 1.45, width: width - 2 * half, height: height - r * (1.45 + RIM) - under };
  const { points, center } = pointsInside(directions, box);
  const seats = points.map(({ x, y }, i): Seat => {
    const top = y + r * RIM + 3;
    return {
      x,
      y,
      log: { x: x - (columns * pitch - 3) / 2, y: top },
      state: lines === 0 ? null : { x, y: top + cellHeight + 14, anchor: 'middle', width: 2 * half, lines },
      values: null,
      tally: { x, y: directions[i].y < -0.99 ? top + cellHeight + 14 : y - r * RIM - 14 },
    };
  });
  const corners = range(clients).map((i) => {
    const isLeft = i % 2 === 0;
    const [x, y] = [isLeft ? CLIENT_RADIUS + 4 : width - CLIENT_RADIUS - 4, 20 + 38 * Math.floor(i / 2)];
    const room = width / 2 - r * 1.5 - 40;
    const edge = x + (isLeft ? 1 : -1) * (CLIENT_RADIUS + 4);
    return { x, y, text: { x: edge, y: y - 2, anchor: isLeft ? 'start' : 'end', width: room, lines: 2 } as const };
  });
  return {
    isNarrow,
    r,
    center,
    seats,
    columns,
    pitch,
    rowPitch: height / tiers,
    cell: { width: pitch - 3, height: cellHeight },
    tallyWords: 'none',
    valueFont: isNarrow ? 13 : 15,
    pip: servers > 7 ? 4.5 : r < 30 ? 7 : 10,
    clients: isInCorners ? corners : clientColumn(clients, 0, height * 0.4),
  };
}

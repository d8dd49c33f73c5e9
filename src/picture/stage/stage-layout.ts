/** Where servers, logs, tallies and clients stand. It depends on nothing that changes while a run plays. */

import { range } from 'd3';
import { clamp } from '../../engine/utils';
import { type Box, boxesOverlap, distance, isBoxInside, type Point, type Size, TAU } from '../primitives/geometry';
import { boxAround } from '../primitives/label-placer';
import { TIMER_RING_RADIUS_RATIO as RIM } from '../primitives/svg-paths';
import { TWO_LINES } from './cell-texts';
import { type ClientSide, cornersOf } from './client-places';
import { remember } from './remember';
import type { ServerPlaces } from './server-places';
import type { Arrangement } from './stage-view';

/** What needs room. Widths are in pixels, and 0 for what is not shown. */
export interface LayoutNeeds extends Size {
  readonly arrangement: Arrangement;
  readonly servers: number;
  /** With those that a story will add, whose rows are kept free. */
  readonly rows: number;
  readonly clients: number;
  /** Of each client; null if it does not matter where they stand. */
  readonly sides: readonly ClientSide[] | null;
  /** The columns of the logs; null: as many as fit. */
  readonly columns: number | null;
  readonly hasIndexes: boolean;
  readonly hasTallies: boolean;
  /** Each follower tells its nextIndex. */
  readonly hasNext: boolean;
  /** The servers remember one short value. */
  readonly hasOneKey: boolean;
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
  /** The milliseconds of its timer. */
  readonly countdown: TextPlace;
  /** What its words, its indexes and its tally take. */
  readonly room: readonly Box[];
}

export interface StageLayout extends ServerPlaces {
  readonly arrangement: Arrangement;
  readonly isNarrow: boolean;
  /** A thumbnail, or one of several: it has no room for the words of messages and states. */
  readonly isSmall: boolean;
  /** Index 0 is S1. */
  readonly seats: readonly Seat[];
  readonly logs: readonly Box[];
  readonly columns: number;
  readonly cell: Size;
  /** The distance between two columns, and between two rows. */
  readonly pitch: number;
  readonly rowPitch: number;
  /** The height of the indexes below each log; 0 if none stand there. */
  readonly numbers: number;
  /** The free room left of rows. */
  readonly inset: number;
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

/** Below the logs of a ring, for their indexes and for what is struck out. */
const LOG_FOOT = 15;

const NARROW_WIDTH = 530;
export const CLIENT_COLUMN = 86;
const CLIENT_BAND = 44;
const TALLY_COLUMN = 186;
/** A cell that holds only the number of its term. */
const MIN_PITCH = 25;
const MAX_PITCH = 104;
export const MAX_COLUMNS = 14;

/** The most values beside a server of a ring. */
export const RING_VALUES = 3;

/** A smaller server has no room for a value. */
export const MIN_RADIUS_FOR_VALUE = 28;

/** Equal needs get the same object, so that what is placed on it can be remembered. */
export function stageLayout(needs: LayoutNeeds): StageLayout {
  return remember(stageLayout, JSON.stringify(needs), () => {
    // Few servers and short logs need less room, so the camera comes closer.
    const { width, height } = roomFor(needs);
    const zoom = Math.max(1, Math.min(needs.width / width, needs.height / height));
    const room = { ...needs, width: needs.width / zoom, height: needs.height / zoom };
    return withPlaces(room, needs.arrangement === 'ring' ? ring(room) : rows(room, isCentred(needs)));
  });
}

/** Rows whose length is known stand in the middle of a wide stage. */
const isCentred = ({ columns, width }: LayoutNeeds): boolean => columns !== null && width > 860;

function roomFor(needs: LayoutNeeds): Size {
  const { arrangement, servers, columns } = needs;
  if (arrangement === 'rows')
    return isCentred(needs)
      ? { width: 400 + Math.max(3, columns ?? 0) * MAX_PITCH, height: 20 + needs.rows * 96 }
      : needs;
  const [width, height] = servers > 5 ? [860, 600] : servers > 3 ? [700, 420] : [560, 340];
  return { width, height: height - (columns === 0 ? 50 : 0) };
}

type Arranged = Omit<StageLayout, 'size' | 'places' | 'logs' | 'arrangement' | 'isSmall'>;

const isSmall = ({ width, height }: Size): boolean => width < 420 && height < 260;

/** Adds what walls, gestures and overlays know of any stage. */
function withPlaces({ width, height, arrangement }: LayoutNeeds, arranged: Arranged): StageLayout {
  const { seats, columns, pitch, cell, numbers } = arranged;
  const logs =
    columns === 0 ? [] : seats.map(({ log }) => ({ ...log, width: columns * pitch, height: cell.height + numbers }));
  return {
    ...arranged,
    arrangement,
    size: { width, height },
    places: seats,
    logs,
    obstacles: [...logs, ...seats.flatMap(({ state, values }) => [state, values].flatMap(boxOfText))],
    clientBoxes: arranged.clients.flatMap((client) => [
      boxAround(client, 2 * CLIENT_RADIUS),
      ...boxOfText(client.text),
    ]),
    isSmall: isSmall({ width, height }),
  };
}

/** Above or below the rows, and not left of them. */
export const hasClientBands = ({ arrangement, clients }: StageLayout): boolean =>
  arrangement === 'rows' && clients[0]?.text.anchor === 'start';

export function boxOfText(place: TextPlace | null): Box[] {
  if (place === null || place.width === 0) return [];
  const { x, y, width, lines, anchor, leading = LEADING } = place;
  const left = x - width * { start: 0, middle: 0.5, end: 1 }[anchor];
  return [{ x: left, y: y - 11, width, height: (place.leading ? Math.min(lines, 3) : lines) * leading - 2 }];
}

const clientAt = (x: number, y: number, lines: number): Arranged['clients'][number] => ({
  x,
  y,
  text: { x, y: y + CLIENT_RADIUS + 16, anchor: 'middle', width: CLIENT_COLUMN - 2, lines },
});

/** Where rows leave room at their left, the clients keep some distance. */
const columnAt = (inset: number) => CLIENT_COLUMN / 2 + Math.max(0, inset - 60);

function clientColumn(count: number, top: number, height: number, inset = 0): Arranged['clients'] {
  const room = height / count;
  const lines = clamp(Math.floor((room - 38) / LEADING), 1, 3);
  return range(count).map((i) => clientAt(columnAt(inset), top + room * (i + 0.5) - 22, lines));
}

/** @param tops for each client, whether it stands above the rows or below them */
function clientBands(tops: readonly boolean[], { width, height }: Size): Arranged['clients'] {
  return tops.map((isTop, i) => {
    const alike = range(tops.length).filter((other) => tops[other] === isTop);
    const room = width / alike.length;
    const [x, y] = [room * alike.indexOf(i) + CLIENT_RADIUS + 6, isTop ? 20 : height - 20];
    return {
      x,
      y,
      text: { x: x + CLIENT_RADIUS + 4, y: y - 2, anchor: 'start', width: Math.min(190, room - 42), lines: 2 },
    };
  });
}

/** A client with three lines of words. */
const CLIENT_HEIGHT = 84;

/** Each in the row of its server, as far as they keep clear of each other. */
function clientsInRows(rows: readonly number[], height: number, inset: number): Arranged['clients'] {
  const upper = rows.indexOf(Math.min(...rows));
  const lowest = height - CLIENT_HEIGHT + CLIENT_RADIUS;
  const lower = Math.min(lowest, Math.max(...rows, rows[upper] + CLIENT_HEIGHT));
  const first = Math.min(rows[upper], rows.length > 1 ? lower - CLIENT_HEIGHT : lowest);
  return rows.map((_, i) => clientAt(columnAt(inset), Math.max(CLIENT_RADIUS, i === upper ? first : lower), 3));
}

function rows(needs: LayoutNeeds, isInMiddle: boolean): Arranged {
  const { width, height, rows: servers, clients } = needs;
  const isNarrow = width < NARROW_WIDTH;
  const tops = range(clients).map((i) => needs.sides?.[i].servers.includes(1) === true);
  // A low stage has no height to give away.
  const bands = new Set(tops).size;
  const hasBands = isNarrow && (bands > 1 ? height - 2 * CLIENT_BAND > servers * 56 : height > width * 0.7);
  const bandOf = (isTop: boolean) => (hasBands && tops.includes(isTop) ? CLIENT_BAND : 0);
  const head = bandOf(true) + (needs.hasIndexes && needs.columns !== 0 ? 20 : 4);
  // What stands between two rows also stands below the last.
  const band = bandOf(false) || (height < servers * 56 && !isSmall(needs) ? 7 : 0);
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
  const value =
    needs.hasOneKey && r >= MIN_RADIUS_FOR_VALUE
      ? 0
      : Math.min((needs.value * valueFont) / 15 + (isNarrow ? 4 : 0), isNarrow ? 80 : 120);
  const beside = Math.max(state, hasValues ? value : 0);
  const margin =
    (hasBands || clients === 0 ? 0 : CLIENT_COLUMN - (isNarrow ? 10 : 0)) + Math.max(beside + 8, isNarrow ? 12 : 36);
  const middle = (width - (needs.columns ?? 0) * MAX_PITCH) / 2 - (isNarrow ? 80 : 30);
  const inset = isInMiddle || needs.columns === 0 ? Math.max(0, middle - margin) : 0;
  const x = inset + margin + r * RIM + 2;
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
  const pitch = Math.min(Math.max(MAX_PITCH, readable), room / Math.max(1, columns));
  const right = left + columns * pitch;
  const tellsNext = needs.hasNext && rowPitch - cellHeight >= 46;
  const seats = range(needs.servers).map((i): Seat => {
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
    const below = {
      x: right - 4,
      y: Math.min(height - 4, gap + (tellsNext ? 25 : 3)),
      anchor: 'end',
      width: right - left,
      lines: 1,
    } as const;
    return {
      x,
      y,
      log: { x: left, y: y - cellHeight / 2 },
      state: isStateBeside ? side : needs.hasBadges && !tellsNext ? null : below,
      values: !isStateBeside && hasValues ? side : null,
      countdown: { x: x - r * RIM - 8, y: y + r * RIM - 2, anchor: 'end', width: 46, lines: 1 },
      room: boxOfText(side),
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
    numbers: 0,
    inset,
    cell: { width: pitch - (pitch < 40 || isNarrow ? 3 : 6), height: cellHeight },
    tallyWords: hasAside ? 'above' : 'right',
    valueFont,
    pip: hasAside && servers <= 7 ? 10.5 : rowPitch - cellHeight >= 32 ? 9.5 : 7,
    clients: hasBands
      ? clientBands(tops, needs)
      : needs.sides === null
        ? clientColumn(clients, top, rowPitch * servers, inset)
        : clientsInRows(
            needs.sides.map(({ asked }) => seats[asked - 1].y),
            height,
            inset,
          ),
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
  const [rx, ry] = [Math.min(across, down * 2.5), Math.min(down, across * 1.35)];
  const center = { x: box.x + box.width / 2, y: box.y + box.height / 2 - (ry * (top + bottom)) / 2 };
  return { center, points: directions.map(({ x, y }) => ({ x: center.x + rx * x, y: center.y + ry * y })) };
}

/** The ring with the largest servers that keep clear of each other. If there is none, it leaves out their states. */
function ring(needs: LayoutNeeds): Arranged {
  const tries = [
    ...range(46, 21, -1).map((r) => ({ r, hasWords: !(isSmall(needs) && needs.hasBadges) })),
    ...range(30, 11, -1).map((r) => ({ r, hasWords: !needs.hasBadges })),
    ...(isSmall(needs) ? range(30, 11, -1).map((r) => ({ r, hasWords: false })) : []),
  ];
  const fitting = tries.find(({ r, hasWords }) => isClear(ringOf(needs, r, hasWords)));
  return withValues(needs, ringOf(needs, fitting?.r ?? 12, fitting?.hasWords ?? !(needs.hasBadges || isSmall(needs))));
}

/** The width of the values that do not stand inside their server. */
const valuesOutside = ({ hasOneKey, value }: LayoutNeeds, r: number): number =>
  hasOneKey && r >= MIN_RADIUS_FOR_VALUE ? 0 : value;

/** Where no state stands beside the servers of a ring, their values do, in as many lines as fit. */
function withValues(needs: LayoutNeeds, ring: Arranged): Arranged {
  const { r, center, isNarrow, valueFont } = ring;
  const width = (valuesOutside(needs, r) * valueFont) / 15;
  if (width === 0 || isSmall(needs) || (!isNarrow && ring.seats[0].state !== null)) return ring;
  const leading = valueFont + 3;
  const most = Math.min(needs.hasOneKey ? 1 : RING_VALUES, Math.floor((2 * r * RIM + 6) / leading));
  const tries = range(most, 0, -1).map((lines) => {
    const seats = ring.seats.map((seat) => {
      const [outer, inner] = (seat.x > center.x - 1 ? [1, -1] : [-1, 1]).map(
        (side): TextPlace => ({
          ...{ x: seat.x + side * (r * RIM + 11), y: seat.y + 4.5 - ((lines - 1) * leading) / 2 },
          ...{ anchor: side > 0 ? 'start' : 'end', width, lines, leading },
        }),
      );
      const values = isBoxInside(boxOfText(outer)[0], needs) ? outer : inner;
      return { ...seat, values, room: [...seat.room, ...boxOfText(values)] };
    });
    return { ...ring, seats };
  });
  return tries.find(isClear) ?? ring;
}

function isClear({ seats, clients, r, columns, pitch, cell }: Arranged): boolean {
  const parts = [
    ...seats.map((seat) => [
      boxAround(seat, 2.2 * r),
      ...seat.room,
      ...(columns === 0 ? [] : [{ ...seat.log, width: columns * pitch, height: cell.height }]),
    ]),
    ...clients.map((client) => [boxAround(client, 2 * CLIENT_RADIUS), ...boxOfText(client.text)]),
  ];
  // Messages need room between two neighbours.
  const isRoomy = seats.every((seat, i) => seats.length < 2 || distance(seat, seats.at(i - 1) ?? seat) > 3.7 * r);
  return (
    isRoomy &&
    parts.every((own, i) =>
      parts.slice(i + 1).every((other) => own.every((a) => other.every((b) => !boxesOverlap(a, b)))),
    )
  );
}

/** Each server has its tally above it, its log below, and its state at the outer side, or on a phone under the log. */
function ringOf(needs: LayoutNeeds, r: number, hasWords: boolean): Arranged {
  const { width, height, servers, clients } = needs;
  const isNarrow = width < NARROW_WIDTH;
  const rim = r * RIM;
  const column = clients > 0 && !isNarrow && (clients > 2 || servers > 5) ? CLIENT_COLUMN : 0;
  const cellHeight =
    needs.columns === 0 ? 0 : clamp(r * 0.85, needs.hasIndexes && r > 17 && !isSmall(needs) ? TWO_LINES : 24, 36);
  const longest = (width - column) / (servers > 5 ? 4.6 : servers > 3 ? (isNarrow ? 2.8 : 3.8) : 2.3);
  const term = needs.hasIndexes && cellHeight < TWO_LINES ? 20 : 0;
  // A word without its term cannot become narrow, so logs of words reach towards the middle of a phone.
  const reach = isNarrow && !needs.hasIndexes && servers <= 5 ? width / 2.25 : longest;
  const usual = clamp(needs.command + 16 + term, isNarrow ? 46 : 52, reach / Math.min(2, needs.columns || 2));
  const length = Math.min((needs.columns ?? 4) * usual, reach);
  const columns = Math.floor(length / usual + 0.01);
  const pitch = columns === 0 ? usual : length / columns;
  const foot = columns === 0 || isSmall(needs) ? 0 : LOG_FOOT;
  // A crowded ring gives up its indexes before its servers get tiny.
  const numbers = needs.hasIndexes && needs.columns !== 1 && r >= 16 ? foot : 0;
  const value = valuesOutside(needs, r);
  const lines = value === 0 || r < 22 ? 2 : r < 28 ? RING_VALUES : RING_VALUES + 1;
  const words = hasWords ? Math.min(Math.max(needs.state, value), width / 5 + (isNarrow ? 40 : 0)) : 0;
  const crowd = servers - (isNarrow ? 5 : 7);
  const pip = crowd > 2 ? 3 : crowd > 0 ? 4.5 : r < 28 ? 7 : r < 40 ? 9.5 : 11;
  const tally = { width: servers * (2 * pip + 3) + 4, height: needs.hasTallies ? 2 * pip + 6 : 0 };
  // The room of a tally is kept while it is hidden, so that no server moves when it appears.
  const kept =
    needs.hasTallies || !isSmall(needs) ? { width: tally.width, height: 2 * pip + 14 } : { width: 0, height: 0 };
  const half =
    Math.max(Math.min(length, longest) / 2 + 2, kept.width / 2, r * 1.5, isNarrow ? words / 2 : r * 1.52 + 4 + words) +
    4;
  const above = Math.max(r * 1.45, rim + kept.height);
  const hasSides = width > (servers > 4 ? 690 : 800);
  const corners =
    needs.sides === null || column > 0
      ? range(clients).map((i) => ({ isLeft: i % 2 === 0, isTop: true }))
      : cornersOf(needs.sides, directionsOf(servers));
  const band = hasSides || corners.every(({ isTop }) => isTop) ? 0 : 2 * CLIENT_RADIUS + 6;
  const below = Math.max(r * 1.45, rim + 6 + cellHeight + (isNarrow && words > 0 ? numbers + 18 : foot)) + 2 + band;
  const box = { x: column + half, y: above, width: width - column - 2 * half, height: height - above - below };
  const { points, center } = pointsInside(directionsOf(servers), box);
  const seats = points.map(({ x, y }): Seat => {
    const top = y + rim + 5;
    const side = x > center.x - 1 ? 1 : -1;
    const textAt = (sign: number, room: number, lines: number): TextPlace => ({
      ...{ x: x + sign * (r * 1.52 + 4), y: y + 4.5 - (lines - 1) * 7.5, width: room, lines },
      anchor: sign > 0 ? 'start' : 'end',
    });
    const under = { x, y: top + cellHeight + numbers + 14, anchor: 'middle', width: words, lines: 1 } as const;
    const state = words === 0 ? null : isNarrow ? under : textAt(side, words, lines);
    const countdown = textAt(isNarrow && Math.abs(x - center.x) + rim + 56 < width / 2 ? side : -side, 46, 1);
    // Two that face each other stand at different heights.
    const isTight = Math.abs(countdown.x - center.x) < 46 && Math.abs(x - center.x) > 1;
    const count = { x, y: y - rim - 3 - tally.height / 2 };
    // A log keeps to its half of the stage.
    const off =
      Math.abs(x - center.x) < 1 ? 0 : clamp(Math.abs(x - center.x), length / 2 + 6, width - center.x - length / 2 - 2);
    const log = { x: center.x + side * off - length / 2 + 2, y: top };
    const indexes = numbers > 0 ? [{ x: log.x, y: top + cellHeight, width: length, height: numbers + 2 }] : [];
    return {
      ...{ x, y, log, state, values: null, tally: count },
      // Beside the top server, a phone has the tally of the next.
      countdown:
        isNarrow && y === points[0].y && servers > 3
          ? { ...countdown, y: y - r * 0.6 }
          : { ...countdown, y: countdown.y + (isTight ? side * 9 : 0) },
      room: [
        ...indexes,
        ...boxOfText(state),
        ...(needs.hasTallies ? [boxAround(count, tally.width, tally.height)] : []),
      ],
    };
  });
  const left = Math.min(...seats.map(({ x }) => x)) - r;
  const inCorners = corners.map(({ isLeft, isTop }, i) => {
    if (!isNarrow && isTop) {
      const y = servers > 3 ? 22 : Math.max(22, seats[0].y - 22);
      const x = Math.max(CLIENT_COLUMN / 2, servers > 3 ? left - 60 : Math.max(left, center.x - 190));
      return clientAt(isLeft ? x : width - x, y, 3);
    }
    if (hasSides) {
      const x = Math.max(CLIENT_COLUMN / 2, left - (servers > 4 ? 60 : 150));
      return clientAt(isLeft ? x : width - x, height - CLIENT_HEIGHT + CLIENT_RADIUS, 3);
    }
    const inset = Math.max(CLIENT_RADIUS + 4, isNarrow ? 0 : left - 90);
    const [x, y] = [isLeft ? inset : width - inset, isTop ? 20 + 38 * Math.floor(i / 2) : height - 20];
    const edge = x + (isLeft ? 1 : -1) * (CLIENT_RADIUS + 4);
    const room = Math.min(150, width / 2 - (isTop ? Math.max(rim, tally.width / 2) : 0) - 44);
    return { x, y, text: { x: edge, y: y - 2, anchor: isLeft ? 'start' : 'end', width: room, lines: 2 } as const };
  });
  return {
    ...{ isNarrow, r, center, seats, columns, pitch, pip, numbers, inset: 0 },
    rowPitch: height / (Math.floor(servers / 2) + 1),
    cell: { width: pitch - 4, height: cellHeight },
    tallyWords: 'none',
    valueFont: isNarrow ? 13 : 15,
    clients: column > 0 ? clientColumn(clients, 0, height) : inCorners,
  };
}

/**
 * The row layout, with each server to the left of its log. Messages travel on the left, and tallies go on the right.
 */
import type { ServerId } from '../../engine/cluster-model';
import { clamp } from '../../engine/utils';
import type { LabelPlace } from '../marks/label';
import { crownHeight, MIN_COLUMN, MIN_FONT, radiusInHeight, type Sizes, sizesFor } from '../marks/sizes';
import { type Box, interpolatePoint, type Point, type QuadraticCurve, toward } from '../primitives/geometry';
import { bordersIn } from '../stage/layout/sides';
import { fontOfName, linesOfName, roomForName } from '../stage/layout/site-layout';
import {
  byServer,
  type ClientPlace,
  GAP_OF_NAME,
  type LayoutNeeds,
  nameAtRight,
  noteAndHeight,
  roomOfClient,
  type StageLayout,
} from '../stage/layout/stage-layout';
import { STACKED } from './cell-words';
import { placeAtEnd, rowHeights, valuesBox, widthOfColumn } from './table-layout';

/** On a stage narrower than this, clients are placed below the rows. */
const WIDTH_FOR_CLIENTS = 600;
const PHONE_WIDTH = 450;
/** A phone gives arrows less room, or a label such as “committed but lost” wouldn't fit beside the logs. */
const MIN_LANE_FOR_ARROWS = { usual: 50, phone: 42 };
/** The margin between rows, in pixels. */
const MARGIN = 2;
/** The least space between a log and a caption that runs under it, which is where the commit bar goes. */
const ROOM_FOR_BAR = 3;
/** If a lesson's logs are longer than this, commands are shown only if they all fit. */
const MAX_ENTRIES_WITH_WORDS = 8;
/** The smallest radius that a server shrinks to in order to fit a caption below it. */
const MIN_RADIUS_WITH_CAPTION = { usual: 19, cramped: 14.5 };
/** The space between a caption and the next row's crown, if the discs are large enough to give it up. */
const CROWN_CLEARANCE = 5;
/**
 * On a wide stage with short logs, captions go beside the discs if putting them below would shrink the discs past this
 * radius.
 */
const BESIDE = { radius: 30, width: 960, entries: 4 };
/**
 * Fractions of the stage's width: maximums for the disc radius, lane, values, and captions, and a minimum for the logs.
 * `spare`, the space after the logs, is a fraction of a wide column.
 */
const SHARE = { radius: 0.12, lane: 0.1, values: 0.15, captions: 0.24, logs: 0.36, spare: 0.75 };

/** The sizes of a row's parts, and how far they extend above and below its middle. */
function rowOfHeight(pitch: number, needs: LayoutNeeds, sizes: Sizes) {
  const radiusIn = (height: number) =>
    Math.min(sizes.rowRadius, needs.width * SHARE.radius, radiusInHeight(height - MARGIN));
  const hasWordsBeside =
    radiusIn(pitch - sizes.line) < Math.min(BESIDE.radius, sizes.rowRadius) &&
    needs.width >= BESIDE.width &&
    (needs.entries ?? Infinity) <= BESIDE.entries &&
    needs.caption * sizes.note <= sizes.label;
  // On a phone, captions and tallies at the end of the rows would leave too little room for the logs.
  const isCramped = needs.width < PHONE_WIDTH && needs.entries !== null && needs.caption > 0 && needs.strips > 0;
  const hasLineBelow =
    !hasWordsBeside && radiusIn(pitch - sizes.line) >= MIN_RADIUS_WITH_CAPTION[isCramped ? 'cramped' : 'usual'];
  const largest = Math.max(7, radiusIn(hasLineBelow ? pitch - sizes.line : pitch));
  const roomy = Math.max(MIN_RADIUS_WITH_CAPTION.usual, radiusIn(pitch - sizes.line - CROWN_CLEARANCE));
  const r = hasLineBelow ? Math.min(largest, roomy) : largest;
  const stacked = needs.hasTermsInCells ? Math.min(STACKED.roomy * sizes.note, 2 * (r - ROOM_FOR_BAR)) : 0;
  const cellHeight = clamp(
    pitch * (hasWordsBeside ? 0.52 : 0.44),
    Math.max(Math.min(sizes.line * 1.6, pitch - 2 * MARGIN), stacked),
    sizes.cell,
  );
  const heights = rowHeights(pitch - MARGIN, cellHeight, needs, sizes);
  const above = Math.max(r + crownHeight(r), cellHeight / 2 + (heights.hasTermsAbove ? sizes.note + 4 : 0));
  const below = Math.max(r + (hasLineBelow ? sizes.line : 0), cellHeight / 2);
  return { ...heights, gap: pitch - cellHeight, pitch, r, cellHeight, hasLineBelow, hasWordsBeside, above, below };
}

/** Makes the rows as tall as possible, leaving room for the indexes above and for tally labels above and below. */
function rowsIn(room: number, needs: LayoutNeeds, sizes: Sizes) {
  const count = needs.seating.length;
  // Reserve room for the tallies' labels whenever they can appear, so that no row moves when one does.
  const lines = room / count < 2.4 * sizes.line ? 1 : 2;
  const words = needs.strips > 0 || needs.hasNote ? sizes.rowSeat + 5 + lines * sizes.line : 0;
  // The tallies' titles reach the clock's corner, so it gets a line above them, or goes above the sites' names.
  const clock = needs.hasClock && needs.strips > 0 && !needs.headings ? sizes.line : 0;
  const marginsOf = ({ above, below, top }: ReturnType<typeof rowOfHeight>) => [
    Math.max(above + 1, words + clock, needs.hasIndexes || needs.hasMachines || needs.variables ? top : 0),
    Math.max(below + 1, needs.hasNote && needs.strips === 0 ? words - sizes.line : words),
  ];
  const most = Math.min(sizes.rowPitch, room / count);
  const [above, below] = marginsOf(rowOfHeight(most, needs, sizes));
  const row = rowOfHeight(Math.min(most, (room - above - below) / Math.max(1, count - 1)), needs, sizes);
  const [top, bottom] = marginsOf(row);
  return { ...row, lines, first: top + (room - top - bottom - row.pitch * (count - 1)) / 2 };
}

/** The width of a state machine's box: about that of a log entry, or wider if its value needs the space. */
function widthOfMachine({ entries, strips, value }: LayoutNeeds, sizes: Sizes, room: number): number {
  const share = (room - sizes.arrow - strips * sizes.strip) / ((entries ?? MAX_ENTRIES_WITH_WORDS) + 1);
  return clamp(share, Math.min(value * sizes.note + sizes.line, room / 4), sizes.wideColumn * 0.8);
}

export function rowsLayout(needs: LayoutNeeds): StageLayout {
  const { seating, borders, headings = [], entries, clients, nameBeside } = needs;
  const sizes = sizesFor(needs);
  // A lesson knows its longest log (`entries`) in advance, so it can spare a right margin to balance the message lane.
  const width = needs.width - (entries === null ? 0 : needs.width >= BESIDE.width ? sizes.lane / 2 : 2 * MARGIN);
  const { line, note: font } = sizes;
  const { note, trips, height } = noteAndHeight(needs, sizes);
  const hasBand = clients.length > 0 && (width < WIDTH_FOR_CLIENTS || height < clients.length * 3 * line);
  const room = height - (hasBand ? 2 * line + 4 : 0);
  const { first, pitch, r, cellHeight, gap, head, hasTermsAbove, hasLineBelow, hasWordsBeside, above, below, lines } =
    rowsIn(room - borders.length * sizes.cut, needs, sizes);
  const yOf = (row: number) => first + row * pitch + sizes.cut * borders.filter((border) => border <= row).length;

  // On a phone with two tallies, shrink the margins so that the entries' text still fits.
  const isTight = needs.width < PHONE_WIDTH && entries !== null && needs.strips > 1;
  // Sites' names go left of the lane, which narrows so that they stay near their rows.
  const hasClockAtLeft = needs.hasClock && needs.strips > 0 && headings.length > 0;
  const names = Math.max(hasClockAtLeft ? 5 * font : 0, ...headings.map(({ name }) => roomForName(name, width, sizes)));
  const nameFont = Math.min(...headings.map(({ name }) => fontOfName(name, names, sizes)));
  const usualLane = Math.min(sizes.lane, width * SHARE.lane) / (names ? 2 : 1);
  const lane =
    needs.hasLane || clients.length > 0
      ? Math.max(usualLane, needs.hasArrows ? MIN_LANE_FOR_ARROWS[needs.width < PHONE_WIDTH ? 'phone' : 'usual'] : 0)
      : font;
  const named = nameBeside ? GAP_OF_NAME + nameBeside : 0;
  // The distance from a server's disc to its log.
  const indent = named + (isTight ? font / 2 : font) + (hasWordsBeside ? sizes.label : 0);
  const margin = entries !== null && needs.width >= BESIDE.width ? line : 0;
  const before = margin + (clients.length > 0 && !hasBand ? sizes.clientLabel : 0) + names + lane + 2 * r + indent;
  const values = valuesBox(needs, sizes, pitch, width * SHARE.values);
  const machine = needs.hasMachines ? widthOfMachine(needs, sizes, width - before) : 0;
  const widthOfValues = needs.hasMachines ? 0 : values.width;
  const widthOfMachines = needs.hasMachines ? sizes.arrow + machine + font / 2 : 0;
  // A caption normally goes by its disc. If the rows are too short, it shares the end of the row with the values.
  const captions =
    hasLineBelow || hasWordsBeside || needs.caption === 0 || needs.variables
      ? 0
      : Math.min(needs.caption * font + 8, width * SHARE.captions);
  // A phone has no width to spare, so its logs make room for tallies only in the steps that show them.
  const widthOfStrips = needs.areStripsUnused && needs.width < PHONE_WIDTH ? 0 : needs.strips * sizes.strip;
  const wanted = widthOfValues + captions + widthOfStrips;
  // Each entry needs room for its term. Names beside the discs take their room from short logs before the tallies.
  const share = width * SHARE.logs - clamp(width * SHARE.logs - (entries ?? Infinity) * MIN_COLUMN, 0, named);
  const leastForLogs = entries === 0 ? 0 : clamp((entries ?? 0) * MIN_FONT, share, width / 2);
  const after = Math.min(
    wanted,
    Math.max(needs.variables ? widthOfValues : 0, width - leastForLogs - before - widthOfMachines - 2),
  );
  // When space is tight, captions and values share an area first, and then the tallies shrink.
  const words = Math.max(widthOfValues, Math.min(captions, after / 2), after - widthOfStrips);
  const strips = Math.max(0, after - words);

  const free = Math.max(0, width - before - widthOfMachines - after - 2);
  const reserve = needs.hasMachines ? 0 : isTight ? 0.2 : 0.4;
  const column =
    entries === null
      ? sizes.column
      : Math.min(widthOfColumn(needs, sizes, sizes.wideColumn), free / (entries + reserve || 1));
  // Leave room after the longest log for deleted entries and a pointer.
  const spare =
    entries === null
      ? Math.min(column, free / 7)
      : entries === 0 || needs.hasMachines
        ? 0
        : Math.min(column, sizes.wideColumn * SHARE.spare, free - entries * column);
  const columns = entries === null ? free : entries * column + spare;
  // Ignore the tallies when centering the servers and logs, so that nothing moves when a tally appears.
  const left = clamp(
    (needs.width - columns - widthOfMachines + spare + 2 * r + indent) / 2,
    before,
    Math.max(before, width - columns - widthOfMachines - after - 2),
  );
  const [x, end] = [left - indent - r, left + columns + widthOfMachines];

  const hasWordsUnderLog = hasLineBelow && needs.caption > 0;
  const captionTop = hasWordsUnderLog ? Math.max(r, cellHeight / 2 + ROOM_FOR_BAR) : r;
  const seats = byServer(seating, (row) => {
    const y = yOf(row);
    const belowDisc: LabelPlace = {
      left: Math.max(2, x - r - font),
      right: end + words,
      x,
      y: y + captionTop + font * 0.65,
      lines: 1,
      grows: 'down',
    };
    const besideDisc: LabelPlace = { left: x + r + named + font / 2, right: left - 2, x, y, lines: 1, grows: 'down' };
    const atEnd = placeAtEnd(end, words, y, values.lines);
    const site = headings.find(({ place }) => place === row);
    const name = site && linesOfName(site.name, names, nameFont, clamp(Math.floor((site.count * pitch) / line), 1, 3));
    const top = name ? y + ((site.count - 1) * pitch - (name.length - 1) * line) / 2 : y;
    return {
      x,
      y,
      log: { x: left, y, align: 0 },
      name: nameBeside ? nameAtRight({ x, y }, r, nameBeside) : undefined,
      heading: name && { x: x - r - lane - names + 6, y: top, font: nameFont, lines: name },
      values: widthOfValues === 0 ? null : atEnd,
      label: hasWordsBeside ? besideDisc : hasLineBelow ? belowDisc : captions === 0 ? null : atEnd,
    };
  });
  // A lesson's long logs show commands only if they all fit. Otherwise, the cells show only their terms, as in Figure
  // 7.
  const hasCommands =
    !needs.hidesCommands && ((entries ?? 0) <= MAX_ENTRIES_WITH_WORDS || column >= needs.command * font + 14);
  const table = {
    rows: seating,
    gap,
    hasTermsAbove: hasTermsAbove && hasCommands,
    head,
    names: null,
    roomForBar: hasWordsUnderLog ? (captionTop - cellHeight / 2) * 0.8 : undefined,
    strips: { left: end + words, width: strips, lines },
  };
  const clientX = Math.max(sizes.clientLabel / 2, x - r - lane - names - sizes.clientLabel / 2);
  const rowOf = (id: ServerId) => yOf(seating.indexOf(id));
  const places = hasBand
    ? clientsBelow(needs, sizes, room, left - font / 2)
    : clientsBeside(needs, sizes, clientX, room, rowOf);
  // Leave room above a row for the index labels and a deleted entry.
  const reach = {
    up: Math.max(above, head + line / 2 + cellHeight * 0.8),
    down: Math.max(below, strips > 0 ? r + lines * line : 0),
  };
  const roomOfRow = (id: ServerId): Box => ({
    x: x - r - lane,
    y: rowOf(id) - reach.up,
    width: end + after - (x - r - lane),
    height: reach.up + reach.down,
  });
  return {
    arrangement: 'rows',
    size: { width: needs.width, height: needs.height },
    sizes,
    r,
    lane,
    seating,
    seats,
    hub: null,
    note,
    trips,
    clock: hasClockAtLeft
      ? { x: x - r - lane - names + 6, y: Math.max(font * 0.7, first - Math.max(r, pitch / 2) - line / 2) }
      : undefined,
    logs: { width: columns, hasCommands, column, spare, cellHeight, table },
    machines: needs.hasMachines
      ? { left: left + columns, start: left + columns + sizes.arrow, width: machine }
      : undefined,
    clients: places,
    roomOf: (servers, shown) => [
      ...servers.map(roomOfRow),
      ...(shown.clients ? places.flatMap((client) => roomOfClient(client, sizes)) : []),
    ],
    wayBetween(from, to) {
      const [a, b] = [from, to].map((id) => ({ x, y: rowOf(id) }));
      // Longer paths bend more, and downward paths more than upward ones, so that paths don't overlap.
      const rows = Math.abs(a.y - b.y) / pitch;
      const bend = lane * (0.3 + (0.36 * (rows - 1)) / Math.max(1, seating.length - 2) + (a.y < b.y ? 0.18 : 0));
      const control = { x: x - 2 * (r * 0.65 + bend), y: (a.y + b.y) / 2 };
      // An upward path arrives from the side, so that its arrowhead misses the label below the disc.
      const side = { x: control.x, y: Math.min(control.y, b.y + (x - control.x) / 2) };
      return { a: toward(a, control, r + 3), control, b: toward(b, side, r + 4) };
    },
    wayOfClient(client, server, isRequest) {
      const seat = { x, y: rowOf(server) };
      const start = { x: client.x + sizes.client + 8, y: client.y };
      const control = { x: (start.x + x) / 2, y: (start.y + seat.y) / 2 + (isRequest ? -line : line) * 1.5 };
      const [a, b] = [start, toward(seat, control, r + 4)];
      return isRequest ? { a, control, b } : { a: b, control, b: a };
    },
    cutsBetween: (sides) =>
      bordersIn(seating, sides, 'rows').map((row) => {
        const y = (yOf(row - 1) + below + yOf(row) - above) / 2;
        return straight({ x: Math.max(font / 2, x - r - lane), y }, { x: Math.min(width - font / 2, end + after), y });
      }),
  };
}

const straight = (a: Point, b: Point): QuadraticCurve => ({ a, control: interpolatePoint(a, b), b });

/** @param lane where messages run down between the servers and their logs, which is where a lone client goes */
function clientsBelow(
  { clients, width }: LayoutNeeds,
  { client, line }: Sizes,
  top: number,
  lane: number,
): ClientPlace[] {
  const each = width / clients.length;
  return clients.map((_, i) => {
    const [x, y] = [clients.length === 1 ? lane : each * i + client + 6, top + line + 2];
    const left = x + client + 4;
    return { x, y, label: { left, right: each * (i + 1) - 2, x: left, y, lines: 2, grows: 'both' } };
  });
}

/** Spaces the clients evenly, ordered by the servers they contact. A lone client lines up with its server. */
function clientsBeside(
  { clients }: LayoutNeeds,
  sizes: Sizes,
  x: number,
  height: number,
  rowOf: (id: ServerId) => number,
): ClientPlace[] {
  const { client, clientLabel, line } = sizes;
  const hasSides = clients.every(({ length }) => length > 0);
  const order = [...clients.keys()].sort((a, b) => (hasSides ? rowOf(clients[a][0]) - rowOf(clients[b][0]) : 0));
  const pitch = height / clients.length;
  const lines = clamp(Math.floor((pitch - 2 * client - 6) / line), 1, 3);
  return clients.map((_, i) => {
    const spaced = pitch * (order.indexOf(i) + 0.5) - (lines * line) / 2;
    const lowest = height - client - lines * line - 2;
    const y = hasSides && clients.length === 1 ? Math.min(rowOf(clients[0][0]), lowest) : spaced;
    const [left, right] = [x - clientLabel / 2, x + clientLabel / 2 - 4];
    return { x, y, label: { left, right, x, y: y + client + line / 2 + 2, lines, grows: 'down' } };
  });
}

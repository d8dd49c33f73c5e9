import { breakLines, fitNames, wrapText } from '../marks/fit-text';
import { hueIn } from '../primitives/canvas-styles';
import { type Box, estimateTextWidth } from '../primitives/geometry';
import { arrowsSentIn, endsIn, isShortStub } from './arrange-rows';
import { statesOf } from './build-sequence';
import { isPassed, LOSS_DIP } from './lost-arrows';
import {
  CLIENTS,
  type Sequence,
  type SequenceArrow,
  type SequenceNote,
  type SequenceRow,
  type SequenceState,
} from './sequence-types';

export type SequenceGrid = ReturnType<typeof sequenceGrid>;

/** Its `y` is relative to the row's line. */
export interface SequenceLabel extends Box {
  readonly lines: readonly string[];
  readonly look: SequenceNote['kind'] | 'request' | 'reply' | 'stale';
  readonly anchor: 'start' | 'middle' | 'end';
  readonly term: number;
}

interface RowLabels {
  readonly labels: readonly SequenceLabel[];
  readonly above: number;
  readonly below: number;
}

export interface PlacedRow {
  readonly row: SequenceRow;
  readonly labels: readonly SequenceLabel[];
  readonly state: SequenceState;
  readonly top: number;
  readonly bottom: number;
  /** The height of the row's arrows, or of the middle of its notes. */
  readonly y: number;
  readonly isTimed: boolean;
}

export interface SequenceLayout {
  readonly sequence: Sequence;
  readonly grid: SequenceGrid;
  readonly rows: readonly PlacedRow[];
  /** The arrows that don't leave and end in the same row. An end is missing if it's outside the diagram. */
  readonly bent: ReadonlyMap<SequenceArrow, { readonly start?: PlacedRow; readonly end?: PlacedRow }>;
  readonly height: number;
}

export function sequenceGrid(width: number, columns: readonly number[], hidesTimes = false) {
  /** The width of the margin for times, which narrow diagrams don't have. */
  const gutter = width >= 560 && !hidesTimes ? 64 : 0;
  // Nothing is drawn to the left of the clients, so they usually need less than a whole column.
  const lead = columns[0] === CLIENTS && columns.length < 8 ? 0.35 : 0.5;
  const pitch = (width - gutter - 8) / (columns.length - 0.5 + lead);
  const font = pitch >= 84 ? 14 : 12;
  const place = (column: number) => columns.filter((id) => id < column).length - (columns.includes(column) ? 0 : 0.5);
  /** A fraction means halfway between the columns on either side of it. */
  const x = (column: number) => Math.round(gutter + 4 + (place(column) + lead) * pitch);
  // Rows are measured only once, because playback lays out the same rows many times.
  return { width, gutter, pitch, font, leading: font + 2, x, measured: new WeakMap<SequenceRow, RowLabels>() };
}

export const isBanner = (look: SequenceLabel['look'] | undefined): boolean => look === 'caption' || look === 'opening';

/** The space between the lines of a banner, and to its left. */
export const BANNER_GAP = 5;
const MARGIN = 8;

/** Bold text is a little wider than the layout assumes, and so is the Arial of an exported file. */
const WIDER = 1.08;

/** The narrowest that a label gets, in ems. Labels that collide at this width are stacked. */
const MIN_LABEL = 4.6;

/** Wraps text into lines of similar length, so that no word is left alone on the last one. */
function wrapEvenly(text: string, room: number, { font, gutter, width: all }: SequenceGrid): string[] {
  if (estimateTextWidth(text, font) <= room) return [text];
  const words = text.split(/ (?!\d)|\p{sc=Han}|[：，]/u).map((word) => estimateTextWidth(word, font) + 1);
  const width = Math.min(all - gutter - 16, Math.max(room, ...words));
  const lines = wrapText(text, width, font);
  const even = wrapText(text, Math.min(width, estimateTextWidth(text, font) / lines.length + 2 * font), font);
  return even.length === lines.length && !/[,:，：]$/.test(lines[0]) && !even.some((line) => line.endsWith('…'))
    ? even
    : lines;
}

function labelAt(
  grid: SequenceGrid,
  text: string,
  at: number,
  room: number,
  style: Pick<SequenceLabel, 'look' | 'anchor' | 'term'>,
): SequenceLabel {
  const { font, leading, gutter } = grid;
  const isNote = style.anchor === 'middle';
  const padding = isNote && style.look !== 'minor' ? 12 : 0;
  // A note has to stay inside its box.
  const scale = padding > 0 ? WIDER : 1;
  const lines = wrapEvenly(text, Math.max((room - padding) / scale, MIN_LABEL * font), grid);
  const width = Math.ceil(scale * Math.max(...lines.map((line) => estimateTextWidth(line, font)))) + padding;
  const height = lines.length * leading + (isNote ? 6 : 0);
  const left = at - { start: 0, middle: width / 2, end: width }[style.anchor];
  const x = Math.max(gutter + 2, Math.min(grid.width - width - 2, left));
  return { ...style, lines, x, y: isNote ? -height / 2 : -height - 4, width, height };
}

/** A delayed message runs down beside its receiver, with one track for each sender. */
export const trackOffset = ({ from, to }: SequenceArrow, { pitch }: SequenceGrid): number =>
  Math.min(pitch * 0.7, 16 + 3 * Math.abs(to - from));

/** A band that's as wide as the diagram. An author's text is never cut short, so a word that's too long is broken. */
function bannerOf({ text, kind }: SequenceNote, { width: all, font }: SequenceGrid): SequenceLabel {
  const room = (all - 28) / (kind === 'caption' ? WIDER * WIDER : WIDER);
  const lines = breakLines(text, room, font).flatMap((line) => {
    const pieces = [''];
    for (const char of line) {
      if (estimateTextWidth(pieces[pieces.length - 1] + char, font) > room) pieces.push('');
      pieces[pieces.length - 1] += char;
    }
    return pieces;
  });
  const height = lines.length * (font + BANNER_GAP) + 10;
  return { lines, look: kind, anchor: 'start', term: 0, x: MARGIN, y: -height / 2, width: all - MARGIN - 2, height };
}

/** @param isDrawn whether an arrow starts in the diagram, where it has a label already */
function labelsOf(
  row: SequenceRow,
  grid: SequenceGrid,
  { texts, nameOf, kit }: Sequence,
  isDrawn: (arrow: SequenceArrow) => boolean,
): SequenceLabel[] {
  const { x, pitch, width, gutter } = grid;
  const { band, events } = row;
  if (band !== undefined && isBanner(band.kind)) return [bannerOf(band, grid)];
  if (band !== undefined)
    return [
      labelAt(grid, band.text, (gutter + width) / 2, width - gutter - 64, {
        look: band.kind,
        anchor: 'middle',
        term: 0,
      }),
    ];
  const sent = arrowsSentIn(events);
  const beside = (text: string, column: number, way: number, room: number, look: SequenceLabel['look'], term: number) =>
    labelAt(grid, text, x(column) + way * 7, room - 9, {
      look,
      term: hueIn(kit, term),
      anchor: way > 0 ? 'start' : 'end',
    });
  const roomToEdge = (column: number, way: number) => (way > 0 ? width - x(column) : x(column) - gutter);
  if (sent.length > 0 && sent[0].request === undefined) {
    // A broadcast is labeled once, on the side with more receivers.
    const [{ from, to, label, term, isStale }] = sent;
    const way = Math.sign(sent.reduce((sum, arrow) => sum + arrow.to - from, 0)) || 1;
    return [
      beside(label, from, way, roomToEdge(from, way), isStale ? 'stale' : to === CLIENTS ? 'reply' : 'request', term),
    ];
  }
  if (sent.length > 0)
    return sent.map((arrow) => {
      const { from, to, label, term } = arrow;
      const way = Math.sign(to - from);
      // Two labels that face each other share the space between them.
      const gaps = [
        x(to) - x(from),
        ...sent.map((other) => (x(other.from) - x(from)) / ((other.to - other.from) * way < 0 ? 2 : 1)),
      ]
        .map((gap) => gap * way)
        .filter((gap) => gap > 0);
      const room = sent.length === 1 ? roomToEdge(from, way) : Math.min(...gaps);
      return beside(label, from, way, room, arrow.isStale ? 'stale' : 'reply', isShortStub(row, arrow) ? 0 : term);
    });
  return events.flatMap((event) => {
    const { column, transition } = event;
    if (event.type === 'note') {
      const gaps = events.filter((other) => other !== event).map((other) => Math.abs(x(other.column) - x(column)) - 3);
      // A note wraps early enough that it clearly belongs to its own lifeline, also near an edge.
      const centered = 2 * Math.min(1.2 * pitch, roomToEdge(column, 1), roomToEdge(column, -1));
      const room = Math.min(
        ...gaps,
        18 * grid.font,
        Math.max(centered, (event.text.length > 44 ? 13 : 9.5) * grid.font),
      );
      return labelAt(grid, event.text, x(column), room, {
        look: event.kind,
        anchor: 'middle',
        term: hueIn(kit, transition.after?.currentTerm ?? 0),
      });
    }
    const { from, term, loss, isStale, meetsCaption } = event.arrow;
    if ((loss !== undefined || meetsCaption) && isDrawn(event.arrow)) return [];
    const way = Math.sign(column - from);
    const text = texts.aside(event.arrow.label, texts.message.from(nameOf(from)));
    const look = isStale ? 'stale' : 'reply';
    const label = beside(text, column, way, 2 * pitch, look, term);
    if (label.width + 9 <= roomToEdge(column, way))
      return events.length === 1 ? { ...label, y: -label.height / 2 } : label;
    // There's no room beyond the receiver, so the label goes on the sender's side of the arrow's track.
    const before = beside(text, column, -way, 2 * pitch, look, term);
    const shifted = before.x - way * trackOffset(event.arrow, grid);
    return { ...before, x: Math.max(gutter + 2, Math.min(width - before.width - 2, shifted)), y: -before.height / 2 };
  });
}

function measure(...given: Parameters<typeof labelsOf>): RowLabels {
  const [row] = given;
  const labels: SequenceLabel[] = [];
  for (const label of labelsOf(...given).sort((a, b) => a.x - b.x)) {
    let { y } = label;
    for (const other of labels.toSorted((a, b) => b.y - a.y))
      if (other.x + other.width + 1 > label.x && y < other.y + other.height && other.y < y + label.height)
        y = other.y - label.height - 1;
    labels.push({ ...label, y });
  }
  const margin = row.band === undefined || row.band.kind === 'minor' ? 3 : 7;
  const above = Math.max(4, ...labels.map(({ y }) => -y)) + margin;
  return { labels, above, below: Math.max(4, ...labels.map(({ y, height }) => y + height)) + margin };
}

/** The names of the sites, each as wide as its columns and ending at `bottom`. */
export function siteLabels({ sites }: Sequence, { x, pitch, font, leading }: SequenceGrid, bottom = 0) {
  return sites.map(({ name, servers }): SequenceLabel => {
    const width = servers.length * pitch - 4;
    const lines = wrapText(name, width / WIDER, font);
    const height = lines.length * leading + 4;
    const left = x(servers[0]) - pitch / 2 + 2;
    return { lines, look: 'plain', anchor: 'middle', term: 0, x: left, y: bottom - height, width, height };
  });
}

function withNamesAbove({ labels, above, below }: RowLabels, grid: SequenceGrid, sequence: Sequence): RowLabels {
  const names = fitNames(sequence.columns.map(sequence.nameOf), grid.pitch - 2, grid.font).map((name, i) => {
    const label = labelAt(grid, name, grid.x(sequence.columns[i]), grid.pitch, {
      look: 'minor',
      anchor: 'middle',
      term: 0,
    });
    return { ...label, y: -above - label.height - 4 };
  });
  names.push(...siteLabels(sequence, grid, names[0].y));
  return { labels: [...names, ...labels], above: 6 - Math.min(...names.map(({ y }) => y)), below };
}

/** @param namesEvery how many pixels apart to repeat the names of the columns */
export function layOutSequence(sequence: Sequence, grid: SequenceGrid, namesEvery = Infinity): SequenceLayout {
  const states = statesOf(sequence);
  const bent = new Map<SequenceArrow, { start?: PlacedRow; end?: PlacedRow }>();
  let bottom = 6;
  let namedAt = 0;
  let clock = -1000;
  const rows = sequence.rows.map((row, i) => {
    let size = grid.measured.get(row) ?? measure(row, grid, sequence, (arrow) => bent.has(arrow));
    grid.measured.set(row, size);
    const top = bottom;
    // Names between a request and its replies look like the end of the diagram, so they wait for a band if they can.
    if (top - namedAt >= namesEvery * (row.band === undefined ? 1.5 : 1)) {
      size = withNamesAbove(size, grid, sequence);
      namedAt = top;
    }
    const dips = arrowsSentIn(row.events).some((arrow) => isPassed(arrow, row, states[i].links));
    bottom += size.above + size.below + (dips ? LOSS_DIP : 0);
    // Rows on different servers may be out of time order, so a row gets a time only if it's the latest so far.
    const isTimed =
      !row.fold &&
      !isBanner(row.band?.kind) &&
      (row.band !== undefined || row.events[0].type === 'note') &&
      row.from >= clock + 1000;
    if (isTimed) clock = row.from;
    const placed = {
      row,
      labels: size.labels,
      state: states[i],
      top,
      bottom,
      y: top + size.above + (row.events[0]?.type === 'note' ? 0 : 0.5),
      isTimed,
    };
    for (const event of row.events) {
      if (event.type === 'note') continue;
      const { arrow } = event;
      if (event.type === 'end' && row.events[0].type === 'send') bent.delete(arrow);
      else if (event.type === 'end') bent.set(arrow, { ...bent.get(arrow), end: placed });
      else if (!(arrow.isDoomed && arrow.loss) && !row.stubs?.includes(arrow) && !endsIn(row.upcoming ?? [], arrow))
        bent.set(arrow, { start: placed });
    }
    return placed;
  });
  return { sequence, grid, rows, bent, height: bottom + 14 };
}

/** The positions of the log columns, which all logs share. */
import { max, min, range, sum } from 'd3';
import type { Log } from '../../engine/cluster-model';
import type { Microseconds } from '../../engine/sim';
import type { ServerView } from '../../engine/trace/frame-types';
import { clamp } from '../../engine/utils';
import { entryAtIndex, lastMatchingIndex } from '../logs/log-lookup';
import { tabWidth } from '../marks/MarkShape';
import { estimateTextWidth } from '../primitives/geometry';
import type { StageLayout } from '../stage/layout/stage-layout';
import { remember } from '../stage/scene/remember';
import type { StageInstant } from '../stage/scene/stage-instant';
import { commandsOf, widthWithTerm } from './cell-words';
import { columnSpans, type Span } from './column-spans';

/** The maximum width that a column reserves for a command, in ems. */
const MAX_COMMAND = 11;
/** In a log longer than this, older entries are about a pixel wide, so only a fixed number of them are sampled. */
const MAX_UNSAMPLED = 80;
const SAMPLES = 20;
/** How many of the newest entries to try to keep readable when the reader sends the requests. */
const RECENT_ENTRIES = 6;

/** If rows are less than `gap` pixels apart, a deleted entry and its label need `width` ems after the log. */
const DELETED = { gap: 28, width: 9, briefWidth: 4.5 };

/** Beyond this many entries, individual cells are hard to count and don't fit on a phone. */
const MAX_COUNTABLE = 20;

/**
 * Whether the logs stay short enough to give each entry its own cell. Steps need that, because captions and questions
 * refer to entries by position.
 */
export const isCountable = ({ view: { entries = Infinity }, frame }: StageInstant): boolean =>
  entries < frame.firstIndex + MAX_COUNTABLE &&
  frame.servers.every(({ log }) => log.index < frame.firstIndex + MAX_COUNTABLE);

/** The gap between two cells of this width. */
const gapOf = (width: number): number => clamp(width * 0.07, 2, 8);

const hasTightRows = ({ logs }: StageLayout): boolean => (logs?.table?.gap ?? Infinity) < DELETED.gap;

/** The columns of the deleted entries that the narration mentions. */
const deletedColumns = (scene: StageInstant): number[] =>
  scene.view.deletedAt === undefined
    ? []
    : scene.frame.servers.flatMap(
        ({ id }) => scene.deletionAt(id)?.entries.map((one) => scene.columnOf(one) ?? 0) ?? [],
      );

/** The column of the write that survived a deletion. It may follow a no-op that took the deleted entry's index. */
function survivorColumn(scene: StageInstant, logs: readonly Log[], last: number): number | undefined {
  const deleters = logs.filter((_, i) => scene.deletionAt(scene.frame.servers[i].id) !== null);
  const from = min(deletedColumns(scene)) ?? last + 1;
  return range(from, Math.min(last + 1, from + RECENT_ENTRIES)).find((column) =>
    deleters.some((log) => scene.entryIn(log, column)?.command.type === 'client'),
  );
}

/** The columns to keep wide, which are those that the caption mentions, the last one, and those where logs diverge. */
function keptColumns(scene: StageInstant, logs: readonly Log[], last: number, survivor?: number): number[] {
  const named = (scene.subject.cells ?? []).flatMap(({ servers: [id], from, to }) =>
    range(to, Math.max(from - 1, to - 12), -1).map((index) => scene.columnAt(logs[id - 1] ?? logs[0], index)),
  );
  const wrong = (scene.view.findings?.wrongEntries ?? []).map(({ server, index }) =>
    scene.columnAt(logs[server - 1], index),
  );
  const partings = logs.flatMap((log, i) =>
    logs.slice(i + 1).flatMap((other) => {
      const shared = log === other ? log.index : lastMatchingIndex(log, other);
      return shared < Math.min(log.index, other.index) ? scene.columnAt(log, shared) + 1 : [];
    }),
  );
  // Where the reader directs the cluster, what only a crashed server has gives way to what the others are doing.
  const running = scene.look.hasTermsInCells ? logs.filter((_, i) => scene.frame.servers[i].status !== 'crashed') : [];
  const newest = max(running, (log) => scene.columnAt(log, log.index)) ?? last;
  return [
    ...(scene.view.running ? named : named.slice(0, 1)),
    ...wrong,
    ...(survivor === undefined ? [] : [survivor]),
    ...deletedColumns(scene),
    newest,
    last,
    ...partings,
    ...named,
  ];
}

function widthOfColumn(
  scene: StageInstant,
  layout: StageLayout,
  servers: readonly ServerView[],
  column: number,
  isCrowded: boolean,
  spellsTerms: boolean,
): number {
  const { frame, texts } = scene;
  const { note } = layout.sizes;
  // A table of bare terms, such as Figure 7, is read by counting cells, so its columns are all equal.
  if (layout.logs?.hasCommands === false && isCountable(scene)) return layout.logs.column;
  const widths = servers.map((server) => {
    if (column <= server.base)
      return (estimateTextWidth(texts.labels.snapshot, note) + 8) / (server.base + 1 - frame.firstIndex);
    const entry = scene.entryIn(server.log, column);
    if (entry === null) return 0;
    const { termNumber } = scene.headOf(server, entry);
    const [whole, short = whole] = scene.look.hasTermsInCells ? commandsOf(scene, entry) : scene.labelsOf(entry);
    const { command } = entry;
    const isLong = estimateTextWidth(whole, note) > 1.3 * (layout.logs?.column ?? 0);
    const isTight = command.type === 'configuration' && (isCrowded || (isLong && command.configuration.next === null));
    const label = !layout.logs?.hasCommands ? '' : isTight ? short : whole;
    if (label === '') return estimateTextWidth(termNumber, note);
    const width = Math.min(estimateTextWidth(label, note), MAX_COMMAND * note) + 2;
    if (scene.look.hasTermsInCells && termNumber !== '') {
      // The entry that this one replaced is drawn at the column's width, too, if it fits between the rows.
      const gone =
        scene.view.deletedAt &&
        !hasTightRows(layout) &&
        scene.deletionAt(server.id)?.entries.find((one) => one.index === entry.index);
      const forGone = gone ? Math.min(estimateTextWidth(scene.labelOf(gone), note), MAX_COMMAND * note) + 2 : 0;
      return Math.max(forGone, widthWithTerm(layout, scene.termLabelsOf(server, entry), width, spellsTerms));
    }
    const begins =
      entry.previous === null ||
      entry.previous.index === server.base ||
      scene.headOf(server, entry.previous).termNumber !== termNumber;
    const tab =
      begins && !layout.logs?.table?.hasTermsAbove
        ? tabWidth(scene.termLabelsOf(server, entry).at(spellsTerms ? 0 : -1))
        : 0;
    return width + tab;
  });
  return Math.max(max(widths) ?? 0, estimateTextWidth(String(column), note)) + 9;
}

/** The columns as they were just before the given time. */
function spansBefore(scene: StageInstant, layout: StageLayout, instant: Microseconds): readonly Span[] {
  const { frame, history } = scene;
  return remember(frame, `columns ${instant} ${scene.id}`, () => {
    const logs = frame.servers.map(({ id, log, stored }) =>
      history.events[id - 1].reduceRight((later, event) => {
        if (event.at < instant) return later;
        if (event.type === 'append') return entryAtIndex(later, event.from - 1) ?? later;
        return event.type === 'truncate' && stored === null ? (event.entries.at(-1) ?? later) : later;
      }, log),
    );
    const servers = frame.servers.map((server, i) => {
      const snapshot = snapshotsOf(scene).find((one) => one.server === server.id && one.at >= instant);
      return { ...server, log: logs[i], base: snapshot === undefined ? server.base : snapshot.from - 1 };
    });
    const last = Math.max(frame.firstIndex - 1, ...logs.map((log) => scene.columnAt(log, log.index)));
    const survivor = survivorColumn(scene, logs, last);
    const kept = keptColumns(scene, logs, last, survivor);
    const room = layout.logs?.width ?? 0;
    const { note } = layout.sizes;
    const narrow = note * 1.5;
    // A deletion's label has a brief wording, so it gives way to the surviving write. If only the other side of a
    // comparison has a deletion, the label's room gives way to all the kept columns.
    const favored = survivor !== undefined ? [survivor] : deletedColumns(scene).length === 0 ? kept : [];
    const forFavored = sum(new Set(favored), (column) => widthOfColumn(scene, layout, servers, column, false, false));
    const forLabel = clamp(room - forFavored - 2 * narrow, DELETED.briefWidth * note, DELETED.width * note);
    const forDeleted = scene.view.deletedAt && hasTightRows(layout) ? Math.min(forLabel, room / 2) : 0;
    // Widen the newest entries only if indexes are shown. Without indexes, the older entries need room for their count.
    const recent = scene.view.expectsClient ? RECENT_ENTRIES : last + 1 - (survivor ?? last + 1);
    const spansIf = (isCrowded: boolean, spellsTerms = false) =>
      columnSpans({
        first: frame.firstIndex,
        last,
        kept,
        widthOf: (column) => widthOfColumn(scene, layout, servers, column, isCrowded, spellsTerms),
        room,
        spare: Math.max(layout.logs?.spare ?? 0, forDeleted),
        usual: layout.logs?.column ?? 0,
        recent: scene.shows('indexes') ? recent : 0,
        narrow,
      });
    const spelled = spansIf(false, true);
    if (spelled.every(({ isWide }) => isWide)) return spelled;
    const spans = spansIf(false);
    const isBlankChange = (column: number) =>
      !spans.find(({ to }) => column <= to)?.isWide &&
      logs.some((log) => scene.entryIn(log, column)?.command.type === 'configuration');
    return [...kept, last - 1].some(isBlankChange) ? spansIf(true) : spans;
  });
}

function leftAmong(spans: readonly Span[], column: number): number {
  const { from, to, x, width } = spans.find((span) => column < span.to + 1) ?? spans[spans.length - 1];
  return Math.max(0, x + (width * (column - from)) / (to + 1 - from));
}

/** The snapshots that servers recently created or installed. */
export const snapshotsOf = ({ history }: StageInstant) =>
  history.decisions.flatMap(({ at, server, question, answer }) =>
    answer === 'yes' && (question.type === 'compact' || question.type === 'install') ? { at, server, ...question } : [],
  );

/**
 * The log columns' positions. While entries are being added or deleted, they're a blend of the columns before and
 * after.
 */
export class LogColumns {
  /** The first column of each cell or merged group, in order. Ends with the empty column after the longest log. */
  readonly shown: readonly number[];
  private readonly states: readonly { readonly spans: readonly Span[]; readonly weight: number }[];
  /** Caches `left`, since every row asks for the same columns. */
  private readonly lefts = new Map<number, number>();

  constructor(scene: StageInstant, layout: StageLayout) {
    const changes = scene.history.events.flat().filter(({ type }) => type === 'append' || type === 'truncate');
    const moving = [...changes, ...snapshotsOf(scene)].flatMap(({ at }) => (scene.effect(at) < 1 ? at : []));
    const instants = [...new Set(moving), Infinity].sort((a, b) => a - b);
    this.states = instants.map((at, i) => ({
      spans: spansBefore(scene, layout, at),
      weight: (i === 0 ? 1 : scene.effect(instants[i - 1])) - scene.effect(at),
    }));
    const spans = this.states.flatMap((state) => state.spans);
    const length = max(spans, ({ to }) => to + 1 - scene.frame.firstIndex) ?? 1;
    const step = length > MAX_UNSAMPLED ? Math.ceil(length / SAMPLES) : 1;
    this.shown = [...new Set(spans.flatMap(({ from, to }) => range(from, to + 1, step)))].sort((a, b) => a - b);
  }

  /** Whether a column is wide enough for its label, either before or after the current animation. */
  isWide(column: number): boolean {
    return this.states.some(({ spans }) => spans.some(({ from, isWide }) => isWide && from === column));
  }

  /** The distance from a log's left edge to a column, which may be fractional. */
  left(column: number): number {
    const known = this.lefts.get(column);
    if (known !== undefined) return known;
    const exact = sum(this.states, ({ spans, weight }) => weight * leftAmong(spans, column));
    // Round so that floating-point noise doesn't redraw stationary cells.
    const left = Math.round(exact * 1000) / 1000;
    this.lefts.set(column, left);
    return left;
  }

  /** The width of a cell that covers these columns. */
  width(from: number, to = from): number {
    const width = this.left(to + 1) - this.left(from);
    return Math.max(width / 2, width - gapOf(this.left(to + 1) - this.left(to)));
  }
}

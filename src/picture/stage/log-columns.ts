/** Which columns the logs show, and where. All logs have the same, in a ring and in rows. */
import { max, range, sum } from 'd3';
import type { Entry, Log } from '../../engine/cluster-model';
import type { Microseconds } from '../../engine/sim';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { entryAtIndex, lastMatchingIndex } from '../logs/log-lookup';
import { estimateTextWidth } from '../primitives/geometry';
import { cellWidthFor } from './cell-texts';
import type { SceneProgress } from './effects';
import { type ColumnNeeds, FOLD_WIDTH, foldColumns, type Span } from './fold-columns';
import type { RecentHistory } from './recent-history';
import { remember } from './remember';
import type { StageLayout } from './stage-layout';
import type { StageView } from './stage-view';

/** The scene, as far as it is known before its columns. */
interface Logs {
  readonly id: string;
  readonly time: Microseconds;
  readonly frame: Frame;
  readonly history: RecentHistory;
  readonly layout: StageLayout;
  readonly view: StageView;
  readonly progress: SceneProgress;
  headOf(holder: ServerView, entry: Entry): { readonly termNumber: string };
  effect(at: Microseconds): number;
  labelOf(entry: Entry): string;
  columnAt(log: Log, index: number): number;
  entryIn(log: Log, column: number): Entry | null;
}

/** No stage has room for more. */
const MAX_SHOWN = 32;
const MAX_WIDTH = 132;
/** For the slot after the longest log. */
const SPARE = 24;

/** First what the sentence names, the end of each log, and where logs part; last, and oldest last, what all share. */
function columnNeeds(scene: Logs, logs: readonly Log[], last: number): ColumnNeeds[] {
  const { frame, layout, view } = scene;
  const { cell, pitch, columns } = layout;
  const named = (view.subject?.cells ?? []).flatMap(({ servers: [id], from, to }) =>
    range(to, Math.max(from - 1, to - MAX_SHOWN), -1).map((index) => scene.columnAt(logs[id - 1] ?? logs[0], index)),
  );
  const ends = logs.map((log) => scene.columnAt(log, log.index)).sort((a, b) => b - a);
  const partings = logs.flatMap((log, i) =>
    logs.slice(i + 1).flatMap((other) => {
      const shared = log === other ? log.index : lastMatchingIndex(log, other);
      return shared < Math.min(log.index, other.index) ? scene.columnAt(log, shared) + 1 : [];
    }),
  );
  const kept = [...named.slice(0, 1), ...partings, ...ends, ...named, ...frame.servers.map(({ base }) => base)];
  // A table such as Figure 7 is about its terms, and reads best with equal columns.
  const isTable = columns > 8 && cell.width < 34;
  const gap = pitch - cell.width;
  return [...new Set([...kept, ...range(last, last - MAX_SHOWN, -1)])]
    .filter((column) => frame.firstIndex <= column && column <= last)
    .map((column) => {
      const cells = frame.servers.flatMap((server, i) => {
        if (column === server.base) return { term: `≤ ${column}`, label: '' };
        const entry = column > server.base ? scene.entryIn(logs[i], column) : null;
        if (entry === null) return [];
        const term = scene.headOf(server, entry).termNumber;
        return { term, label: term !== '' && isTable ? '' : scene.labelOf(entry) };
      });
      const widthOf = (widest = 0) =>
        Math.min(
          MAX_WIDTH,
          columns * pitch - (last > 1 ? FOLD_WIDTH : 0),
          Math.max(widest, estimateTextWidth(String(column), 13), 16) + gap,
        );
      return {
        column,
        wide: widthOf(max(cells, ({ term, label }) => cellWidthFor(term, label, cell.height))),
        narrow: widthOf(max(cells, ({ term, label }) => cellWidthFor(term, term === '' ? label : '', cell.height))),
        isKept: kept.includes(column),
      };
    });
}

/** The columns as they were just before an instant. */
function spansBefore(scene: Logs, instant: Microseconds): readonly Span[] {
  const { frame, history, layout, view, time, progress } = scene;
  const { columns: slots, pitch, arrangement } = layout;
  const first = frame.firstIndex;
  // On the way back to a step, later entries push none aside.
  const willFit = (view.entries ?? Infinity) < first + slots;
  const limit = willFit && time > (progress.until ?? time) ? first + slots - 1 : Infinity;
  return remember(frame, `columns ${instant} ${limit} ${scene.id}`, () => {
    const logs = frame.servers.map(({ id, log, stored }) =>
      history.events[id - 1].reduceRight((later, event) => {
        if (event.at < instant) return later;
        if (event.type === 'append') return entryAtIndex(later, event.from - 1) ?? later;
        return event.type === 'truncate' && stored === null ? (event.entries.at(-1) ?? later) : later;
      }, log),
    );
    const last = Math.min(limit, Math.max(first - 1, ...logs.map((log) => scene.columnAt(log, log.index))));
    const isFull = willFit && last === first + slots - 1;
    const spare = arrangement === 'rows' && slots > 3 && !isFull ? Math.min(SPARE, pitch) : 0;
    return foldColumns(columnNeeds(scene, logs, last), { first, last, slots, spare, width: slots * pitch });
  });
}

const spanOf = (spans: readonly Span[], column: number) => spans.find(({ to }) => column < to + 1);

/** While entries land or go, the columns are a blend of those before and after. */
export class LogColumns {
  /** Those in sight, ascending. */
  readonly shown: readonly number[];
  /** The first column of each fold. */
  readonly folds: readonly number[];
  private readonly states: readonly { readonly spans: readonly Span[]; readonly weight: number }[];
  private readonly layout: StageLayout;

  constructor(scene: Logs) {
    this.layout = scene.layout;
    const changes = scene.history.events
      .flat()
      .filter(({ type, at }) => (type === 'append' || type === 'truncate') && scene.effect(at) < 1)
      .map(({ at }) => at);
    const instants = scene.layout.columns === 0 ? [] : [...new Set(changes), Infinity].sort((a, b) => a - b);
    this.states = instants.map((at, i) => ({
      spans: spansBefore(scene, at),
      weight: (i === 0 ? 1 : scene.effect(instants[i - 1])) - scene.effect(at),
    }));
    const all = this.states.flatMap(({ spans }) => spans).sort((a, b) => a.from - b.from);
    const starts = (folded: boolean) => [
      ...new Set(all.filter(({ isFolded }) => isFolded === folded).map(({ from }) => from)),
    ];
    this.shown = starts(false);
    this.folds = starts(true);
  }

  /** Rounded, so that what stands still is not drawn again. */
  private blend(read: (spans: readonly Span[]) => number): number {
    return Math.round(sum(this.states, ({ spans, weight }) => weight * read(spans)) * 1000) / 1000;
  }

  /** The distance of a column from the left edge of its log. The column may have a fraction. */
  left(column: number): number {
    return this.blend((spans) => {
      const span = spanOf(spans, column);
      if (span === undefined) return this.layout.columns * this.layout.pitch;
      return Math.max(0, span.x + (span.width * (column - span.from)) / (span.to + 1 - span.from));
    });
  }

  /** The width of its cells. */
  width(column: number): number {
    const { pitch, cell } = this.layout;
    return Math.max(0, this.left(column + 1) - this.left(column) - (pitch - cell.width));
  }

  /** The opacity of a column, or of the fold that begins with it. */
  opacity(column: number, isFolded = false): number {
    return this.blend((spans) => Number(spans.some((span) => span.from === column && span.isFolded === isFolded)));
  }
}

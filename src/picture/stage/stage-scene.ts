/** An instant with its layout: all that is needed to draw marks. */
import { sum } from 'd3';
import type { LogIndex, ServerId } from '../../engine/cluster-model';
import type { ServerView } from '../../engine/trace/frame-types';
import type { Mark } from '../marks/mark-types';
import { MIN_RADIUS_FOR_VALUE } from '../marks/sizes';
import type { Point, QuadraticCurve } from '../primitives/geometry';
import { ringLayout } from '../ring/ring-layout';
import { LogColumns } from '../table/log-columns';
import { rowsLayout } from '../table/rows-layout';
import { CHANGE_STAYS } from './effects';
import { type Emphasis, emphasisOf } from './emphasis';
import { castOf, layoutNeedsOf } from './layout-needs';
import { remember } from './remember';
import { sidesAmong } from './sides';
import { StageInstant } from './stage-instant';
import type { StageLayout } from './stage-layout';

export interface StagePicture {
  /** From the back to the front. */
  readonly marks: readonly Mark[];
  readonly layout: StageLayout;
  readonly columns: LogColumns;
  readonly cuts: readonly QuadraticCurve[];
  /** The groups of a partition. */
  readonly sides: readonly (readonly ServerId[])[];
}

export class StageScene extends StageInstant {
  readonly layout: StageLayout;
  /** The servers and clients that are drawn. */
  readonly servers: readonly ServerView[];
  readonly clients: readonly number[];
  readonly cuts: readonly QuadraticCurve[];
  /** Whether the run writes a single key, whose value stands inside its server. */
  readonly hasOneValue: boolean;
  /** The columns that the longest log fills; see `lengthOf`. */
  readonly longestLog: number;
  readonly columns: LogColumns;
  /**
   * The width reserved for later entries. Until they exist, what is drawn at the end of the rows moves left by this
   * much.
   */
  readonly slack: number;
  readonly emphasis: Emphasis;

  constructor(...instant: ConstructorParameters<typeof StageInstant>) {
    super(...instant);
    const { servers, clients, needs, layout, cuts } = remember(this.frame, `layout ${this.id}`, () => arrange(this));
    this.servers = servers;
    this.clients = clients;
    this.layout = layout;
    this.cuts = cuts;
    const hasRowEnd = layout.seats[servers[0].id - 1].values !== null;
    this.hasOneValue = needs.values === 1 && !hasRowEnd && layout.r >= MIN_RADIUS_FOR_VALUE;
    this.longestLog = Math.max(...servers.map((server) => this.lengthOf(server)));
    this.columns = new LogColumns(this, layout);
    const { width = 0, spare = 0 } = layout.arrangement === 'rows' && needs.entries ? (layout.logs ?? {}) : {};
    const used = Math.max(
      this.frame.firstIndex,
      ...servers.map((server) => this.lengthOf(server) + this.pushedOut(server)),
    );
    this.slack = Math.max(0, width - spare - this.columns.left(used + 1));
    this.emphasis = emphasisOf(this);
  }

  /** How many overwritten entries lie after a log. It has a fraction while they come and go. */
  pushedOut({ id }: ServerView): number {
    return sum(this.events('truncate', id), ({ at, entries }) => entries.length * this.during(at, at + CHANGE_STAYS));
  }

  isSeated(id: ServerId): boolean {
    return this.servers.some((server) => server.id === id);
  }

  /** The centre of some columns in a server's log. */
  slot(id: ServerId, from: number, to = from): Point {
    const { x, y, align } = this.layout.seats[id - 1].log;
    const start = align === 0 ? x : x - align * this.columns.left(this.lengthOf(this.frame.servers[id - 1]) + 1);
    return { x: start + this.columns.left(from) + this.columns.width(from, to) / 2, y };
  }

  /** The middle of a column's right edge; by default, the end of the server's log. */
  endOf(id: ServerId, column = this.lengthOf(this.frame.servers[id - 1])): Point {
    const { x, y } = this.slot(id, column);
    return { x: x + this.columns.width(column) / 2, y };
  }

  slotOfIndex(id: ServerId, index: LogIndex): Point {
    return this.slot(id, this.columnAt(this.frame.servers[id - 1].log, index));
  }
}

function arrange(instant: StageInstant) {
  const cast = castOf(instant);
  const needs = layoutNeedsOf(instant, cast);
  const layout = remember(arrange, JSON.stringify(needs), () =>
    (needs.arrangement === 'ring' ? ringLayout : rowsLayout)(needs),
  );
  return { ...cast, needs, layout, cuts: layout.cutsBetween(sidesAmong(needs.seating, instant.network)) };
}

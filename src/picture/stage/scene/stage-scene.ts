/** Combines one moment of a run with its layout, which is everything needed to draw it. */
import { range } from 'd3';
import type { LogIndex, ServerId } from '../../../engine/cluster-model';
import type { ServerView } from '../../../engine/trace/frame-types';
import type { LabelPlace } from '../../marks/label';
import type { Mark } from '../../marks/mark-types';
import { MIN_RADIUS_FOR_VALUE } from '../../marks/sizes';
import type { Box, Point, QuadraticCurve } from '../../primitives/geometry';
import { ringLayout } from '../../ring/ring-layout';
import { seatsAtRoles } from '../../roles/role-seats';
import { rolesLayout } from '../../roles/roles-layout';
import { LogColumns } from '../../table/log-columns';
import { rowsLayout } from '../../table/rows-layout';
import { framingOf } from '../layout/framing';
import { castOf, layoutNeedsOf, showsStrips } from '../layout/layout-needs';
import { sidesAmong } from '../layout/sides';
import { layoutWithTrips } from '../layout/site-layout';
import { layoutWithNames, type StageLayout } from '../layout/stage-layout';
import { atRest } from './effects';
import { type Emphasis, emphasisOf } from './emphasis';
import { EVENT_LABEL_DURATION, type LabeledChange, labeledChangesBetween } from './labeled-changes';
import { remember } from './remember';
import { StageInstant } from './stage-instant';

export interface StagePicture {
  /** In drawing order, from back to front. */
  readonly marks: readonly Mark[];
  readonly layout: StageLayout;
  /** The part of the layout that fills the stage. */
  readonly viewBox: Box;
  readonly columns: LogColumns;
  readonly cuts: readonly QuadraticCurve[];
  /** The servers, grouped by their side of the partition. Without a partition, there's one group. */
  readonly sides: readonly (readonly ServerId[])[];
}

export class StageScene extends StageInstant {
  readonly layout: StageLayout;
  readonly viewBox: Box;
  /** The position of the line of text below the picture. */
  readonly note: LabelPlace | null;
  /** The state changes to label. During a step's animation, this includes those that haven't happened yet. */
  readonly changes: readonly LabeledChange[];
  /** The servers and clients that are drawn. */
  readonly servers: readonly ServerView[];
  readonly clients: readonly number[];
  readonly cuts: readonly QuadraticCurve[];
  /** Whether the run writes only one key, whose value is drawn inside each server's disc. */
  readonly hasOneValue: boolean;
  /** The number of columns that the longest log fills. See `lengthOf`. */
  readonly longestLog: number;
  readonly columns: LogColumns;
  /** The last column to draw, even if empty. In the row layout, a lesson shows the slots that later steps will fill. */
  readonly lastSlot: number;
  /**
   * The width reserved for later entries. Until they exist, what is drawn at the end of the rows moves left by this
   * much.
   */
  readonly slack: number;
  readonly emphasis: Emphasis;

  constructor(...instant: ConstructorParameters<typeof StageInstant>) {
    super(...instant);
    const { servers, clients, needs, layout, cuts, viewBox, note } = remember(this.frame, `layout ${this.id}`, () =>
      arrange(this),
    );
    this.servers = servers;
    this.clients = clients;
    this.layout = layout.roles ? { ...layout, seats: seatsAtRoles(this, layout, layout.roles) } : layout;
    this.viewBox = viewBox;
    this.note = note;
    this.changes = labeledChangesOf(this);
    const hasRowEnd = layout.machines !== undefined || layout.seats[servers[0].id - 1].values !== null;
    const hasRoomForValue = layout.r >= MIN_RADIUS_FOR_VALUE[this.shows('terms') ? 'withTerm' : 'alone'];
    this.hasOneValue = this.shows('values') && needs.values === 1 && !hasRowEnd && hasRoomForValue;
    this.longestLog = Math.max(...servers.map((server) => this.lengthOf(server)));
    this.columns = new LogColumns(this, layout);
    const { width = 0, spare = 0 } = layout.arrangement === 'rows' && needs.entries !== 0 ? (layout.logs ?? {}) : {};
    const { firstIndex } = this.frame;
    const reserved = range(firstIndex, firstIndex + (needs.entries ?? 0));
    const fitting = reserved.findLast((column) => this.columns.left(column + 1) <= width + 1) ?? firstIndex;
    const end = this.atEnd();
    // Dropping a slot in the middle of an animation would make the end of each row jump.
    this.lastSlot = end === this ? fitting : end.lastSlot;
    const used = Math.max(this.lastSlot, ...servers.map((server) => this.reachOf(server)));
    const slack = layout.machines ? 0 : Math.max(0, width - spare - this.columns.left(used + 1));
    // Make room for new entries before the animation starts, so that nothing shifts when they appear.
    this.slack = end === this ? slack : Math.min(slack, end.slack);
    this.cuts = cuts;
    this.emphasis = emphasisOf(this);
  }

  /** The number of columns that a log occupies, including entries that were just deleted. */
  private reachOf(server: ServerView): number {
    const length = this.lengthOf(server);
    const deletion = this.deletionAt(server.id);
    const last = deletion === null ? 0 : (this.columnOf(deletion.entries[deletion.entries.length - 1]) ?? 0);
    return length + Math.max(0, last - length) * (deletion?.opacity ?? 0);
  }

  /** The scene as it will be when the step's animation ends. */
  atEnd(): StageScene {
    const { trace, view, groups, options, progress } = this;
    const { since, until, settle } = progress;
    if (!this.look.comesToRest || until === null || (since === until && settle === 1)) return this;
    const moment = { trace, time: until, view, groups };
    return remember(trace, `end ${until} ${this.id}`, () => new StageScene(moment, atRest(until), options));
  }

  /** The rightmost x coordinate available to a label after a server's log. */
  limitOfRow(id: ServerId): number {
    const { logs, seats } = this.layout;
    const { values, label } = seats[id - 1];
    const strips = logs?.table?.strips?.width ? logs.table.strips : null;
    const machine = this.layout.machines && (this.shows('values') ? this.layout.machines : strips);
    const next = machine ?? values ?? (label?.grows === 'both' ? label : strips);
    return Math.min(this.viewBox.x + this.viewBox.width, next === null ? Infinity : next.left - this.slack);
  }

  isSeated(id: ServerId): boolean {
    return this.servers.some((server) => server.id === id);
  }

  /** The center of a range of columns in a server's log. */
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

function labeledChangesOf({ trace, view, look, time, frame, progress }: StageInstant): readonly LabeledChange[] {
  if (look.comesToRest)
    return view.playedFrom === undefined
      ? []
      : labeledChangesBetween(trace, view.playedFrom, progress.until ?? time, view);
  // A leader deletes entries only after it has stepped down, so that's part of the explanation.
  if (view.deletedAt !== undefined)
    return labeledChangesBetween(trace, view.deletedAt - 2 * EVENT_LABEL_DURATION, view.deletedAt, view).filter(
      ({ kind }) => kind === 'stepsDown',
    );
  const recent = look.hasMainTally
    ? labeledChangesBetween(trace, frame.time - 2 * EVENT_LABEL_DURATION, frame.time, view)
    : [];
  return recent.filter(({ kind }) => kind === 'committed');
}

const LAYOUTS = { ring: ringLayout, rows: rowsLayout, roles: rolesLayout };

function arrange(instant: StageInstant) {
  const cast = castOf(instant);
  const fullest = instant.fullest();
  const room = castOf(fullest);
  const needs = { ...layoutNeedsOf(fullest, room), areStripsUnused: !showsStrips(instant) };
  const layout = remember(arrange, JSON.stringify(needs), () =>
    layoutWithNames(needs, (named) => layoutWithTrips(named, LAYOUTS[needs.arrangement])),
  );
  const drawn = cast.servers.map(({ id }) => id);
  const clients = cast.areClientsDrawn ? cast.clients : [];
  const isCutSeen = !instant.view.focus || sidesAmong(drawn, instant.network).length > 1;
  return {
    // Leave room in the view for servers that will be added later, so that it doesn't jump when they appear.
    ...(instant.view.focus && drawn.length < layout.seating.length
      ? framingOf(instant, layout, drawn, clients.length > 0)
      : framingOf(fullest, layout, layout.seating, room.areClientsDrawn && room.clients.length > 0)),
    servers: cast.servers,
    clients,
    needs,
    layout,
    cuts: isCutSeen ? layout.cutsBetween(sidesAmong(needs.seating, instant.network)) : [],
  };
}

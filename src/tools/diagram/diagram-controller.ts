/**
 * Runs the space-time diagram outside React: navigation, painting, and selection. The main thread builds the display
 * list, since it needs the event table anyway for hit testing, and a worker normally draws it.
 */
import type { EventTable } from '../../engine/trace/event-table';
import { lowerBound } from '../../engine/trace/event-table-columns';
import type { Trace } from '../../engine/trace/trace-types';
import {
  axisFoldsAtScale,
  foldedTimeAxis,
  heartbeatOnlyPeriods,
  panViewport,
  type TimeViewport,
  viewportOfRange,
  zoomViewport,
} from '../../picture/diagram/collapse-idle-time';
import { DisplayListRecorder } from '../../picture/diagram/display-list';
import { DisplayListCanvas } from '../../picture/diagram/display-list-canvas';
import { drawSpacetime } from '../../picture/diagram/spacetime-drawing';
import { spacetimeLayout } from '../../picture/diagram/spacetime-lanes';
import { type SpacetimeScene, spacetimeScene } from '../../picture/diagram/spacetime-scene';
import type { Point } from '../../picture/primitives/geometry';
import { type TimeWindow, timeToX, xToTime } from '../../picture/timeline/time-axis';
import type { PlacedTimelineMarker } from '../../picture/timeline/timeline-lanes';
import { laneCount } from '../../picture/timeline/timeline-lanes';
import type { AppStore, DiagramKeyboardActions } from '../../store';
import { type DiagramState, type DiagramViewport, EMPTY_DIAGRAM_STATE, NO_CAUSAL_HIGHLIGHT } from './diagram-state';
import { EventTableLoader } from './event-table-loader';
import { clientIdsIn, type DiagramHit, hitTestDiagram, NO_DIAGRAM_HIT } from './hit-test';
import {
  type CausalCone,
  type CausalHighlightMode,
  causalConeOf,
  diagramEventPosition,
  highlightsOfCausalCone,
  messagesOfEvent,
} from './selection';

/** How long the view must be still before the components around it update, in real milliseconds. */
const SETTLE_MS = 90;
const PLAYING_REST = 300;
/** The shortest gap before the play head's movement alone causes another repaint, in real milliseconds. */
const REPAINT_INTERVAL_MS = 36;
/** When the play head passes this fraction of the plot, the view scrolls so that it is at `NEAR`. */
const SCROLL_AT = 0.9;
const NEAR = 0.35;

export class SpacetimeDiagramController {
  private readonly store: AppStore;
  private readonly reader: EventTableLoader;
  private readonly listeners = new Set<() => void>();
  private readonly onMarks = new Set<() => void>();
  private sheet: DisplayListCanvas | null = null;
  private head: HTMLElement | null = null;
  private screen: DiagramViewport | null = null;
  private view: TimeViewport | null = null;
  private quiet: readonly TimeWindow[] = [];
  private quietState = '';
  private scene: SpacetimeScene | null = null;
  private cone: CausalCone | null = null;
  private coneCount = -1;
  private hovered = -1;
  private observedTrace: Trace;
  private time: number;
  /** The virtual time up to which the picture on screen has been drawn. */
  private seen = 0;
  private paintedAt = 0;
  private rest: ReturnType<typeof setTimeout> | undefined;
  private placed: readonly PlacedTimelineMarker[] = [];
  private clients: readonly number[] = [];
  private isCovered = true;
  private state: DiagramState = EMPTY_DIAGRAM_STATE;

  constructor(store: AppStore) {
    this.store = store;
    this.time = store.time();
    this.observedTrace = store.getState().session.trace;
    this.reader = new EventTableLoader(this.observedTrace, () => this.refresh());
  }

  /** Starts the controller, and returns a function that stops it. */
  start(): () => void {
    const { store } = this;
    this.reader.read();
    // The canvas exists before the controller starts, and nothing else would paint it while paused.
    this.refresh();
    const endings = [
      store.subscribeTransition(() => this.catchUp()),
      store.subscribeTime((time) => this.moveHead(time)),
      store.subscribe(({ session }, before) => {
        if (session.trace !== before.session.trace) this.catchUp();
      }),
    ];
    return () => {
      for (const end of endings) end();
      this.reader.end();
      clearTimeout(this.rest);
    };
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  readonly snapshot = (): DiagramState => this.state;

  /** The key moments with their positions, for the row of markers. */
  readonly markers = {
    current: (): readonly PlacedTimelineMarker[] => this.placed,
    subscribe: (listener: () => void) => {
      this.onMarks.add(listener);
      return () => this.onMarks.delete(listener);
    },
  };

  readonly refs = {
    sheet: (element: HTMLElement | null) => {
      this.sheet?.end();
      this.sheet = element === null ? null : new DisplayListCanvas(element);
    },
    head: (element: HTMLElement | null) => {
      this.head = element;
      this.placeHead();
    },
  };

  get eventTable(): EventTable {
    return this.reader.eventTable;
  }

  show(screen: DiagramViewport): void {
    const isFirst = this.view === null;
    this.screen = screen;
    if (isFirst) this.view = this.firstView();
    this.refresh();
    if (isFirst) this.reveal();
  }

  /** The actions that keyboard shortcuts can perform. */
  control(): DiagramKeyboardActions {
    const driver = this;
    return {
      zoom: (direction) => this.zoomAtHead(direction > 0 ? 0.5 : 2),
      showAll: () => this.showAll(),
      fold: () => this.fold(),
      light: (side) => this.light(side),
      get canHighlight() {
        return driver.state.chosen !== null;
      },
    };
  }

  // Navigation

  pan(pixels: number): void {
    this.look((view, quiet, width) => panViewport(view, quiet, width, pixels, this.trace.horizon));
  }

  /** @param x pixels from the left edge of the canvas */
  zoom(factor: number, x: number): void {
    const left = this.scene?.axis.left ?? 0;
    this.look((view, quiet, width) => zoomViewport(view, quiet, width, factor, x - left));
  }

  zoomAtHead(factor: number): void {
    if (this.scene === null) return;
    const { axis } = this.scene;
    const x = timeToX(axis, this.time);
    this.zoom(factor, x >= axis.left && x <= axis.right ? x : (axis.left + axis.right) / 2);
  }

  showAll(): void {
    this.look((_, quiet, width) =>
      viewportOfRange({ from: 0, to: Math.max(20_000, this.trace.horizon) }, quiet, width),
    );
  }

  centerPlayhead(): void {
    this.moveTo(0.5);
  }

  fold(): void {
    const { scene } = this;
    if (this.state.folds === 0 && !this.state.isFolded) return;
    const isWhole = scene !== null && scene.axis.from < 1000 && scene.axis.to >= this.trace.horizon;
    this.state = { ...this.state, isFolded: !this.state.isFolded };
    if (isWhole) this.showAll();
    else this.refresh();
    this.reveal();
    this.settle();
  }

  private moveTo(part: number): void {
    if (this.scene === null) return;
    const { axis } = this.scene;
    this.pan(timeToX(axis, this.time) - (axis.left + part * (axis.right - axis.left)));
  }

  private look(change: (view: TimeViewport, quiet: readonly TimeWindow[], width: number) => TimeViewport): void {
    if (this.view === null || this.scene === null) return;
    const { left, right } = this.scene.axis;
    this.view = change(this.view, this.folded(), right - left);
    this.paint();
  }

  /** The initial view, which shows up to 1.2 seconds near the play head, or the whole run if it's shorter. */
  private firstView(): TimeViewport {
    const span = Math.min(1_200_000, Math.max(260_000, this.trace.horizon * 1.06));
    return { from: Math.max(0, Math.min(this.store.time() - span * 0.8, this.trace.horizon * 1.06 - span)), span };
  }

  // Selection

  /**
   * Selects the event in a row, or clears the selection if `row` is -1. `key` is the message that was clicked, if any.
   */
  choose(row: number, key: number | null = null): void {
    const chosen = row < 0 ? null : { seq: this.eventTable.seqOf(row), key };
    const light = chosen === null ? NO_CAUSAL_HIGHLIGHT : this.state.light;
    this.state = { ...this.state, chosen, light };
    this.coneCount = -1;
    this.paint();
    this.settle();
    // An open panel would cover the event's details.
    if (chosen !== null) this.store.showPanel(null);
  }

  light(side: keyof CausalHighlightMode): void {
    if (this.state.chosen === null) return;
    this.state = { ...this.state, light: { ...this.state.light, [side]: !this.state.light[side] } };
    this.coneCount = -1;
    this.paint();
    this.settle();
  }

  get row(): number {
    return this.state.chosen === null ? -1 : this.eventTable.rowOf(this.state.chosen.seq);
  }

  /** The event or message at a point. */
  at(point: Point): DiagramHit {
    return this.scene === null ? NO_DIAGRAM_HIT : hitTestDiagram(this.eventTable, this.scene, point);
  }

  /** Handles a click. It selects the event or message at the point, or clears the selection, and seeks there. */
  press(point: Point): void {
    if (this.scene === null) return;
    const { message, row } = this.at(point);
    const { events, messages } = this.eventTable;
    if (row >= 0) {
      this.choose(row);
      this.goTo(events.at[row]);
    } else if (message >= 0) {
      const { ending, origin, key } = messages;
      this.choose(ending[message] >= 0 ? ending[message] : origin[message], key[message]);
      this.goTo(xToTime(this.scene.axis, point.x));
    } else {
      this.choose(-1);
      this.goTo(xToTime(this.scene.axis, point.x));
    }
  }

  /** Seeks to a time and pauses. */
  goTo(time: number): void {
    this.store.pause();
    this.store.seek(Math.max(0, Math.min(time, this.trace.horizon)));
  }

  scrub(x: number): void {
    if (this.scene === null) return;
    const { axis } = this.scene;
    this.goTo(xToTime(axis, Math.min(axis.right, Math.max(axis.left, x))));
  }

  /** Highlights a message, or none if `message` is -1. */
  hover(message: number): void {
    if (message === this.hovered) return;
    this.hovered = message;
    this.paint();
  }

  // Updates from the run

  private get trace() {
    return this.store.getState().session.trace;
  }

  private catchUp(): void {
    const before = this.state.chosen;
    const { trace } = this;
    if (trace !== this.observedTrace) {
      this.observedTrace = trace;
      const isValid = this.reader.follow(trace);
      // After the run changes, the selected event may no longer exist.
      if (before !== null && (!isValid || this.row < 0)) {
        this.state = { ...this.state, chosen: null, light: NO_CAUSAL_HIGHLIGHT };
      }
      this.coneCount = -1;
      this.quietState = '';
    }
    this.reader.read();
    this.refresh();
  }

  private moveHead(time: number): void {
    const { scene } = this;
    const isJump = Math.abs(time - this.time) > (this.view?.span ?? 0) * 0.1 || time < this.time;
    const wasInside = scene === null || (this.time >= scene.axis.from && this.time <= scene.axis.to);
    this.time = time;
    if (isJump || !this.store.getState().playback.playing) this.reveal();
    else if (wasInside && scene !== null && this.part() > SCROLL_AT) this.moveTo(NEAR);
    if (this.isLate()) this.catchUp();
    this.placeHead();
  }

  /**
   * Whether a repaint is due, because the play head has passed the painted part and the last repaint was long enough
   * ago.
   */
  private isLate(): boolean {
    if (this.scene === null) return false;
    const { axis, known } = this.scene;
    return (
      timeToX(axis, this.time) - timeToX(axis, known) >= 4 && performance.now() - this.paintedAt >= REPAINT_INTERVAL_MS
    );
  }

  /** The play head's position in the plot, which is between 0 and 1 while it's visible. */
  private part(): number {
    if (this.scene === null) return 0;
    const { axis } = this.scene;
    return (timeToX(axis, this.time) - axis.left) / (axis.right - axis.left);
  }

  private reveal(): void {
    const part = this.part();
    if (part < -0.001) this.moveTo(0.25);
    else if (part > 1.001) this.moveTo(0.75);
  }

  private placeHead(): void {
    if (this.scene === null || this.head === null) return;
    const { axis } = this.scene;
    const { playing } = this.store.getState().playback;
    // During playback, keep the play head at the end of the lines that have been drawn so far.
    const x = timeToX(axis, playing ? Math.min(this.time, this.seen) : this.time);
    this.head.style.transform = `translateX(${Math.round(x * 4) / 4}px)`;
    this.head.toggleAttribute('data-away', x < axis.left - 1 || x > axis.right + 1);
  }

  // Painting

  /** Virtual microseconds per pixel. */
  private scaleOf({ axis }: SpacetimeScene): number {
    return (this.view?.span ?? 0) / (axis.right - axis.left);
  }

  private folded(): readonly TimeWindow[] {
    return this.state.isFolded ? this.quiet : [];
  }

  /** Updates the quiet periods and the clients if they may have changed, and then repaints. */
  private refresh(): void {
    const { events, until } = this.eventTable;
    const { playing } = this.store.getState().playback;
    const state = `${events.count} ${until} ${playing}`;
    if (this.quietState !== state) {
      this.quietState = state;
      this.quiet = heartbeatOnlyPeriods(this.eventTable, !playing);
      this.clients = clientIdsIn(this.eventTable);
    }
    this.paint();
  }

  private paint(): void {
    const { screen, view, sheet } = this;
    if (screen === null || view === null || sheet === null || screen.width === 0 || screen.height === 0) return;
    const { trace } = this;
    const layout = spacetimeLayout(screen.width, screen.height, laneCount(trace.run), this.clients);
    const quiet = this.folded();
    this.isCovered = this.reader.cover(foldedTimeAxis(view, quiet, layout.left, layout.right));
    const { eventTable } = this;
    const scene = spacetimeScene({ trace, eventTable, view, layout, quiet });
    this.scene = scene;
    this.paintedAt = performance.now();
    const { row } = this;
    this.findCone(row);
    const strong = messagesOfEvent(eventTable, row, this.state.chosen?.key ?? null);
    if (this.hovered >= 0) strong.add(this.hovered);
    const pen = new DisplayListRecorder();
    drawSpacetime(pen, scene, {
      palette: screen.palette,
      ratio: screen.ratio,
      foldText: screen.foldText,
      tickText: screen.tickText,
      chosen: diagramEventPosition(eventTable, scene, row),
      strong,
      lit: this.cone === null ? null : highlightsOfCausalCone(eventTable, scene, this.cone),
    });
    const [width, height] = [Math.round(screen.width * screen.ratio), Math.round(screen.height * screen.ratio)];
    sheet.show(pen.sketch(width, height), () => {
      this.seen = scene.known;
      this.placeHead();
    });
    this.notifyMarks(scene.marks);
    this.settleSoon();
  }

  /** Updates the components around the canvas once the view is still, or at intervals during playback. */
  private settleSoon(): void {
    const { playing } = this.store.getState().playback;
    if (playing && this.rest !== undefined) return;
    clearTimeout(this.rest);
    this.rest = setTimeout(
      () => {
        this.rest = undefined;
        this.settle();
      },
      playing ? PLAYING_REST : SETTLE_MS,
    );
  }

  private findCone(row: number): void {
    const { count } = this.eventTable.events;
    if (this.coneCount === count) return;
    this.coneCount = count;
    this.cone = causalConeOf(this.eventTable, row, this.state.light);
  }

  private notifyMarks(marks: readonly PlacedTimelineMarker[]): void {
    this.placed = marks;
    for (const listener of this.onMarks) listener();
  }

  private settle(): void {
    const { scene, cone, eventTable } = this;
    if (scene === null) return;
    const { at, count } = eventTable.events;
    const rows = [lowerBound(at, count, scene.axis.from), lowerBound(at, count, scene.axis.to + 1)] as const;
    this.state = {
      ...this.state,
      past: cone?.past?.size ?? null,
      future: cone?.future?.size ?? null,
      folds: axisFoldsAtScale(this.quiet, this.scaleOf(scene)).length,
      hiddenHeartbeats: scene.hiddenHeartbeats,
      hiddenOthers: scene.hiddenOthers,
      isReading: this.reader.isReading,
      known: count,
      isCovered: this.isCovered,
      isPart: eventTable.since > 0 || eventTable.until < this.trace.horizon,
      rows,
      showsHeartbeats: scene.hiddenHeartbeats === 0 && scene.folds.length === 0,
      scene,
    };
    for (const listener of this.listeners) listener();
  }
}

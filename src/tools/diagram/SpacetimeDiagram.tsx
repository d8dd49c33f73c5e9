import { elementScale } from '../../ui/css-zoom-rect-patch';
import './diagram.css';
import { type RefObject, useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { DIAGRAM_TEXTS, useTexts } from '../../i18n';
import type { SpacetimeDrawOptions } from '../../picture/diagram/spacetime-drawing';
import { listenToPointers, pinchZoomFactor, wheelZoomFactor } from '../../picture/gestures/pointer-gestures';
import type { Point } from '../../picture/primitives/geometry';
import {
  TimelineMarkerButtons,
  TimelineSlider,
  TimelineTooltip,
  type TimelineTooltipState,
} from '../../picture/timeline/TimelineParts';
import { useCanvasPalette } from '../../picture/timeline/timeline-hooks';
import type { PlacedTimelineMarker } from '../../picture/timeline/timeline-lanes';
import { useAppState, useAppStore } from '../../store';
import { registerDiagramControl } from '../../store/active-diagram-registry';
import { useFrameSource } from '../../store/playback/frame-source-hooks';
import { Button, Icon, IconButton, useSize } from '../../ui';
import { useLatest } from '../../ui/useLatest';
import { SpacetimeDiagramController } from './diagram-controller';
import type { DiagramState } from './diagram-state';
import { messageLineTexts } from './diagram-texts';
import { EventList } from './EventList';
import { SelectedEventDetails } from './SelectedEventDetails';

/** The space-time diagram with its tools, the selected event, and the list of visible events. */
export function SpacetimeDiagram() {
  const store = useAppStore();
  const [driver] = useState(() => new SpacetimeDiagramController(store));
  useEffect(() => driver.start(), [driver]);
  useEffect(() => registerDiagramControl(driver.control()), [driver]);
  const state = useSyncExternalStore(driver.subscribe, driver.snapshot);
  const texts = useTexts(DIAGRAM_TEXTS);
  return (
    <section className="diagram" aria-label={texts.title}>
      <DiagramTools driver={driver} state={state} />
      <Picture driver={driver} state={state} />
      <div className="diagram__side">
        <SelectedEventDetails driver={driver} state={state} />
        <EventList driver={driver} state={state} />
      </div>
    </section>
  );
}

interface PictureProps {
  readonly driver: SpacetimeDiagramController;
  readonly state: DiagramState;
}

/** The canvas with its interactive and accessible overlay. */
function Picture({ driver, state }: PictureProps) {
  const texts = useTexts(DIAGRAM_TEXTS);
  const page = useTexts();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const palette = useCanvasPalette(box);
  const [tip, setTip] = useState<TimelineTooltipState | null>(null);
  const source = useFrameSource();
  const trace = useAppState(({ session }) => session.trace);
  const { quiet } = texts;
  const { units } = page.tables.timeline;
  useEffect(() => {
    const { current } = box;
    if (current === null || size === null || palette === null) return;
    const tickText: SpacetimeDrawOptions['tickText'] = (text, unit, isFirst) =>
      isFirst && units[unit] !== '' ? `${text} ${units[unit]}` : text;
    const ratio = (window.devicePixelRatio || 1) * elementScale(current);
    driver.show({ width: size.width, height: size.height, palette, ratio, foldText: quiet, tickText });
  }, [driver, size, palette, quiet, units]);
  useDiagramPointer(box, driver, (point, message) =>
    setTip(
      point === null || message < 0
        ? null
        : {
            ...point,
            text: texts.facts(messageLineTexts(trace, driver.eventTable, message, texts, page.stage)),
          },
    ),
  );
  const { scene } = state;
  const layout = scene?.layout ?? null;
  const tipOf = (mark: PlacedTimelineMarker | null) =>
    setTip(
      mark === null
        ? null
        : {
            x: mark.x,
            y: layout?.marks ?? 0,
            text: page.tables.timeline.mark({ ...mark.mark, others: mark.others }),
          },
    );
  return (
    <div ref={box} className="diagram__picture timeline" data-rows={state.isReading ? undefined : state.known}>
      <div ref={driver.refs.sheet} className="diagram__canvas" />
      {layout === null || scene === null ? null : (
        <>
          <div className="timeline-names" style={{ width: layout.left - 22 }}>
            {layout.lanes.map((y, i) => (
              <span key={y} style={{ top: y }}>
                {texts.place(i < layout.servers ? i + 1 : -layout.clients[i - layout.servers])}
              </span>
            ))}
          </div>
          <TimelineMarkerButtons driver={driver} y={layout.marks} onSeek={(time) => driver.goTo(time)} onTip={tipOf} />
          <svg className="timeline-ticks" width={layout.width} height={layout.height} aria-hidden="true">
            <line
              x1={layout.left}
              x2={layout.right}
              y1={layout.scrubber}
              y2={layout.scrubber}
              className="diagram__track"
            />
          </svg>
          <div ref={driver.refs.head} className="timeline-head" style={{ height: layout.scrubber }}>
            <TimelineSlider
              source={source}
              trace={trace}
              span={scene.axis.to - scene.axis.from}
              onSeek={(time) => driver.goTo(time)}
              onZoom={(factor) => driver.zoomAtHead(factor)}
            />
          </div>
          {tip === null ? null : <TimelineTooltip tip={tip} layout={layout} />}
        </>
      )}
    </div>
  );
}

// Handles the pointer, wheel, and pinch. Dragging pans, the strip below seeks, and a click seeks and selects.

/** A press counts as a click if the pointer moves less than this many pixels. */
const CLICK_TOLERANCE_PX = 4;

type OnHover = (point: Point | null, message: number) => void;

/** @param onHover receives the hovered message, or -1 for none */
function useDiagramPointer(
  box: RefObject<HTMLElement | null>,
  driver: SpacetimeDiagramController,
  onHover: OnHover,
): void {
  const latest = useLatest(onHover);
  useEffect(
    () => (box.current === null ? undefined : listen(box.current, driver, (...args) => latest.current(...args))),
    [box, driver],
  );
}

interface Finger {
  readonly start: Point;
  at: Point;
  moved: boolean;
  readonly scrubs: boolean;
}

function listen(element: HTMLElement, driver: SpacetimeDiagramController, onHover: OnHover): () => void {
  const fingers = new Map<number, Finger>();
  const hover = (point: Point | null) => {
    const message = point === null ? -1 : driver.at(point).message;
    driver.hover(message);
    onHover(point, message);
  };
  return listenToPointers(element, 'button', {
    down(id, at) {
      const marks = driver.snapshot().scene?.layout.marks ?? Number.POSITIVE_INFINITY;
      const scrubs = at.y > marks + 12;
      fingers.set(id, { start: at, at, moved: false, scrubs });
      hover(null);
      if (scrubs && fingers.size === 1) driver.scrub(at.x);
    },
    move(id, at) {
      const finger = fingers.get(id);
      if (finger === undefined) return;
      const before = finger.at;
      finger.at = at;
      finger.moved ||= Math.hypot(at.x - finger.start.x, at.y - finger.start.y) >= CLICK_TOLERANCE_PX;
      const other = [...fingers].find(([one]) => one !== id)?.[1];
      if (other !== undefined) {
        other.moved = true;
        driver.zoom(pinchZoomFactor(before.x - other.at.x, at.x - other.at.x), (at.x + other.at.x) / 2);
      } else if (finger.scrubs) driver.scrub(at.x);
      else if (finger.moved) driver.pan(before.x - at.x);
    },
    up(id, isPress) {
      const finger = fingers.get(id);
      fingers.delete(id);
      if (isPress && finger?.moved === false && !finger.scrubs) driver.press(finger.at);
    },
    hover,
    wheel(event, unit, x) {
      const sideways = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.deltaY;
      if (event.ctrlKey || event.metaKey) driver.zoom(wheelZoomFactor(event.deltaY * unit), x);
      else driver.pan(sideways * unit);
      return false;
    },
  });
}

interface DiagramToolsProps {
  readonly driver: SpacetimeDiagramController;
  readonly state: DiagramState;
}

/** Buttons for closing, zooming, folding, and highlighting causes and effects. */
function DiagramTools({ driver, state }: DiagramToolsProps) {
  const store = useAppStore();
  const texts = useTexts(DIAGRAM_TEXTS);
  const { keyName } = useTexts();
  const { light, chosen, isFolded, folds } = state;
  const hidden = state.isCovered ? texts.hidden(state.hiddenHeartbeats, state.hiddenOthers) : texts.elsewhere;
  const note = state.isReading ? texts.reading : hidden;
  return (
    <fieldset className="diagram__tools" aria-label={texts.tools}>
      <IconButton
        tip="start"
        label={texts.back}
        hint={keyName('Escape')}
        icon={<Icon name="close" />}
        onClick={() => store.showSideView(null)}
      />
      <h2 className="diagram__title">{texts.title}</h2>
      <span className="diagram__zoom">
        <IconButton
          label={texts.zoomOut}
          hint="−"
          icon={<ToolIcon d="M3 8h10" />}
          onClick={() => driver.zoomAtHead(2)}
        />
        <IconButton
          label={texts.zoomIn}
          hint="+"
          icon={<ToolIcon d="M3 8h10M8 3v10" />}
          onClick={() => driver.zoomAtHead(0.5)}
        />
        <Button variant="plain" onClick={() => driver.showAll()} title={keyName('0')}>
          {texts.whole}
        </Button>
        <Button variant="plain" onClick={() => driver.centerPlayhead()}>
          {texts.here}
        </Button>
      </span>
      {(folds > 0 || isFolded) && (
        <Button aria-pressed={isFolded} onClick={() => driver.fold()} title={keyName('Shift+f')}>
          {texts.fold(folds)}
        </Button>
      )}
      {chosen !== null && (
        <span className="diagram__cones">
          {(['past', 'future'] as const).map((side) => (
            <Button
              key={side}
              aria-pressed={light[side]}
              onClick={() => driver.light(side)}
              title={side === 'past' ? '<' : '>'}
            >
              {texts[side]}
            </Button>
          ))}
        </span>
      )}
      <p className="diagram__hidden" role="status" title={note}>
        {note}
      </p>
    </fieldset>
  );
}

function ToolIcon({ d }: { readonly d: string }) {
  return (
    <svg
      width="16"
      height="16"
      viewBox="0 0 16 16"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.8"
      aria-hidden="true"
    >
      <path d={d} />
    </svg>
  );
}

/** The controls that are drawn over the stage: drag handles and each leader's + button. */
import './board-handles.css';
import { type KeyboardEvent, type ReactNode, useRef } from 'react';
import type { BoardMove } from '../../engine/board';
import type { ServerId } from '../../engine/cluster-model';
import { clamp } from '../../engine/utils';
import { useTexts } from '../../i18n';
import type { Mark } from '../../picture/marks/mark-types';
import { type Box, interpolatePoint, type Point, type QuadraticCurve, toward } from '../../picture/primitives/geometry';
import { arrowHeadPath, curvePath } from '../../picture/primitives/svg-paths';
import type { StageLayout } from '../../picture/stage/layout/stage-layout';
import { reachOf } from '../../picture/stage/pointer/server-at';
import type { LogColumns } from '../../picture/table/log-columns';
import type { BoardGesture } from './useBoardGesture';
import { useServerDrag } from './useServerDrag';
import { writeHandleBox } from './write-handle-box';

export interface BoardHandlesProps {
  readonly layout: StageLayout;
  readonly columns: LogColumns;
  /** The stage's marks, which the + buttons need to avoid covering a label. */
  readonly marks: readonly Mark[];
  readonly gesture: BoardGesture;
  /** Whether a drag may start at a server. */
  readonly canSend: (id: ServerId) => boolean;
  /** The leaders that get a + button, and where their logs end. */
  readonly writable: readonly { readonly id: ServerId; readonly lastIndex: number }[];
  /** In an embed, only the selected server takes a vertical swipe from the page. */
  readonly selected?: ServerId | null;
  /** Makes each server a button with this name. Leave it out where clicking a server does something else. */
  readonly tapLabelOf?: (id: ServerId) => string;
  /** Draws a label beside the arrow. */
  readonly label?: (way: QuadraticCurve) => ReactNode;
  /** A move to suggest. */
  readonly guide?: BoardMove | null;
  /**
   * Whether a move is being animated. The + buttons then become invisible but stay in place, so they keep the focus.
   */
  readonly isPlaying?: boolean;
}

export function BoardHandles(props: BoardHandlesProps) {
  const { layout, columns, marks, gesture, canSend, writable, tapLabelOf, label, guide, isPlaying, selected } = props;
  const { byHand } = useTexts().app;
  const group = useRef<SVGGElement>(null);
  const pointer = useServerDrag(group, { layout, gesture, canSend, selected });
  const { from, to } = gesture;
  const lookOf = (id: ServerId) => {
    if (from === null)
      return guide && guide.type !== 'write' && id === ('from' in guide ? guide.from : guide.server) ? 'is-target' : '';
    return id === from || id === to ? 'is-chosen' : 'is-target';
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const id = Number(event.key);
    if (event.key === 'Escape' && from !== null) gesture.begin(null);
    else if (tapLabelOf && layout.seating.includes(id) && !event.ctrlKey && !event.metaKey && !event.altKey)
      gesture.tap(id);
    else return;
    event.stopPropagation();
  };
  const way =
    from === null ? null : to === null ? pointer && wayTo(layout, from, pointer) : layout.wayBetween(from, to);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys come from the buttons inside.
    <g ref={group} className={`board-handles${isPlaying ? ' is-playing' : ''}`} onKeyDown={onKeyDown}>
      <rect className="board-handles__frame" {...layout.size} />
      {from === null && guide?.type === 'talk' && <Arrow way={layout.wayBetween(guide.from, guide.to)} isGuide />}
      {way && <Arrow way={way} />}
      {layout.seating.map((id) => {
        const { x, y } = layout.seats[id - 1];
        const ring = <circle className={`board-handles__ring ${lookOf(id)}`} cx={x} cy={y} r={layout.r + 3} />;
        if (!tapLabelOf) return <g key={id}>{ring}</g>;
        return (
          <Handle
            key={id}
            label={tapLabelOf(id)}
            isPressed={id === from}
            onPress={() => gesture.tap(id)}
            onPoint={(isOver) => pointer === null && gesture.pointAt(isOver ? id : null)}
          >
            <circle cx={x} cy={y} r={reachOf(layout)} />
            {ring}
          </Handle>
        );
      })}
      {writable.map(({ id, lastIndex }) => {
        if (layout.logs === null || !layout.seating.includes(id)) return null;
        const box =
          writeHandleBox({ layout, columns, marks }, id, lastIndex) ??
          // Where a tap on a server doesn't open its menu, + is the only way to write.
          (tapLabelOf && writeHandleBox({ layout, columns, marks: [] }, id, lastIndex));
        if (!box || (layout.machines && box.x + box.width > layout.machines.start)) return null;
        const isGuided = guide?.type === 'write' && guide.server === id;
        return (
          <Handle
            key={`write ${id}`}
            label={byHand.write(id)}
            onPress={() => gesture.make({ type: 'write', server: id })}
          >
            <TouchTarget box={box} layout={layout} awayFrom={layout.seats[id - 1]} />
            <g className={`board-handles__button${isGuided ? ' is-target' : ''}`}>
              <title>{byHand.write(id)}</title>
              <rect {...box} rx={6} />
              <path d={`M${box.x + box.width / 2 - 7} ${box.y + box.height / 2}h14m-7 -7v14`} />
            </g>
          </Handle>
        );
      })}
      {way && label?.(way)}
    </g>
  );
}

function wayTo({ seats, r }: StageLayout, from: ServerId, b: Point): QuadraticCurve {
  const a = toward(seats[from - 1], b, r + 5);
  return { a, control: interpolatePoint(a, b), b };
}

const Arrow = ({ way, isGuide }: { readonly way: QuadraticCurve; readonly isGuide?: boolean }) => (
  <g className={`board-handles__arrow${isGuide ? ' is-guide' : ''}`}>
    <path d={curvePath(way)} />
    <path d={arrowHeadPath(way)} />
  </g>
);

const FINGER = 44;

/** Enlarges a button for a finger. It grows away from its server, so that a tap there still selects the server. */
function TouchTarget({ box, layout, awayFrom }: { box: Box; layout: StageLayout; awayFrom: Point }) {
  const [width, height] = [Math.max(FINGER, box.width), Math.max(FINGER, box.height)];
  const start = (from: number, length: number, wanted: number, server: number, room: number) => {
    const share = server < from ? 0 : server > from + length ? 1 : 0.5;
    return clamp(from - share * (wanted - length), 0, room - wanted);
  };
  const x = start(box.x, box.width, width, awayFrom.x, layout.size.width);
  const y = start(box.y, box.height, height, awayFrom.y, layout.size.height);
  return <path className="board-handles__touch" d={`M${x} ${y}h${width}v${height}H${x}z`} />;
}

interface HandleProps {
  readonly label: string;
  readonly isPressed?: boolean;
  readonly onPress: () => void;
  /** Called when the pointer or the focus enters or leaves the handle. */
  readonly onPoint?: (isOver: boolean) => void;
  readonly children: ReactNode;
}

function Handle({ label, isPressed, onPress, onPoint, children }: HandleProps) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button.
    <g
      role="button"
      tabIndex={0}
      aria-label={label}
      aria-pressed={isPressed}
      // A click must not take the focus, so that a presenter's remote still changes the slides.
      onMouseDown={(event) => event.preventDefault()}
      onClick={(event) => {
        event.stopPropagation();
        onPress();
      }}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        event.stopPropagation();
        onPress();
      }}
      onPointerEnter={() => onPoint?.(true)}
      onPointerLeave={() => onPoint?.(false)}
      onFocus={() => onPoint?.(true)}
      onBlur={() => onPoint?.(false)}
    >
      {children}
    </g>
  );
}

/** The controls that are drawn over the stage: a drag handle on each server, and a + button after each leader's log. */
import './board-handles.css';
import { type KeyboardEvent, type ReactNode, useRef } from 'react';
import type { BoardMove } from '../../engine/board';
import type { ServerId } from '../../engine/cluster-model';
import { useTexts } from '../../i18n';
import type { Mark } from '../../picture/marks/mark-types';
import {
  estimateTextWidth,
  interpolatePoint,
  type Point,
  type QuadraticCurve,
  toward,
} from '../../picture/primitives/geometry';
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
  /** Makes each server a button with this name. Leave it out where clicking a server does something else. */
  readonly tapLabelOf?: (id: ServerId) => string;
  /** Shown beside the arrow. */
  readonly label?: string | null;
  /** A move to suggest. */
  readonly guide?: BoardMove | null;
  /**
   * Whether a move is being animated. The + buttons then become invisible but stay in place, so they keep the focus.
   */
  readonly isPlaying?: boolean;
}

export function BoardHandles(props: BoardHandlesProps) {
  const { layout, columns, marks, gesture, canSend, writable, tapLabelOf, label, guide, isPlaying } = props;
  const { byHand } = useTexts().app;
  const group = useRef<SVGGElement>(null);
  const pointer = useServerDrag(group, { layout, gesture, canSend });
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
        const box = writeHandleBox({ layout, columns, marks }, id, lastIndex);
        if (layout.machines && box.x + box.width > layout.machines.left) return null;
        const isGuided = guide?.type === 'write' && guide.server === id;
        return (
          <Handle
            key={`write ${id}`}
            label={byHand.write(id)}
            onPress={() => gesture.make({ type: 'write', server: id })}
          >
            <g className={`board-handles__write${isGuided ? ' is-target' : ''}`}>
              <title>{byHand.write(id)}</title>
              <rect {...box} rx={6} />
              <path d={`M${box.x + box.width / 2 - 7} ${box.y + box.height / 2}h14m-7 -7v14`} />
            </g>
          </Handle>
        );
      })}
      {way && label && <Label text={label} way={way} layout={layout} />}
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

/** Sits beside the arrow if it can do so without covering either end, and otherwise above or below them. */
function Label({ text, way, layout: { size, sizes, r } }: { text: string; way: QuadraticCurve; layout: StageLayout }) {
  const font = Math.min(sizes.cause + 1, (size.width - 24) / estimateTextWidth(text, 1));
  const [width, height] = [estimateTextWidth(text, font) + 16, font + 12];
  const { a, b } = way;
  const middle = interpolatePoint(interpolatePoint(a, b), way.control);
  const centered = Math.max(0, Math.min(size.width - width, middle.x - width / 2));
  const beside = Math.abs(b.y - a.y) < r + height ? [] : [middle.x + 12, middle.x - 12 - width];
  const places = [
    ...beside.map((x) => ({ x, y: middle.y - height / 2 })),
    { x: centered, y: Math.min(a.y, b.y) - 2 * r - height },
  ];
  const { x, y } = places.find(({ x, y }) => x >= 0 && x + width <= size.width && y >= 0) ?? {
    x: centered,
    y: Math.min(size.height - height, Math.max(a.y, b.y) + 1.5 * r),
  };
  return (
    <g className="board-handles__label" transform={`translate(${x} ${y})`}>
      <rect width={width} height={height} rx={8} />
      <text x={width / 2} y={height / 2 + font * 0.35} fontSize={font}>
        {text}
      </text>
    </g>
  );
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

/** The controls that are drawn over the stage: a drag handle on each server, and a + button after each leader's log. */
import './board-handles.css';
import { type KeyboardEvent, type ReactNode, useRef } from 'react';
import { type BoardMove, talkKindOf } from '../../engine/board';
import type { ServerId } from '../../engine/cluster-model';
import type { ServerHost } from '../../engine/sim';
import { BOARD_TEXTS, useTexts } from '../../i18n';
import type { Mark } from '../../picture/marks/mark-types';
import { interpolatePoint, type Point, type QuadraticCurve, toward } from '../../picture/primitives/geometry';
import { arrowHeadPath, curvePath } from '../../picture/primitives/svg-paths';
import type { StageLayout } from '../../picture/stage/layout/stage-layout';
import type { LogColumns } from '../../picture/table/log-columns';
import { moveInWords } from './puzzle-words';
import type { BoardGesture } from './useBoardGesture';
import { reachOf, useServerDrag } from './useServerDrag';
import { writeHandleBox } from './write-handle-box';

export interface BoardHandlesProps {
  readonly layout: StageLayout;
  readonly columns: LogColumns;
  /** The stage's marks, which the + buttons need to avoid covering a label. */
  readonly marks: readonly Mark[];
  readonly hosts: readonly ServerHost[];
  readonly gesture: BoardGesture;
  /**
   * Set `hasTaps` to false if clicking a server already does something else, and `hasWrites` if clicking the end of a
   * log does. Dragging always works.
   */
  readonly hasTaps?: boolean;
  readonly hasWrites?: boolean;
  /** A move to suggest. */
  readonly guide?: BoardMove | null;
  /**
   * Whether a move is being animated. The + buttons then become invisible but stay in place, so they keep the focus.
   */
  readonly isPlaying?: boolean;
}

export function BoardHandles(props: BoardHandlesProps) {
  const { layout, columns, marks, hosts, gesture, guide, hasTaps = true, hasWrites = true, isPlaying } = props;
  const texts = useTexts(BOARD_TEXTS);
  const group = useRef<SVGGElement>(null);
  const seated = layout.seating.flatMap((id) => hosts[id - 1] ?? []);
  const running = seated.filter(({ status }) => status === 'up');
  const [senders, receivers] = [running, seated].map((some) => some.map(({ id }) => id));
  const pointer = useServerDrag(group, { layout, gesture, senders, receivers });
  const { from, to } = gesture;
  const labelOf = (host: ServerHost) =>
    from === null || from === host.id
      ? texts.choose(talkKindOf(host, host.id), host.id)
      : moveInWords({ type: 'talk', from, to: host.id }, hosts, texts);
  const lookOf = (id: ServerId) => {
    if (from === null)
      return guide && guide.type !== 'write' && id === ('from' in guide ? guide.from : guide.server) ? 'is-target' : '';
    return id === from || id === to ? 'is-chosen' : 'is-target';
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const id = Number(event.key);
    if (event.key === 'Escape' && from !== null) gesture.begin(null);
    else if (hasTaps && receivers.includes(id) && !event.ctrlKey && !event.metaKey && !event.altKey) gesture.tap(id);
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
      {seated.map((host) => {
        const { id } = host;
        const { x, y } = layout.seats[id - 1];
        const ring = <circle className={`board-handles__ring ${lookOf(id)}`} cx={x} cy={y} r={layout.r + 3} />;
        if (!hasTaps) return <g key={id}>{ring}</g>;
        return (
          <Handle
            key={id}
            label={labelOf(host)}
            isPressed={id === from}
            onPress={() => gesture.tap(id)}
            onPoint={(isOver) => pointer === null && gesture.pointAt(isOver ? id : null)}
          >
            <circle cx={x} cy={y} r={reachOf(layout)} />
            {ring}
          </Handle>
        );
      })}
      {running.map(({ id, server }) => {
        if (!hasWrites || server.role !== 'leader' || layout.logs === null) return null;
        const box = writeHandleBox({ layout, columns, marks }, id, server.log.index);
        if (layout.machines && box.x + box.width > layout.machines.left) return null;
        const isGuided = guide?.type === 'write' && guide.server === id;
        return (
          <Handle
            key={`write ${id}`}
            label={texts.actions.write(id)}
            onPress={() => gesture.make({ type: 'write', server: id })}
          >
            <g className={`board-handles__write${isGuided ? ' is-target' : ''}`}>
              <title>{texts.actions.write(id)}</title>
              <rect {...box} rx={6} />
              <path d={`M${box.x + box.width / 2 - 7} ${box.y + box.height / 2}h14m-7 -7v14`} />
            </g>
          </Handle>
        );
      })}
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

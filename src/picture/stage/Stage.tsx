import '../primitives/symbols.css';
import '../marks/marks.css';
import './stage.css';
import { type PointerEvent, type ReactNode, useEffect, useRef } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import { useSize } from '../../ui/useSize';
import { preventTouchScroll } from '../gestures/prevent-touch-scroll';
import { MarkView } from '../marks/MarkView';
import type { Mark } from '../marks/mark-types';
import { distance, roundToTenth, type Size } from '../primitives/geometry';
import { formatSvgPoint } from '../primitives/svg-paths';
import { useTextScale } from '../primitives/useTextScale';
import type { LogColumns } from '../table/log-columns';
import type { StageLayout } from './layout/stage-layout';
import { lookOf } from './looks';
import { markAt } from './pointer/pointed-mark';
import { pointOnStage, usePartitionGesture } from './pointer/usePartitionGesture';
import { type PointHandler, useStageEvents } from './pointer/useStageEvents';
import type { StageSelectionTarget } from './scene/decision-to-show';
import type { StageOptions } from './scene/stage-instant';
import { stagePicture } from './stage-picture';
import type { StageAnimation, StageMoment } from './stage-view';

export interface StageProps extends StageMoment, Omit<StageOptions, 'size'> {
  /** The step animation that's playing, or null for a still picture. */
  readonly animation?: StageAnimation | null;
  /** The size in pixels. By default, the stage fills its parent. */
  readonly size?: Size;
  /** The least magnification for a stage of this size. */
  readonly leastScale?: (size: Size) => number;
  /** Called when the selection changes. Without this handler, nothing on the stage can be selected. */
  readonly onSelect?: (target: StageSelectionTarget | null) => void;
  /** Opens the menu of a server or message; `anchor` is its position on the screen. */
  readonly onMenu?: (target: StageSelectionTarget, anchor: DOMRect) => void;
  /** When this is set, dragging across the stage draws a partition. It's called with the servers on each side. */
  readonly onCut?: (groups: ServerId[][]) => void;
  /** Like `onCut`, but clicks still work as usual. This only applies to the ring. */
  readonly onDragCut?: (groups: ServerId[][]) => void;
  /** Called with the mark that the reader points at, taps, or focuses. */
  readonly onPoint?: PointHandler;
  /** Content to draw above all the marks, in the layout's coordinates, once the cluster has faded in. */
  readonly overlay?: (layout: StageLayout, columns: LogColumns, marks: readonly Mark[]) => ReactNode;
}

/** A stage is magnified if it's both wider and taller than this. */
const NATURAL_SIZE: Size = { width: 960, height: 560 };
/** The projector theme enlarges text only as long as the layout keeps at least this size. */
const LEAST_SIZE: Size = { width: 540, height: 340 };

/**
 * Stops browsers from translating the stage, whose texts are names or are fitted to their space. It's spread from an
 * object because React's types only allow this attribute in HTML.
 */
export const UNTRANSLATED = { translate: 'no' };

/** Draws the cluster: each server with its log and values, the clients, and the messages between them. */
export function Stage(props: StageProps) {
  const box = useRef<HTMLDivElement>(null);
  const measured = useSize(box);
  const size = props.size ?? measured;
  const textScale = useTextScale(2);
  const isCutting = props.onCut !== undefined;
  useEffect(() => (isCutting ? preventTouchScroll(box.current) : undefined), [isCutting]);
  const ratioTo = (other: Size) => (size === null ? 1 : Math.min(size.width / other.width, size.height / other.height));
  const scale = Math.max(
    1,
    ratioTo(NATURAL_SIZE),
    Math.min(textScale, ratioTo(LEAST_SIZE)),
    (size && props.leastScale?.(size)) ?? 1,
  );
  return (
    <div className="stage" translate="no" ref={box} style={props.size}>
      {size !== null && size.width > 0 && size.height > 0 && (
        <StageDrawing {...props} size={size} scale={scale} markAt={markAt} />
      )}
    </div>
  );
}

interface StageDrawingProps extends StageProps {
  readonly size: Size;
  /** The magnification factor. */
  readonly scale?: number;
  /** Finds the mark for `onPoint`. It is passed in, so that figures, which explain no marks, need not load it. */
  readonly markAt?: typeof markAt;
}

/** The stage as one SVG element. It measures nothing, so it also renders without a browser. */
export function StageDrawing(props: StageDrawingProps) {
  const { view, animation = null, size, scale = 1, texts, selection = null, onSelect, onMenu, onPoint, onCut } = props;
  const onDragCut = view.arrangement === 'ring' ? props.onDragCut : undefined;
  const room = { width: Math.round(size.width / scale), height: Math.round(size.height / scale) };
  const { marks, layout, viewBox, columns, sides } = stagePicture(props, animation, { ...props, size: room });
  const svg = useRef<SVGSVGElement>(null);
  const events = useStageEvents({
    selection,
    onSelect,
    onMenu,
    onPoint,
    markUnder: (event) => props.markAt?.(marks, pointOnStage(svg.current!, viewBox, event)) ?? null,
  });
  const cutting = usePartitionGesture({ svg, layout, viewBox, sides, onCut, onDragCut });
  const isSelected = (mark: Mark) =>
    selection?.type === 'server'
      ? mark.type === 'server' && mark.id === selection.id
      : selection !== null && mark.message?.key === selection.key;
  const isOnServer = (mark: Mark) =>
    mark.message !== undefined && layout.seats.some((seat) => distance(seat, mark) < Math.max(layout.r, 25));
  const reachOf = ({ type, opacity }: Mark) =>
    onSelect === undefined || opacity === 0 ? 'none' : type === 'server' || animation === null ? 'keyboard' : 'pointer';
  const cancel = () => {
    cutting.onPointerCancel();
    events.onPointerCancel();
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no element for a group of buttons.
    <svg
      ref={svg}
      className={`stage-svg is-${view.arrangement}${lookOf(view).offersDetails ? '' : ' is-telling'}${onCut ? ' is-cutting' : onDragCut ? ' is-cuttable' : ''}`}
      {...size}
      {...UNTRANSLATED}
      viewBox={[viewBox.x, viewBox.y, viewBox.width, viewBox.height].map(roundToTenth).join(' ')}
      role="group"
      aria-label={texts.name}
      {...events}
      onClickCapture={cutting.onClickCapture}
      onPointerDown={(event: PointerEvent) =>
        event.isPrimary ? cutting.onPointerDown(event) || events.onPointerDown(event) : cancel()
      }
      onPointerMove={(event: PointerEvent) =>
        cutting.onPointerMove(event) ? events.onPointerCancel() : events.onPointerMove(event)
      }
      onPointerUp={() => cutting.onPointerUp() || events.onPointerUp()}
      onPointerCancel={cancel}
    >
      {marks.map((mark) => (
        <MarkView
          key={mark.key}
          mark={mark}
          isSelected={isSelected(mark)}
          isOnServer={isOnServer(mark)}
          reach={reachOf(mark)}
        />
      ))}
      {animation?.isNewCluster && animation.lead < 1 ? null : props.overlay?.(layout, columns, marks)}
      {cutting.line !== null && <path className="cut-preview" d={`M${cutting.line.map(formatSvgPoint).join('L')}`} />}
    </svg>
  );
}

/**
 * In most frames of a motion, marks only move or fade, and timers run. Setting those attributes costs far less than a
 * render, so React draws only the frames in which a shape changes.
 */
import { type Ref, type RefObject, useImperativeHandle, useReducer, useRef, useState } from 'react';
import { useBrowserLayoutEffect } from '../../ui/useBrowserLayoutEffect';
import { timerArcPath } from '../shared/svg-paths';
import { hasSamePlacement, hasSameShape, type Mark, placementOf, timeLeftOf } from './marks';
import { type StagePicture, stagePicture } from './stage-picture';
import type { StageOptions } from './stage-scene';
import type { StageMoment, StageMove } from './stage-view';

/** How far a move has come. What is left out stays as it is. */
export type StageProgress = Pick<StageMoment, 'time'> & Partial<Pick<StageMove, 'lead' | 'settle'>>;

export interface StageHandle {
  /** Shows what these props would show, without a render of the parent. Call it in `flushSync`, to see that in this frame. */
  advance(progress: StageProgress): void;
}

export interface StagePictureProps extends StageMoment {
  /** The step that is being played; null for a still. */
  readonly move?: StageMove | null;
  readonly handle?: Ref<StageHandle>;
}

/** @param svg its first children are the marks */
export function useStagePicture(
  props: StagePictureProps,
  options: StageOptions,
  svg: RefObject<SVGSVGElement | null>,
): StagePicture {
  const { trace, view, move = null, handle } = props;
  const pictureAt = ({ time, ...progress }: StageProgress) =>
    stagePicture({ trace, time, view }, move && { ...move, ...progress }, options);
  // A render for another reason, such as a resize, must not go back to the frame of the props.
  const advanced = useRef<{ readonly from: StagePictureProps; readonly to: StageProgress }>(null);
  const [, render] = useReducer((count: number) => count + 1, 0);
  const picture = pictureAt(
    advanced.current && isSameFrame(advanced.current.from, props) ? advanced.current.to : { time: props.time },
  );
  const [moved] = useState(() => new Set<Element>());

  // React does not know what has been moved, and skips an attribute that it has set to the same value before.
  useBrowserLayoutEffect(() => {
    if (moved.size === 0) return;
    const elements = [...(svg.current?.children ?? [])];
    for (const [i, mark] of picture.marks.entries()) if (moved.has(elements[i])) place(elements[i], mark);
    moved.clear();
  });
  useImperativeHandle(handle, () => {
    let shown = picture;
    return {
      advance: (progress) => {
        advanced.current = { from: props, to: progress };
        const next = pictureAt(progress);
        if (!differsInPlacesOnly(shown, next)) return render();
        next.marks.forEach((mark, i) => {
          const element = hasSamePlacement(mark, shown.marks[i]) ? undefined : svg.current?.children[i];
          if (element === undefined) return;
          place(element, mark, shown.marks[i]);
          moved.add(element);
        });
        shown = next;
      },
    };
  });
  return picture;
}

const isSameFrame = (a: StagePictureProps, b: StagePictureProps): boolean =>
  a.trace === b.trace && a.time === b.time && a.view === b.view && a.move === b.move;

const differsInPlacesOnly = (a: StagePicture, b: StagePicture): boolean =>
  a.layout === b.layout &&
  a.firstColumn === b.firstColumn &&
  a.marks.length === b.marks.length &&
  a.marks.every((mark, i) => hasSameShape(mark, b.marks[i]));

/** @param before what the element shows, if that is known */
function place(element: Element, mark: Mark, before?: Mark): void {
  const { transform, opacity } = placementOf(mark);
  const set = (name: string, value?: string | number) =>
    value === undefined ? element.removeAttribute(name) : element.setAttribute(name, String(value));
  if (before?.x !== mark.x || before.y !== mark.y) set('transform', transform);
  if (before?.opacity !== mark.opacity) set('opacity', opacity);
  if (mark.type === 'timer' && (before === undefined || timeLeftOf(before) !== mark.fraction))
    element.querySelector('.timer-left')?.setAttribute('d', timerArcPath(mark.r, mark.fraction));
}

/** Pointer, touch and keyboard events on the stage. One set of handlers finds the mark from the event's target. */
import {
  type FocusEvent,
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
  useCallback,
  useEffect,
  useRef,
} from 'react';
import { distance } from '../../primitives/geometry';
import type { StageSelectionTarget } from '../stage-types';
import type { PointedMark } from './pointed-mark';

/** How long a touch must last to open the menu, in milliseconds of real time. */
const LONG_PRESS_MS = 500;

interface StageHandlers {
  selection: StageSelectionTarget | null;
  onSelect?: (target: StageSelectionTarget | null) => void;
  onMenu?: (target: StageSelectionTarget, anchor: DOMRect) => void;
  onPoint?: PointHandler;
  /** Finds the mark under the pointer. */
  markUnder(event: MouseEvent): PointedMark | null;
}

/** @param pressed where the mark is on the screen, if it was clicked or tapped */
export type PointHandler = (mark: PointedMark | null, pressed?: DOMRect) => void;

interface Hit {
  readonly target: StageSelectionTarget;
  /** The mark's position on the screen. */
  anchor(): DOMRect;
}

/** The server or message that an event's target belongs to, or null if it belongs to neither. */
function hitOf(start: EventTarget | null): Hit | null {
  if (!(start instanceof Element)) return null;
  const element = start.closest('[data-server],[data-message]');
  if (element === null) return null;
  const server = element.getAttribute('data-server');
  const target: StageSelectionTarget =
    server !== null
      ? { type: 'server', id: Number(server) }
      : { type: 'message', key: Number(element.getAttribute('data-message')) };
  return { target, anchor: () => (element.querySelector('.hit') ?? element).getBoundingClientRect() };
}

function isSame(a: StageSelectionTarget, b: StageSelectionTarget | null): boolean {
  if (a.type === 'server') return b?.type === 'server' && a.id === b.id;
  return b?.type === 'message' && a.key === b.key;
}

/** Event handlers for the SVG root. */
export function useStageEvents({ selection, onSelect, onMenu, onPoint, markUnder }: StageHandlers) {
  const press = useRef<ReturnType<typeof setTimeout> | null>(null);
  const pressedAt = useRef({ x: 0, y: 0 });
  const wasLong = useRef(false);
  const endPress = useCallback(() => {
    if (press.current !== null) clearTimeout(press.current);
    press.current = null;
  }, []);
  useEffect(() => endPress, [endPress]);

  const openMenu = ({ target, anchor }: Hit) => {
    onSelect?.(target);
    onMenu?.(target, anchor());
  };
  const choose = (hit: Hit) => (isSame(hit.target, selection) ? openMenu(hit) : onSelect?.(hit.target));

  return {
    onClick: (event: MouseEvent) => {
      if (wasLong.current) {
        wasLong.current = false;
        return;
      }
      const hit = hitOf(event.target);
      if (hit === null) onSelect?.(null);
      else choose(hit);
      if (onPoint === undefined) return;
      // A second click on the selection has opened its full menu, so don't report it as a press.
      if (hit !== null && isSame(hit.target, selection)) onPoint(hit.target);
      else
        onPoint(
          hit?.target.type === 'message' ? hit.target : (markUnder(event) ?? hit?.target ?? null),
          hit?.anchor() ?? new DOMRect(event.clientX, event.clientY),
        );
    },
    onFocus: ({ target }: FocusEvent) => {
      if (target.matches(':focus-visible')) onPoint?.(hitOf(target)?.target ?? null);
    },
    onBlur: ({ target }: FocusEvent) => {
      if (target.matches(':not(:hover)')) onPoint?.(null);
    },
    onPointerLeave: ({ pointerType, relatedTarget }: PointerEvent) => {
      const isInMenu = relatedTarget instanceof Element && relatedTarget.closest('[role="menu"]') !== null;
      if (pointerType === 'mouse' && !isInMenu) onPoint?.(null);
    },
    onContextMenu: (event: MouseEvent) => {
      const hit = hitOf(event.target);
      if (hit === null) return;
      event.preventDefault();
      endPress();
      if (!wasLong.current) openMenu(hit);
    },
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      const hit = hitOf(event.target);
      if (hit === null) return;
      event.preventDefault();
      event.stopPropagation();
      choose(hit);
    },
    onPointerDown: (event: PointerEvent) => {
      wasLong.current = false;
      if (event.pointerType === 'mouse') return;
      const hit = hitOf(event.target);
      if (hit === null) return;
      pressedAt.current = { x: event.clientX, y: event.clientY };
      press.current = setTimeout(() => {
        wasLong.current = true;
        openMenu(hit);
      }, LONG_PRESS_MS);
    },
    onPointerMove: (event: PointerEvent) => {
      if (distance(pressedAt.current, { x: event.clientX, y: event.clientY }) > 8) endPress();
      if (event.pointerType === 'mouse') onPoint?.(markUnder(event));
    },
    onPointerUp: endPress,
    onPointerCancel: endPress,
  };
}

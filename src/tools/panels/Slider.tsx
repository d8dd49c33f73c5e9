import './slider.css';
import { minIndex } from 'd3';
import { type CSSProperties, useEffect, useRef, useState } from 'react';
import { useLatest } from '../../ui/useLatest';

interface SliderProps {
  readonly label: string;
  /** The values at which a thumb can rest, from left to right. */
  readonly stops: readonly number[];
  /** The value of each thumb, where two make a range. The values don't have to be stops. */
  readonly values: readonly number[];
  /** The names of the thumbs of a range. */
  readonly names?: readonly string[];
  readonly format: (values: readonly number[]) => string;
  /** Called once per drag, or once per series of key presses. */
  readonly onCommit: (values: readonly number[]) => void;
  /** Whether to call `onCommit` for every step of a drag instead. */
  readonly isLive: boolean;
}

/** A key that's pressed within this many real milliseconds continues the same change. */
const SETTLE_MS = 250;

/**
 * The events that end a drag. A thumb that ends where it started fires no `change`, even if it pushed the other thumb.
 */
const ENDS = ['change', 'pointerup', 'touchend', 'touchcancel'];

export function Slider({ label, stops, values, names = [label], format, onCommit, isLive }: SliderProps) {
  const box = useRef<HTMLDivElement>(null);
  const [draft, setDraft] = useState<readonly number[] | null>(null);
  const timer = useRef(0);
  const commit = useLatest(() => {
    if (draft !== null) onCommit(draft);
    setDraft(null);
  });
  useEffect(() => {
    // React's onChange fires throughout a drag, but the browser's own event fires only at the end.
    const onEnd = () => {
      clearTimeout(timer.current);
      timer.current = window.setTimeout(() => commit.current(), SETTLE_MS);
    };
    const { current } = box;
    for (const type of ENDS) current?.addEventListener(type, onEnd);
    return () => {
      for (const type of ENDS) current?.removeEventListener(type, onEnd);
      clearTimeout(timer.current);
      commit.current();
    };
  }, []);
  const shown = draft ?? values;
  const places = shown.map((value) => minIndex(stops, (stop) => Math.abs(stop - value)));
  /** Moves a thumb, pushing the other one ahead of it if they meet. */
  const move = (thumb: number, to: number) => {
    clearTimeout(timer.current);
    const next = shown.map((value, i) => (i === thumb ? to : i < thumb ? Math.min(value, to) : Math.max(value, to)));
    (isLive ? onCommit : setDraft)(next);
  };
  const [to, from = 0] = places.map((place) => place / (stops.length - 1)).reverse();
  return (
    <div className={shown.length > 1 ? 'slider slider--range' : 'slider'}>
      <span>{label}</span>
      <b>{format(shown)}</b>
      <div
        ref={box}
        className={shown.length > 1 ? 'slider__track slider__track--range' : 'slider__track'}
        style={{ '--from': from, '--to': to } as CSSProperties}
      >
        {names.map((name, thumb) => (
          <input
            key={name}
            type="range"
            max={stops.length - 1}
            value={places[thumb]}
            aria-label={name}
            aria-valuetext={format(shown)}
            onChange={({ target }) => move(thumb, stops[target.valueAsNumber])}
          />
        ))}
      </div>
    </div>
  );
}

import './slider.css';
import { minIndex } from 'd3';
import { type CSSProperties, useEffect, useRef, useState } from 'react';
import { useLatest } from '../../ui/useLatest';

interface SliderProps {
  readonly label: string;
  /** The values at which a thumb can rest, from left to right. */
  readonly stops: readonly number[];
  /** One for each thumb; two make a range. They need not be stops. */
  readonly values: readonly number[];
  /** The names of the thumbs of a range. */
  readonly names?: readonly string[];
  readonly format: (values: readonly number[]) => string;
  /** Called once for a drag, or for a row of key presses. */
  readonly onCommit: (values: readonly number[]) => void;
}

/** In real milliseconds: a key pressed within this time goes on with the same change. */
const SETTLE_MS = 250;

/** A thumb that ends where it started fires no `change`, even though it may have pushed the other thumb. */
const ENDS = ['change', 'pointerup', 'touchend', 'touchcancel'];

export function Slider({ label, stops, values, names = [label], format, onCommit }: SliderProps) {
  const box = useRef<HTMLDivElement>(null);
  const [draft, setDraft] = useState<readonly number[] | null>(null);
  const timer = useRef(0);
  const commit = useLatest(() => {
    if (draft !== null) onCommit(draft);
    setDraft(null);
  });
  useEffect(() => {
    // React's onChange fires all along a drag; the browser's own event only at its end.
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
  /** One thumb pushes the other ahead of it. */
  const move = (thumb: number, to: number) => {
    clearTimeout(timer.current);
    setDraft(shown.map((value, i) => (i === thumb ? to : i < thumb ? Math.min(value, to) : Math.max(value, to))));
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

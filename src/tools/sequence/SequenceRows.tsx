import '../../picture/primitives/symbols.css';
import '../../picture/sequence/sequence-figure.css';
import './sequence.css';
import { type KeyboardEvent, useId, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { describeRow, keyOf, timeLabel } from '../../picture/sequence/row-texts';
import { namesHeight, SequenceFigure, SequenceNames } from '../../picture/sequence/SequenceFigure';
import { layOutSequence, sequenceGrid } from '../../picture/sequence/sequence-layout';
import { Button, useSize } from '../../ui';
import { type LiveSequence, useSequence } from './useSequence';

/** Only the rows in view are drawn, plus at least this many pixels above and below. */
const OVERSCAN = 120;

/** How many rows each key moves by. */
const MOVES: Readonly<Record<string, number>> = {
  ArrowUp: -1,
  ArrowDown: 1,
  PageUp: -10,
  PageDown: 10,
  Home: -Infinity,
  End: Infinity,
};

/** The diagram without a header, as embeds show it. */
export const SequenceView = () => <SequenceRows {...useSequence()} />;

/** The scrolling diagram. Its rows are also a list box, for keyboards and screen readers. */
export function SequenceRows({ sequence, times, current, select, activate, showEarlier }: LiveSequence) {
  const { texts, columns, rows, since } = sequence;
  const id = useId();
  const box = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(box) ?? { width: 0, height: 0 };
  const grid = useMemo(() => sequenceGrid(Math.max(width, 240), columns), [width, columns]);
  const layout = useMemo(() => layOutSequence(sequence, grid), [sequence, grid]);
  const [scrolled, setScrolled] = useState(0);
  const onScroll = () => setScrolled(Math.floor((box.current?.scrollTop ?? 0) / OVERSCAN) * OVERSCAN);
  const [top, bottom] = [Math.max(0, scrolled - OVERSCAN), scrolled + height + 2 * OVERSCAN];

  const active = layout.rows.at(current);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the reader can scroll freely until the current row moves.
  useLayoutEffect(() => {
    const view = box.current;
    if (view === null || active === undefined || height === 0) return;
    const below = active.row.isOpen ? height / 2 : 48;
    view.scrollTop = Math.min(active.top - 8, Math.max(view.scrollTop, active.bottom + below - height));
    onScroll();
  }, [active?.bottom, active?.row.isOpen, height]);

  const onKeyDown = (event: KeyboardEvent) => {
    if (active === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === 'Enter') activate(active.row);
    else if (event.key in MOVES) select(rows[Math.max(0, Math.min(rows.length - 1, current + MOVES[event.key]))]);
    else return;
    event.preventDefault();
  };

  return (
    <div className="sequence__body" translate="no">
      {since > 0 && (
        <Button variant="plain" onClick={showEarlier}>
          {texts.earlier(since)}
        </Button>
      )}
      <svg className="sequence__names" height={namesHeight(layout)} aria-hidden="true">
        <SequenceNames layout={layout} />
      </svg>
      {rows.length === 0 && <p className="sequence__empty">{texts.empty}</p>}
      <div
        ref={box}
        className="sequence__rows"
        role="listbox"
        aria-label={texts.title}
        aria-activedescendant={active && `${id}-${current}`}
        tabIndex={0}
        onKeyDown={onKeyDown}
        onScroll={onScroll}
      >
        <svg width={width} height={layout.height} aria-hidden="true">
          {rows.length > 0 && <SequenceFigure layout={layout} top={top} bottom={bottom} />}
        </svg>
        {layout.rows.map(({ row, labels, top: y, bottom: end }, i) => {
          if (i !== current && (end < top || y > bottom)) return null;
          const hint = row.fold ? [row.isOpen ? texts.fold.collapse : texts.fold.expand] : [];
          const more = texts.spoken.ended(
            texts.sentences([texts.spoken.time(timeLabel(row, times[i], sequence)), ...hint]),
          );
          return (
            // biome-ignore lint/a11y/useKeyWithClickEvents lint/a11y/useFocusableInteractive: the list has the focus.
            <div
              key={row.key}
              id={`${id}-${i}`}
              role="option"
              aria-label={`${describeRow(row, sequence)} ${more}`}
              aria-selected={i === current}
              aria-posinset={i + 1}
              aria-setsize={rows.length}
              style={{ top: y, height: end - y }}
              onClick={({ detail }) => detail < 2 && activate(row)}
            >
              {row.fold && <span style={{ left: labels[0].x - 20 }}>{row.isOpen ? '−' : '+'}</span>}
            </div>
          );
        })}
      </div>
      <p className="sequence__key">{keyOf(sequence)}</p>
    </div>
  );
}

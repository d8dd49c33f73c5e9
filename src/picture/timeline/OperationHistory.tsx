import { useMemo, useState } from 'react';
import { NOTICE_TEXTS, useTexts } from '../../i18n';
import {
  type ClientOperationBar,
  type ClientOperationInterval,
  clientHistoryLayout,
  OPERATION_ROW_HEIGHT_PX,
} from './client-history-layout';
import { rovingFocusHandler } from './roving-focus';
import { type TimeAxis, timeToX } from './time-axis';
import './History.css';

export interface NamedOperationInterval extends ClientOperationInterval {
  /** A description of the operation, with its times and outcome. */
  readonly name: string;
}

interface HistoryProps {
  readonly intervals: readonly NamedOperationInterval[];
  readonly clients: readonly number[];
  readonly axis: TimeAxis;
  /** The play head's time. Operations that begin later are hidden. */
  readonly now: number;
  readonly onSeek: (time: number) => void;
}

/**
 * Shows what clients saw, as a bar for each operation with a tick at its linearization point. The bars are a single tab
 * stop, and the arrow keys move between them.
 */
export function OperationHistory({ intervals, clients, axis, now, onSeek }: HistoryProps) {
  const texts = useTexts(NOTICE_TEXTS).safety.history;
  const { lanes, bars, height } = useMemo(
    () => clientHistoryLayout(intervals, clients, axis, now),
    [intervals, clients, axis, now],
  );
  const [chosen, setChosen] = useState<string | null>(null);
  const order = bars.toSorted((a, b) => a.interval.from - b.interval.from);
  const current = Math.max(
    0,
    chosen === null ? order.length - 1 : order.findIndex(({ interval }) => interval.key === chosen),
  );
  const onKeyDown = rovingFocusHandler(current, order.length);
  return (
    <div className="history" role="toolbar" aria-label={texts.title} style={{ height }} onKeyDown={onKeyDown}>
      {lanes.map(({ client, top, height: tall, y }) => (
        <div key={client} className="history__lane" style={{ top, height: tall }}>
          <span style={{ top: y - top }} title={texts.laneName(client)}>
            {texts.lane(client)}
          </span>
        </div>
      ))}
      <div className="history__now" style={{ left: Math.min(axis.right, timeToX(axis, now)), height }} />
      {order.map((bar, i) => (
        <Bar key={bar.interval.key} bar={bar} isReachable={i === current} onSeek={onSeek} onFocus={setChosen} />
      ))}
    </div>
  );
}

interface BarProps {
  readonly bar: ClientOperationBar<NamedOperationInterval>;
  readonly isReachable: boolean;
  readonly onSeek: (time: number) => void;
  readonly onFocus: (key: string) => void;
}

function Bar({ bar, isReachable, onSeek, onFocus }: BarProps) {
  const { interval, look, x, width, y, isOpen, isClipped, tick, text } = bar;
  const style = `history__bar history__bar--${look} ${isOpen ? 'is-open' : ''} ${isClipped ? 'is-clipped' : ''}`;
  return (
    <button
      type="button"
      className={style}
      style={{ left: x, width, top: y - OPERATION_ROW_HEIGHT_PX / 2 + 2, height: OPERATION_ROW_HEIGHT_PX - 4 }}
      tabIndex={isReachable ? 0 : -1}
      aria-label={interval.name}
      title={interval.name}
      onClick={() => onSeek(interval.to ?? interval.from)}
      onFocus={() => onFocus(interval.key)}
    >
      {text === null ? null : (
        <span className="history__text" style={{ left: text.x - x }}>
          {text.label}
        </span>
      )}
      {tick === null ? null : <i className="history__tick" style={{ left: tick - x }} />}
    </button>
  );
}

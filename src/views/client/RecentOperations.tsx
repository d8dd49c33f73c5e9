import { useCallback, useMemo } from 'react';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { missedValue } from '../../engine/trace/missed-value';
import type { Trace } from '../../engine/trace/trace-types';
import { CLIENT_TEXTS, useTexts } from '../../i18n';
import { useAppState, useFrameSelector } from '../../store';
import { shallowEqualLists } from '../../store/shallow-equal';
import { Icon } from '../../ui';
import { type OperationRow, operationRowForDisplay } from './latest-operations';
import { shownOperations } from './user-operations';
import './operations.css';

export interface RecentOperationsProps {
  readonly count: number;
}

/** The latest operations and their results, with the user's own at the top. */
export function RecentOperations({ count }: RecentOperationsProps) {
  const trace = useAppState((state) => state.session.trace);
  const select = useCallback((frame: Frame) => shownOperations(trace, frame, count), [trace, count]);
  return <OperationList rows={useFrameSelector(select, shallowEqualLists)} trace={trace} count={count} />;
}

interface OperationListProps extends RecentOperationsProps {
  readonly rows: readonly OperationRow[];
  /** The trace that the rows come from. With it, stale reads are marked. */
  readonly trace?: Trace;
}

export function OperationList({ rows, count, trace }: OperationListProps) {
  const texts = useTexts(CLIENT_TEXTS);
  return (
    <ul className="operations" style={{ ['--rows' as string]: count }}>
      {rows.length === 0 ? <li className="quiet">{texts.none}</li> : null}
      {rows.map((row) => (
        <Operation key={row.key} row={row} trace={trace} />
      ))}
    </ul>
  );
}

function Operation({ row, trace }: { readonly row: OperationRow; readonly trace?: Trace }) {
  const texts = useTexts(CLIENT_TEXTS);
  const { readKey, readAt = 0, index, value } = row;
  const newer = useMemo(
    () =>
      trace && readKey ? missedValue(frameAt(trace, Math.max(0, readAt - 1)), readKey, { index, value }) : undefined,
    [trace, readKey, readAt, index, value],
  );
  const isStale = newer !== undefined;
  const isDone = !isStale && (row.outcome === 'ok' || row.outcome === 'read');
  const kit = useAppState(({ session }) => session.trace.kit);
  const words = isStale ? texts.stale(value, newer) : texts.outcome(operationRowForDisplay(row, kit));
  return (
    <li className={isDone ? 'operation operation--done' : isStale ? 'operation operation--stale' : 'operation'}>
      <strong translate="no" title={texts.written(row.command)}>
        {texts.written(row.command)}
      </strong>
      <span className="operation__target">{texts.to(row.target)}</span>
      <span className="operation__outcome" title={words}>
        {isDone ? <Icon name="check" size={13} /> : null}
        {words}
      </span>
    </li>
  );
}

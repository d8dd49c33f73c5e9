import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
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
  return <OperationList rows={useFrameSelector(select, shallowEqualLists)} count={count} />;
}

interface OperationListProps extends RecentOperationsProps {
  readonly rows: readonly OperationRow[];
}

export function OperationList({ rows, count }: OperationListProps) {
  const texts = useTexts(CLIENT_TEXTS);
  return (
    <ul className="operations" style={{ ['--rows' as string]: count }}>
      {rows.length === 0 ? <li className="quiet">{texts.none}</li> : null}
      {rows.map((row) => (
        <Operation key={row.key} row={row} />
      ))}
    </ul>
  );
}

function Operation({ row }: { readonly row: OperationRow }) {
  const texts = useTexts(CLIENT_TEXTS);
  const isDone = row.outcome === 'ok' || row.outcome === 'read';
  const kit = useAppState(({ session }) => session.trace.kit);
  const words = texts.outcome(operationRowForDisplay(row, kit));
  return (
    <li className={isDone ? 'operation operation--done' : 'operation'}>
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

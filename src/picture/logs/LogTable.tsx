import './LogTable.css';
import { range } from 'd3';
import { type CSSProperties, memo, type ReactNode, useMemo, useRef } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import type { DecisionView } from '../../engine/trace/decision-evidence';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import type { Trace } from '../../engine/trace/trace-types';
import { clamp } from '../../engine/utils';
import { useTexts } from '../../i18n';
import { estimateTextWidth, leaderWhoseIndexesAreShown } from '../primitives/geometry';
import { useTextScale } from '../primitives/useTextScale';
import { currentLeader, type MembershipStatus, membershipStatusOf } from '../stage/membership-status';
import { arePartitioned } from '../timeline/timeline-lanes';
import { committedEntries } from './committed-entries';
import { DecisionEvidenceOverlay } from './DecisionEvidenceOverlay';
import { logCommandLabel, withoutDefaultKey } from './entry-labels';
import { LogRow, numericCellNoteOf } from './LogRow';
import { logTableGrid } from './log-grid';
import { entryStorageStatus, lastMatchingIndex } from './log-lookup';
import {
  commitIndexLinePath,
  firstDivergingIndex,
  firstShownIndex,
  fitLogTableLayout,
  type LogColumn,
  type LogTableLayout,
  logCellWidthFor,
  logColumns,
  logColumnX,
  logIndexCenterX,
  logIndexRightEdgeX,
  logIndexToKeepVisible,
  logRowY,
  logTableLayout,
  longestLogIndex,
  MAX_COLUMNS_FOR_WIDE_CELLS,
  maxLogScrollIndex,
  widenLogTableLayout,
} from './log-table-layout';
import { type LogScrollState, useLogScroll } from './useLogScroll';

export interface LogTableProps {
  /** The table renders again for each new frame, so pass one per transition, not one per animation frame. */
  frame: Frame;
  /** With the frame's trace, dashes mean "not committed". Without it, as in a question, "not known to be committed". */
  trace?: Trace;
  /** The selected server. If it leads, the triangles show its nextIndex and matchIndex. */
  selected: ServerId | null;
  onSelect?: (id: ServerId) => void;
  /** In CSS pixels. */
  width: number;
  /** In CSS pixels, including the title. 9 servers need 210. */
  height: number;
  /** For each server the first and last index to mark as different from another table. */
  differingRanges?: readonly (readonly [number, number] | null)[];
  /** The name of the table, if there are several. */
  of?: string;
  /** Initial columns for tables side by side: the first index, and the last index of all. */
  together?: { readonly from: number; readonly last: number };
  /** Only terms and no title, for phones. */
  compact?: boolean;
  /** Shows only terms, if that is needed for this many columns. */
  minColumns?: number;
  /** Long logs wrap into so many tables below each other. `height` is that of the first. */
  lines?: number;
  /** The decision whose evidence is marked; null if there is none. Undefined while it plays. */
  decision?: DecisionView | null;
}

const TITLE_HEIGHT_PX = 26;

/** The servers' logs, one row each. Long logs are shown at their end; keys and dragging scroll. */
export function LogTable({
  frame,
  trace,
  selected,
  onSelect,
  differingRanges,
  of,
  together,
  compact = false,
  minColumns = 0,
  lines = 1,
  decision,
  ...size
}: LogTableProps) {
  const { common, tables, protocolOverrides } = useTexts();
  const texts = tables.log;
  const table = useRef<HTMLDivElement>(null);
  const count = frame.servers.length;
  // Rows need at least 24 pixels to be readable.
  const zoom = useTextScale(Math.min(size.height / (TITLE_HEIGHT_PX + 26 + 24 * count), size.width / 270));
  const width = size.width / zoom;
  const height = size.height / zoom;
  const room = height - (compact ? 0 : TITLE_HEIGHT_PX);
  const last = Math.max(longestLogIndex(frame), together?.last ?? 0);
  const floor = firstShownIndex(frame);
  const used = last + 2 - floor;
  const longNumbers = frame.servers[0].stored !== null;
  const promiseHeading = protocolOverrides?.pledge ?? '';
  const nameWidth = Math.max(
    ...frame.servers.map(({ id, name }) => (name === `S${id}` ? 0 : estimateTextWidth(name, 14))),
  );
  const isShort = used <= MAX_COLUMNS_FOR_WIDE_CELLS;
  const base = useMemo(() => {
    const usual = logTableLayout(width, room, count, compact, minColumns, longNumbers, promiseHeading, nameWidth);
    return isShort ? widenLogTableLayout(usual) : usual;
  }, [width, room, count, compact, minColumns, longNumbers, promiseHeading, nameWidth, isShort]);
  const widest = used < base.room ? widestCell(frame, base, floor) : 0;
  const squeezed = widest > base.cellWidth ? used : 0;
  const layout = useMemo(
    () => (squeezed > 0 ? fitLogTableLayout(base, squeezed, widest) : base),
    [base, squeezed, widest],
  );
  const wrapped = { ...layout, room: layout.room * clamp(Math.ceil(used / layout.room), 1, lines) };
  const scroll = useLogScroll(table, wrapped, last, floor);
  const all = useColumns(frame, wrapped, last, floor, scroll.start ?? together?.from ?? null);
  const parts = useMemo(
    () => range(0, all.length, layout.room).map((at) => ({ at, columns: all.slice(at, at + layout.room) })),
    [all, layout.room],
  );
  const seen = leaderWhoseIndexesAreShown(frame.servers, selected);
  // Only Raft's leaders have nextIndex and matchIndex.
  const leader = seen?.nextIndex == null ? null : seen;
  const reigning = currentLeader(frame.servers);
  const committed = trace === undefined || !trace.kit.hasRoles ? [] : committedEntries(trace, frame);
  const breaks = frame.servers.map((_, i) => i + 1 < count && arePartitioned(frame.network, i + 1, i + 2));
  const style = `style-${layout.style} ${layout.rowPitch < 40 ? 'is-tight' : ''}`;
  return (
    <section
      className={`logs ${style}`}
      style={{ width, height: height + room * (parts.length - 1), zoom }}
      aria-label={of === undefined ? texts.title : common.parts([texts.title, of])}
    >
      {!compact && <LogHead leader={leader?.id ?? null} scroll={scroll} />}
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms. */}
      <div
        ref={table}
        className={`logs-table ${scroll.scrollable ? 'is-scrollable' : ''}`}
        role="group"
        aria-label={texts.title}
        tabIndex={scroll.scrollable ? 0 : -1}
        onKeyDown={scroll.onKeyDown}
      >
        {parts.map(({ at, columns }) => (
          <div key={at} className="logs-line" style={{ height: room }}>
            <table
              aria-label={texts.title}
              style={
                {
                  '--cell': `${layout.cellWidth}px`,
                  '--gap': `${layout.pitch - layout.cellWidth}px`,
                  '--row': `${layout.rowPitch}px`,
                  '--name': `${layout.left - layout.aside}px`,
                  '--aside': `${layout.aside}px`,
                } as CSSProperties
              }
            >
              <ColumnNumbers layout={layout} columns={columns} promiseHeading={promiseHeading} />
              <tbody translate="no">
                {frame.servers.map((server) => (
                  <LogRow
                    key={server.id}
                    layout={layout}
                    columns={columns}
                    id={server.id}
                    role={server.role}
                    status={server.status}
                    apart={apartOf(membershipStatusOf(server, reigning))}
                    log={server.log}
                    stored={server.stored}
                    promisedNumber={server.promisedNumber}
                    base={server.base}
                    firstVoters={frame.firstVoters}
                    commitIndex={server.commitIndex}
                    committedUpTo={Math.max(0, ...committed.map((entry) => lastMatchingIndex(server.log, entry)))}
                    durable={durableIndex(server)}
                    match={leader !== null && leader.id !== server.id ? (leader.matchIndex?.[server.id] ?? null) : null}
                    next={leader !== null && leader.id !== server.id ? (leader.nextIndex?.[server.id] ?? null) : null}
                    unlikeFrom={differingRanges?.[server.id - 1]?.[0] ?? 0}
                    unlikeTo={differingRanges?.[server.id - 1]?.[1] ?? -1}
                    selected={server.id === selected}
                    onSelect={onSelect}
                  />
                ))}
              </tbody>
            </table>
            <LogOverlay layout={layout} columns={columns} servers={frame.servers} breaks={breaks} leader={leader}>
              <DecisionEvidenceOverlay
                frame={frame}
                grid={logTableGrid(layout, columns)}
                decision={decision ?? null}
                isPaused={decision !== undefined}
              />
            </LogOverlay>
          </div>
        ))}
      </div>
    </section>
  );
}

/** The width that the longest command from `floor` on needs. */
function widestCell({ servers }: Frame, layout: LogTableLayout, floor: number): number {
  let widest = 0;
  for (const server of servers) {
    for (
      let entry: ServerView['log'] | null = server.log;
      entry !== null && entry.index >= floor;
      entry = entry.previous
    ) {
      const note = numericCellNoteOf(entryStorageStatus(server, entry));
      widest = Math.max(widest, logCellWidthFor(layout, note, withoutDefaultKey(logCommandLabel(entry.command, ''))));
    }
  }
  return widest;
}

/** The columns to show. Returns the same array while they do not change. */
function useColumns(
  frame: Frame,
  layout: LogTableLayout,
  last: number,
  floor: number,
  start: number | null,
): readonly LogColumn[] {
  const follows = last + 2 - floor > layout.room && start === null;
  const focus = follows ? firstDivergingIndex(frame.servers) : null;
  // Only when the logs overflow: otherwise a changing `keep` would invalidate the memo without changing a column.
  const keep = follows
    ? Math.min(logIndexToKeepVisible(frame.servers, layout.room), maxLogScrollIndex(last, layout.room))
    : 0;
  const from = focus?.from ?? 0;
  const to = focus?.to ?? 0;
  return useMemo(
    () => logColumns({ last, room: layout.room, start, keep, floor, focus: from === 0 ? null : { from, to } }),
    [last, layout.room, start, keep, floor, from, to],
  );
}

interface ColumnNumbersProps {
  promiseHeading: string;
  layout: LogTableLayout;
  columns: readonly LogColumn[];
}

const ColumnNumbers = memo(function ColumnNumbers({ layout, columns, promiseHeading }: ColumnNumbersProps) {
  const texts = useTexts().tables.log;
  return (
    <thead className="log-columns">
      <tr style={{ paddingLeft: logColumnX(layout, 0) }}>
        <th scope="col" className="logs-hidden">
          {texts.serverColumn}
        </th>
        {promiseHeading === '' ? null : (
          <th scope="col" className="log-pledge">
            {promiseHeading}
          </th>
        )}
        {columns.map((column, i) => (
          <th
            key={logColumnX(layout, i)}
            scope="col"
            aria-label={column.type === 'gap' ? texts.hidden(column.from, column.to) : texts.column(column.index)}
          >
            {column.type === 'gap' ? '⋯' : column.index}
          </th>
        ))}
      </tr>
    </thead>
  );
});

const apartOf = (standing: MembershipStatus): 'learner' | 'spare' | null =>
  standing === 'learner' || standing === 'spare' ? standing : null;

/** The last index on the server's disk. */
function durableIndex({ log, durable }: ServerView): number {
  return durable.log === log ? log.index : lastMatchingIndex(log, durable.log);
}

interface LogHeadProps {
  /** The leader whose nextIndex and matchIndex the triangles show. */
  leader: ServerId | null;
  scroll: LogScrollState;
}

/** The title, the legend of the triangles, and a button that returns to the end of the logs. */
function LogHead({ leader, scroll }: LogHeadProps) {
  const texts = useTexts().tables.log;
  return (
    <header className="logs-head">
      <h2 className="logs-title">{texts.title}</h2>
      {scroll.scrollable && (
        <button type="button" className="logs-button" aria-label={texts.earlier} onClick={() => scroll.by(-1)}>
          <svg width="8" height="10" viewBox="-4 -5 8 10" aria-hidden="true">
            <path d="M2-4L-2 0L2 4" fill="none" stroke="currentColor" strokeWidth="1.6" />
          </svg>
        </button>
      )}
      {scroll.start !== null && (
        <button type="button" className="logs-button" onClick={scroll.toEnd}>
          {texts.latest}
          <svg width="9" height="10" viewBox="-4 -5 9 10" aria-hidden="true">
            <path d="M-3-4L1 0L-3 4M4-4V4" fill="none" stroke="currentColor" strokeWidth="1.6" />
          </svg>
        </button>
      )}
      {leader !== null && (
        <div className="logs-legend">
          <svg width="12" height="11" viewBox="-6 -6 12 11" aria-hidden="true">
            <path className="log-match" d="M0-4L4.6 3.6H-4.6Z" />
          </svg>
          {texts.match}
          <svg width="12" height="11" viewBox="-6 -6 12 11" aria-hidden="true">
            <path className="log-next" d="M0-4L4.6 3.6H-4.6Z" />
          </svg>
          {texts.nextSeenBy(leader)}
        </div>
      )}
    </header>
  );
}

interface LogOverlayProps {
  layout: LogTableLayout;
  columns: readonly LogColumn[];
  servers: readonly ServerView[];
  /** `breaks[i]`: a partition separates row i from the next. */
  breaks: readonly boolean[];
  leader: ServerView | null;
  children: ReactNode;
}

/** The marks above the cells: the commitIndex line, the leader's triangles, and the rails of a partition. */
function LogOverlay({ layout, columns, servers, breaks, leader, children }: LogOverlayProps) {
  // No commitIndex line for protocols that give each entry its own status.
  const edges = servers.map(({ status, commitIndex, stored }) =>
    status === 'crashed' || stored !== null ? null : logIndexRightEdgeX(layout, columns, commitIndex),
  );
  return (
    <svg className="log-overlay" width="100%" height="100%" aria-hidden="true">
      <path className="log-commit" d={commitIndexLinePath(layout, edges, breaks)} />
      {breaks.map((cut, row) => (cut ? <Rail key={servers[row].id} layout={layout} row={row} /> : null))}
      {leader !== null && <Triangles layout={layout} columns={columns} servers={servers} leader={leader} />}
      {children}
    </svg>
  );
}

interface TrianglesProps extends Pick<LogOverlayProps, 'layout' | 'columns' | 'servers'> {
  leader: ServerView;
}

/** One path for all matchIndexes and one for all nextIndexes, because browsers move few elements faster. */
function Triangles({ layout, columns, servers, leader }: TrianglesProps) {
  const size = layout.rowPitch < 26 ? 2.7 : layout.rowPitch < 40 ? 3.2 : 4.4;
  const shape = `l${size} ${size * 1.7}h${-2 * size}z`;
  let matches = '';
  let nexts = '';
  for (const { id } of servers) {
    const match = leader.matchIndex?.[id];
    const next = leader.nextIndex?.[id];
    if (id === leader.id || match === undefined || next === undefined) continue;
    const y = logRowY(layout, id - 1) + layout.cellHeight + (layout.rowPitch < 40 ? 1 : 2);
    const matchX = logIndexCenterX(layout, columns, match);
    const nextX = logIndexCenterX(layout, columns, next);
    const apart = matchX !== null && matchX === nextX ? size + 2 : 0;
    if (matchX !== null) matches += `M${matchX - apart} ${y}${shape}`;
    if (nextX !== null) nexts += `M${nextX + apart} ${y}${shape}`;
  }
  return (
    <>
      <path className="log-match" d={matches} />
      <path className="log-next" d={nexts} />
    </>
  );
}

function Rail({ layout, row }: { layout: LogTableLayout; row: number }) {
  const y = logRowY(layout, row + 1) - (layout.rowPitch < 40 ? 3.5 : 6.5);
  return (
    <>
      <line className="log-rail" x1="0" x2="100%" y1={y} y2={y} />
      <line className="log-rail-ties" x1="0" x2="100%" y1={y + 2} y2={y + 2} />
    </>
  );
}

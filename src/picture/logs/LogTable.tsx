import './LogTable.css';
import { type CSSProperties, memo, useMemo, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { ServerId } from '../../engine/cluster-model';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import type { Trace } from '../../engine/trace/trace-types';
import { useTexts } from '../../i18n';
import { tabWidth } from '../marks/MarkShape';
import { MarkView } from '../marks/MarkView';
import type { PathMark } from '../marks/mark-types';
import { estimateTextWidth, leaderWhoseIndexesAreShown } from '../primitives/geometry';
import { POINTER_PATH } from '../primitives/svg-paths';
import { useTextScale } from '../primitives/useTextScale';
import { currentLeader, type MembershipStatus, membershipStatusOf } from '../stage/servers/membership-status';
import { committedEntries, isContradicted } from './committed-entries';
import { logCommandLabel, withoutDefaultKey } from './entry-labels';
import { LogRow, tabOf } from './LogRow';
import { entryStorageStatus, lastMatchingIndex } from './log-lookup';
import {
  CELL_GAP,
  firstDivergingIndex,
  firstShownIndex,
  type LogColumn,
  type LogTableLayout,
  logColumns,
  logIndexToKeepVisible,
  logTableLayout,
  longestLogIndex,
  maxLogScrollIndex,
} from './log-table-layout';
import { durableIndex, type LogTableScene, logTableMarks, pathMark } from './log-table-marks';
import { type LogScrollState, useLogScroll } from './useLogScroll';

export interface LogTableProps extends Pick<LogTableScene, 'decision' | 'hidesCommits'> {
  /** The table renders again for each new frame, so pass one per transition, not one per animation frame. */
  frame: Frame;
  /** Needed to find what is committed, even if no server knows it. */
  trace: Trace;
  /** The selected server. If it's a leader, the triangles show its nextIndex and matchIndex. */
  selected: ServerId | null;
  onSelect?: (id: ServerId) => void;
  /** The table's width, in CSS pixels. */
  width: number;
  /** The table's height including its title, in CSS pixels. */
  height: number;
  /** The name of the table, if there are several. */
  of?: string;
  /** Hides the title, along with its scroll buttons and legend, to save space. */
  compact?: boolean;
}

const TITLE_HEIGHT_PX = 26;
/** Cells widen to fit long commands only if the logs need fewer columns than this. */
const MAX_COLUMNS_FOR_WIDE_CELLS = 30;

/** The servers' logs, one row each. Long logs are shown at their end; keys and dragging scroll. */
export function LogTable({
  frame,
  trace,
  selected,
  onSelect,
  hidesCommits,
  of,
  compact = false,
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
  const last = longestLogIndex(frame);
  const floor = firstShownIndex(frame);
  const used = last + 2 - floor;
  const hasLongNumbers = frame.servers[0].stored !== null;
  const promiseHeading = protocolOverrides?.pledge ?? '';
  const nameWidth = Math.max(
    ...frame.servers.map(({ id, name }) => (name === `S${id}` ? 0 : estimateTextWidth(name, 14))),
  );
  const widest = used < MAX_COLUMNS_FOR_WIDE_CELLS ? widestCell(frame, floor) : 0;
  const needs = { width, height: room, servers: count, hasLongNumbers, promiseHeading, nameWidth };
  // Keep the same object while the sizes are unchanged, so that rows and cells don't re-render.
  const layout = useShallow(logTableLayout)({ ...needs, widest, used });
  const scroll = useLogScroll(table, layout, last, floor);
  const columns = useColumns(frame, layout, last, floor, scroll.start ?? null);
  const seen = leaderWhoseIndexesAreShown(frame.servers, selected);
  // Only Raft's leaders have nextIndex and matchIndex.
  const leader = seen?.nextIndex == null ? null : seen;
  const reigning = currentLeader(frame.servers);
  const committed = trace.kit.hasRoles ? committedEntries(trace, frame) : [];
  const isBroken = trace.kit.hasRoles && !hidesCommits && frame.options.off.length > 0;
  const earlier = isBroken ? committedEntries(trace, { ...frame, servers: [] }) : undefined;
  return (
    <section
      className="logs"
      style={{ width, height, zoom }}
      aria-label={of === undefined ? texts.title : common.parts([texts.title, of])}
    >
      {!compact && <LogHead leader={leader} scroll={scroll} />}
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms. */}
      <div
        ref={table}
        className={`logs-table ${scroll.scrollable ? 'is-scrollable' : ''}`}
        role="group"
        aria-label={texts.title}
        tabIndex={scroll.scrollable ? 0 : -1}
        onKeyDown={scroll.onKeyDown}
        style={{ height: room }}
      >
        <table
          aria-label={texts.title}
          style={
            {
              '--cell': `${layout.cellWidth}px`,
              '--gap': `${CELL_GAP}px`,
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
                term={server.term}
                apart={apartOf(membershipStatusOf(server, reigning, frame))}
                log={server.log}
                stored={server.stored}
                promisedNumber={server.promisedNumber}
                base={server.base}
                firstVoters={frame.firstVoters}
                commitIndex={server.commitIndex}
                committedUpTo={
                  hidesCommits
                    ? server.log.index
                    : Math.max(0, ...committed.map((entry) => lastMatchingIndex(server.log, entry)))
                }
                isContradicted={earlier && ((entry) => isContradicted(earlier, frame, entry))}
                durable={durableIndex(server)}
                match={leader?.id === server.id ? undefined : leader?.matchIndex?.[server.id]}
                next={leader?.nextIndex?.[server.id]}
                selected={server.id === selected}
                onSelect={onSelect}
              />
            ))}
          </tbody>
        </table>
        <svg className="log-overlay" width="100%" height="100%" aria-hidden="true">
          {logTableMarks({
            frame,
            layout,
            columns,
            leader,
            committed,
            decision,
            hidesCommits,
          }).map((mark) => (
            <MarkView key={mark.key} mark={mark} />
          ))}
        </svg>
      </div>
    </section>
  );
}

/** The cell width needed for the longest command among the entries from index `floor` on. */
function widestCell({ servers }: Frame, floor: number): number {
  let widest = 0;
  for (const server of servers) {
    for (
      let entry: ServerView['log'] | null = server.log;
      entry !== null && entry.index >= floor;
      entry = entry.previous
    ) {
      const command = withoutDefaultKey(logCommandLabel(entry.command, ''));
      const tab = tabOf(entryStorageStatus(server, entry).note, server);
      widest = Math.max(widest, tabWidth(tab) + estimateTextWidth(command, 13) + 4);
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
  // Cap `keep` so that it changes only when the logs overflow. Otherwise it would invalidate the memo needlessly.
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
      <tr style={{ paddingLeft: layout.left }}>
        <th scope="col" className="unseen">
          {texts.serverColumn}
        </th>
        {promiseHeading === '' ? null : (
          <th scope="col" className="log-pledge">
            {promiseHeading}
          </th>
        )}
        {columns.map((column) => (
          <th
            key={column.type === 'gap' ? column.from : column.index}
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

interface LogHeadProps {
  /** The leader whose nextIndex and matchIndex the triangles show. */
  leader: ServerView | null;
  scroll: LogScrollState;
}

/** The title, the buttons that scroll back and return to the end of the logs, and the legend of the triangles. */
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
          <Pointer look="filled-pointer" term={leader.term} />
          {texts.match}
          <Pointer look="pointer" term={leader.term} />
          {texts.nextSeenBy(leader.id)}
        </div>
      )}
    </header>
  );
}

function Pointer({ look, term }: Pick<PathMark, 'look' | 'term'>) {
  return (
    <svg width="14" height="12" viewBox="-7 -6 14 12" aria-hidden="true">
      <MarkView mark={{ ...pathMark(look, look, POINTER_PATH), term }} />
    </svg>
  );
}

import type { Violation } from '../../../engine/invariants/safety-property';
import type { Frame, ServerView } from '../../../engine/trace/frame-types';
import { useTexts } from '../../../i18n';
import { termColorClassName } from '../../../picture/canvas/canvas-styles';
import { DecisionEvidenceOverlay } from '../../../picture/logs/DecisionEvidenceOverlay';
import { numericCellNoteOf } from '../../../picture/logs/LogRow';
import { decisionToShow, violationLocationOf } from '../../../picture/scene/decision-to-show';
import { configurationEntryLabel, logCommandLabel } from '../../../picture/scene/logs/entry-labels';
import { logTableGrid } from '../../../picture/scene/logs/log-grid';
import {
  collapsedEntriesText,
  columnEntries,
  entryStorageStatus,
  type LogColumn,
  type LogTableLayout,
  logColumns,
  logColumnX,
  logIndexToKeepVisible,
  logRowY,
  logTableLayout,
  longestLogIndex,
  maxLogScrollIndex,
  votersBeforeEntry,
} from '../../../picture/scene/logs/log-table-layout';
import { RoleBadge } from '../../../picture/stage/badges';

interface LogPictureProps {
  readonly frame: Frame;
  /** The violation that the run has reached by now. */
  readonly broken?: Violation<string> | null;
  readonly width: number;
  readonly height: number;
}

/** The logs as a standalone drawing. Committed entries are solid, others dashed, and struck out if aborted. */
export function LogExportSvg({ frame, broken = null, width, height }: LogPictureProps) {
  const { servers } = frame;
  const pledged = useTexts().protocolOverrides?.pledge ?? '';
  const layout = logTableLayout(width, height, servers.length, false, 0, false, pledged);
  const last = longestLogIndex(frame);
  const keep = Math.min(logIndexToKeepVisible(servers, layout.room), maxLogScrollIndex(last, layout.room));
  const columns = logColumns({ last, room: layout.room, start: null, keep, focus: null });
  const violation = violationLocationOf(broken, frame);
  const decision = violation === null ? decisionToShow(frame, null) : null;
  return (
    <svg className="log-picture" width={width} height={height} aria-hidden="true">
      {pledged === '' ? null : (
        <text className="log-picture__index" x={pledgeX(layout)} y={14}>
          {pledged}
        </text>
      )}
      {columns.map((column, i) => (
        <text
          key={column.type === 'gap' ? `gap ${column.from}` : column.index}
          className="log-picture__index"
          x={logColumnX(layout, i) + layout.cellWidth / 2}
          y={14}
        >
          {column.type === 'gap' ? '⋯' : column.index}
        </text>
      ))}
      {servers.map((server) => (
        <Row key={server.id} server={server} layout={layout} columns={columns} frame={frame} />
      ))}
      <DecisionEvidenceOverlay
        frame={frame}
        grid={logTableGrid(layout, columns)}
        decision={decision}
        violation={violation}
        isPaused
      />
    </svg>
  );
}

const pledgeX = ({ left, aside }: LogTableLayout): number => left - aside / 2 - 6;

interface RowProps {
  readonly server: ServerView;
  readonly layout: LogTableLayout;
  readonly columns: readonly LogColumn[];
  readonly frame: Frame;
}

function Row({ server, layout, columns, frame }: RowProps) {
  const texts = useTexts();
  const { cellHeight, cellWidth } = layout;
  const isTwoLines = layout.style === 'stacked';
  return (
    <g
      className={server.status === 'crashed' ? 'log-picture__row is-crashed' : 'log-picture__row'}
      transform={`translate(0 ${logRowY(layout, server.id - 1)})`}
    >
      <g transform={`translate(12 ${cellHeight / 2})`} className="marks-svg">
        <RoleBadge role={server.role} status={server.status} r={9} fontSize={12} />
      </g>
      <text className="log-picture__name" x={28} y={cellHeight / 2 + 5}>
        {texts.common.server(server.id)}
      </text>
      {layout.aside === 0 ? null : (
        <text className="log-picture__index" x={pledgeX(layout)} y={cellHeight / 2 + 5}>
          {server.promisedNumber || '–'}
        </text>
      )}
      {columnEntries(server.log, columns).map((entry, i) => {
        const column = columns[i];
        const x = logColumnX(layout, i);
        const middle = cellWidth / 2;
        if (column.type === 'gap') {
          return (
            <text key={`gap ${column.from}`} className="log-picture__index" x={x + middle} y={cellHeight / 2 + 5}>
              {collapsedEntriesText(column.from, column.to, server.log)}
            </text>
          );
        }
        if (entry === null) return null;
        const { command, index } = entry;
        const label =
          command.type === 'configuration'
            ? configurationEntryLabel(command.configuration, votersBeforeEntry(entry, frame.firstVoters))
            : logCommandLabel(command, texts.tables.log.noop);
        const stored = entryStorageStatus(server, entry);
        const isOpen = stored.look !== 'sure';
        const note = numericCellNoteOf(stored);
        const isReplaced = index <= server.base;
        return (
          <g
            key={index}
            className={
              isReplaced
                ? 'log-picture__cell is-replaced'
                : `log-picture__cell ${termColorClassName(Number.parseInt(note, 10))}`
            }
            transform={`translate(${x} 0)`}
          >
            <rect
              width={cellWidth}
              height={cellHeight}
              rx={3}
              className={isOpen ? 'is-open' : undefined}
              strokeDasharray={isOpen ? '4 2.5' : undefined}
            />
            {stored.look === 'void' && <path d={`M0 0L${cellWidth} ${cellHeight}`} />}
            {isReplaced ? null : isTwoLines && note !== '' ? (
              <>
                <text className="log-picture__term" x={middle} y={cellHeight / 2 - 3}>
                  {note}
                </text>
                <text x={middle} y={cellHeight / 2 + 12}>
                  {label}
                </text>
              </>
            ) : (
              <text x={middle} y={cellHeight / 2 + 5}>
                {`${note} ${label}`.trim()}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}

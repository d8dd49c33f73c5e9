import { memo } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import type { ServerView, StoredStateView } from '../../engine/trace/frame-types';
import { useTexts } from '../../i18n';
import { hasRoleBadge, RoleBadge, serverBadgeStyleOf } from '../primitives/badges';
import { termColorClassName } from '../primitives/canvas-styles';
import { configurationEntryLabel, logCommandLabel, withoutDefaultKey } from './entry-labels';
import { entryAtIndex, entryStorageStatus, votersBeforeEntry } from './log-lookup';
import {
  collapsedEntriesText,
  columnEntries,
  type LogColumn,
  type LogTableLayout,
  logCellWidthFor,
  logColumnX,
  logRowY,
} from './log-table-layout';

type LogEnd = ServerView['log'];

interface LogRowProps {
  layout: LogTableLayout;
  columns: readonly LogColumn[];
  id: ServerId;
  role: ServerView['role'];
  status: ServerView['status'];
  /** Set if the server is in no configuration, or not yet. */
  apart: 'learner' | 'spare' | null;
  log: LogEnd;
  /** The status of each entry, for protocols where term and commitIndex do not determine it. */
  stored: ServerView['stored'];
  /** The highest proposal number that it has promised, 0 before the first; null if its protocol has no promises. */
  promisedNumber: number | null;
  /** The last index in its snapshot; 0 if there is none. */
  base: number;
  firstVoters: readonly ServerId[];
  commitIndex: number;
  /** The last index that is committed, which the server may not know yet. */
  committedUpTo: number;
  /** The last index on disk. */
  durable: number;
  /** The leader's matchIndex for this server; null for the leader itself, or without a leader. */
  match: number | null;
  next: number | null;
  /** The range of indexes to mark. */
  unlikeFrom: number;
  unlikeTo: number;
  selected: boolean;
  onSelect?: (id: ServerId) => void;
}

/** One server's log. Renders again only if the log or the columns change. */
export const LogRow = memo(function LogRow(props: LogRowProps) {
  const { layout, columns, id, status, apart, log, base, firstVoters, durable, selected } = props;
  const entries = columnEntries(log, columns);
  const covered = coveredColumns(columns, base);
  const snapshot = covered === 0 ? null : entryAtIndex(log, base);
  const skipped = snapshot === null ? 0 : covered;
  const classes = `log-row ${status === 'crashed' ? 'is-crashed' : ''} ${apart === null ? '' : 'is-apart'} ${selected ? 'is-selected' : ''}`;
  return (
    <tr
      className={classes}
      style={{ top: logRowY(layout, id - 1), height: layout.cellHeight, paddingLeft: logColumnX(layout, 0) }}
    >
      <ServerName {...props} />
      {layout.aside === 0 ? null : <td className="log-pledge">{props.promisedNumber || '–'}</td>}
      {snapshot === null ? null : (
        <LogSnapshot
          last={snapshot}
          columns={skipped}
          width={logColumnX(layout, skipped - 1) + layout.cellWidth - layout.left}
        />
      )}
      {/* Cells are keyed by position: on scrolling, updating their text is faster than creating new ones. */}
      {columns.map((column, i) => {
        if (i < skipped) return null;
        if (column.type === 'gap')
          return <LogGap key={logColumnX(layout, i)} from={column.from} to={column.to} log={log} />;
        const { index } = column;
        const entry = entries[i];
        const stored = entry === null ? null : entryStorageStatus(props, entry);
        return (
          <LogCell
            key={logColumnX(layout, i)}
            {...{ entry, layout, firstVoters }}
            note={stored?.note ?? ''}
            look={stored?.look ?? 'open'}
            isCommitted={index <= props.committedUpTo}
            durable={entry === null || index <= durable}
            isDifferent={entry !== null && index >= props.unlikeFrom && index <= props.unlikeTo}
          />
        );
      })}
    </tr>
  );
});

/** How many columns at the start are covered by the snapshot. */
function coveredColumns(columns: readonly LogColumn[], base: number): number {
  const first = columns.findIndex((column) => (column.type === 'entry' ? column.index : column.to) > base);
  return first < 0 ? columns.length : first;
}

function ServerName({ layout, id, role, status, apart, log, commitIndex, match, next, onSelect }: LogRowProps) {
  const texts = useTexts();
  const { row, progress } = texts.tables.log;
  const name = row(id, serverBadgeStyleOf(role, status, apart), log.index, commitIndex);
  const label = match === null || next === null ? name : texts.common.parts([name, progress(match, next)]);
  const r = layout.rowPitch < 26 ? 8 : layout.rowPitch < 40 ? 9 : 10;
  return (
    <th scope="row" aria-label={label} style={{ left: 0, height: '100%', width: layout.left - layout.aside - 4 }}>
      {/* Some screen readers look for a text. One that changes with the log would be laid out each time. */}
      <span className="unseen">{texts.common.server(id)}</span>
      <ServerButton {...{ id, role, status, apart, r, onSelect }} />
    </th>
  );
}

interface ServerButtonProps extends Pick<LogRowProps, 'id' | 'role' | 'status' | 'apart' | 'onSelect'> {
  r: number;
}

/** Badge and name. Only the mouse can select the server here, because the stage offers the same to the keyboard. */
const ServerButton = memo(function ServerButton({ id, role, status, apart, r, onSelect }: ServerButtonProps) {
  const { common, stage } = useTexts();
  return (
    <button type="button" tabIndex={-1} className="log-server" onClick={() => onSelect?.(id)} aria-hidden="true">
      <svg
        aria-hidden="true"
        className="marks-svg"
        width={2 * r + 2}
        height={2 * r + 2}
        viewBox={`${-r - 1} ${-r - 1} ${2 * r + 2} ${2 * r + 2}`}
      >
        {hasRoleBadge(serverBadgeStyleOf(role, status, apart), stage.letters) && (
          <RoleBadge role={role} status={status} apart={apart} r={r} fontSize={12} />
        )}
      </svg>
      <span className="log-server-name">{common.server(id)}</span>
    </button>
  );
});

interface LogCellProps extends StoredStateView {
  /** Null: the log has none here. */
  entry: LogEnd | null;
  /** Whatever its holder knows. */
  isCommitted: boolean;
  durable: boolean;
  /** It differs from the compared log. */
  isDifferent: boolean;
  layout: LogTableLayout;
  firstVoters: readonly ServerId[];
}

/** The note of a field if it is a number. Words are too wide for cells, whose style conveys the same. */
export const numericCellNoteOf = ({ note }: Pick<StoredStateView, 'note'>): string => (/\d/.test(note) ? note : '');

/** An entry: its term, and its command if there is room; or its empty place. Memoised, because there are many. */
const LogCell = memo(function LogCell(props: LogCellProps) {
  const { entry, note, look, isCommitted, durable, isDifferent, layout, firstVoters } = props;
  const texts = useTexts().tables.log;
  if (entry === null) return <td className="log-empty" aria-label={texts.empty} />;
  const { index, term } = entry;
  const members = entry.command.type === 'configuration' ? entry.command.configuration : null;
  const short =
    members === null
      ? logCommandLabel(entry.command, texts.noop)
      : configurationEntryLabel(members, votersBeforeEntry(entry, firstVoters));
  const command = members === null ? short : texts.members(members.voters, members.next);
  const isTooLong = (text: string) => logCellWidthFor(layout, numericCellNoteOf({ note }), text) > layout.cellWidth;
  const shown = isTooLong(short) || /←\p{L}{2}/u.test(short) ? withoutDefaultKey(short) : short;
  // Clips only texts that are too long, because browsers keep a clip region for each such cell.
  const isLong = isTooLong(shown);
  const kind = members === null ? '' : members.next === null ? 'is-members' : 'is-members is-joint';
  const committed = look === 'sure' || isCommitted;
  const knowledge = look === 'sure' ? '' : isCommitted ? 'is-unaware' : 'is-open';
  const state = `${knowledge} ${durable ? '' : 'is-volatile'} ${look === 'void' ? 'is-void' : ''}`;
  const classes = `${termColorClassName(Number.parseInt(note, 10))} ${kind} ${state} ${isDifferent ? 'is-unlike' : ''} ${isLong ? 'is-long' : ''}`;
  const above = layout.style === 'number' ? texts.narrowCell(note, shown) : numericCellNoteOf({ note });
  const label = texts.cell({ index, term, command, note, committed, durable });
  return (
    <td aria-label={label} title={label} className={`log-cell ${classes}`}>
      {above === '' ? null : <b>{above}</b>}
      {layout.style === 'number' ? null : above === '' ? shown : `${layout.style === 'stacked' ? '\n' : ' '}${shown}`}
    </td>
  );
});

interface LogSnapshotProps {
  /** The last entry in the snapshot. */
  last: ServerView['log'];
  /** The number of columns that it covers. */
  columns: number;
  width: number;
}

/** The snapshot at the start of a log, as one block over the entries that it replaced. */
function LogSnapshot({ last: { index, term }, columns, width }: LogSnapshotProps) {
  const texts = useTexts().tables.log;
  const label = texts.snapshot(index, term);
  return (
    <td colSpan={columns} aria-label={label} title={label} className="log-snapshot" style={{ width }}>
      <b className="log-snapshot__part">{term}</b>
      <i className="log-snapshot__part">{texts.snapshotCell(index, columns > 2)}</i>
    </td>
  );
}

interface LogGapProps {
  from: number;
  to: number;
  log: LogEnd;
}

/** Entries without columns. */
function LogGap({ from, to, log }: LogGapProps) {
  const texts = useTexts().tables.log;
  return (
    <td className="log-gap" aria-label={texts.hidden(from, to)}>
      {collapsedEntriesText(from, to, log)}
    </td>
  );
}

import { memo } from 'react';
import type { Entry, Log, ServerId } from '../../engine/cluster-model';
import type { ServerView, StoredStateView } from '../../engine/trace/frame-types';
import { useTexts } from '../../i18n';
import { ServerBadge } from '../marks/badges';
import { firstThatFits, fitText } from '../marks/fit-text';
import { MarkShape, tabWidth } from '../marks/MarkShape';
import type { EntryMark } from '../marks/mark-types';
import { MIN_FONT } from '../marks/sizes';
import { termColorClassName } from '../primitives/canvas-styles';
import { configurationEntryLabel, logCommandLabel, shortTerm, withoutDefaultKey } from './entry-labels';
import { configurationBefore, entryAtIndex, entryStorageStatus } from './log-lookup';
import { CELL_GAP, columnEntries, type LogColumn, type LogTableLayout, logRowY } from './log-table-layout';

type ServerFacts = Pick<
  ServerView,
  'id' | 'role' | 'status' | 'term' | 'log' | 'stored' | 'promisedNumber' | 'base' | 'commitIndex'
>;

interface LogRowProps extends ServerFacts {
  layout: LogTableLayout;
  columns: readonly LogColumn[];
  /** Replaces the role in the row's header if the server is a learner or a spare. */
  apart: 'learner' | 'spare' | null;
  firstVoters: readonly ServerId[];
  /**
   * In Raft, the index of the last committed entry in this server's log, which the server may not know yet. If commits
   * are hidden, it's the log's last index.
   */
  committedUpTo: number;
  /**
   * Whether leaders committed a different entry at this index. It's set only while one of Raft's rules is switched off,
   * because a commitIndex can then be wrong.
   */
  isContradicted?: (entry: Entry) => boolean;
  /** The last index on disk. */
  durable: number;
  /** The leader's matchIndex and nextIndex for this server. */
  match?: number;
  next?: number;
  selected: boolean;
  onSelect?: (id: ServerId) => void;
}

/** One server's log. Its props can be compared shallowly, so it re-renders only when one of them changes. */
export const LogRow = memo(function LogRow(props: LogRowProps) {
  const { layout, columns, id, log, base, selected } = props;
  const texts = useTexts().tables.log;
  const entries = columnEntries(log, columns);
  const states = entries.map((entry) => entry && entryStorageStatus(props, entry));
  const covered = columns.filter((column) => (column.type === 'entry' ? column.index : column.to) <= base).length;
  const snapshot = covered === 0 ? null : entryAtIndex(log, base);
  const first = snapshot === null ? 0 : covered;
  const cells = columns.map((column, i) => {
    // Key the cells by position, because updating a cell during a scroll is faster than creating one.
    const key = layout.pitch * i;
    const [entry, state] = [entries[i], states[i]];
    if (column.type === 'gap')
      return (
        <td key={key} className="log-gap" aria-label={texts.hidden(column.from, column.to)}>
          {gapText(column, log)}
        </td>
      );
    if (entry === null || state === null) return <td key={key} className="log-empty" aria-label={texts.empty} />;
    const isContradicted = props.isContradicted?.(entry);
    return (
      <LogCell
        key={key}
        {...state}
        look={isContradicted ? 'open' : state.look}
        entry={entry}
        layout={layout}
        firstVoters={props.firstVoters}
        tab={layout.hasCommands && (i === first || states[i - 1]?.note !== state.note) ? tabOf(state.note, props) : ''}
        isCommitted={!isContradicted && entry.index <= props.committedUpTo}
        durable={entry.index <= props.durable}
      />
    );
  });
  return (
    <tr
      className={selected ? 'log-row is-selected' : 'log-row'}
      style={{ top: logRowY(layout, id - 1), height: layout.cellHeight, paddingLeft: layout.left }}
    >
      <ServerName {...props} />
      {layout.aside === 0 ? null : <td className="log-pledge">{props.promisedNumber || '–'}</td>}
      {snapshot === null ? null : <LogSnapshot last={snapshot} columns={covered} layout={layout} />}
      {cells.slice(first)}
    </tr>
  );
});

/**
 * The text for a gap (a run of entries without columns). If the log ends inside the gap, the text gives its last index.
 */
const gapText = ({ from, to }: { from: number; to: number }, { index }: Log): string =>
  index < from ? '' : index < to ? `…${index}` : '⋯';

/** The row's header. Only a pointer can select the server here, because keyboard users can select it on the stage. */
function ServerName({ id, role, status, term, apart, log, commitIndex, match, next, onSelect }: LogRowProps) {
  const { common, tables } = useTexts();
  const name = tables.log.row(id, status === 'up' ? (apart ?? role) : status, log.index, commitIndex);
  const isLed = match !== undefined && next !== undefined;
  return (
    <th scope="row" aria-label={isLed ? common.parts([name, tables.log.progress(match, next)]) : name}>
      {/* Some screen readers need text here. It's constant, because changing it with the log would force a layout. */}
      <span className="unseen">{common.server(id)}</span>
      <button type="button" tabIndex={-1} className="log-server" onClick={() => onSelect?.(id)} aria-hidden="true">
        <svg aria-hidden="true" width="16" height="16" viewBox="-8 -9 16 16">
          <ServerBadge look={apart === null ? role : 'outsider'} status={status} term={term} />
        </svg>
        {common.server(id)}
      </button>
    </th>
  );
}

interface LogCellProps extends StoredStateView {
  entry: Entry;
  /** The text on the entry's tab. It's empty except where a run of entries from one term begins. */
  tab: string;
  /** Whether the entry is committed, even if this server does not know that. */
  isCommitted: boolean;
  durable: boolean;
  layout: LogTableLayout;
  firstVoters: readonly ServerId[];
}

/**
 * The text on an entry's tab, which is the entry's note if that contains a number, such as a term. Other notes wouldn't
 * fit, and the cell's style already shows them.
 */
export const tabOf = (note: string, { stored }: Pick<ServerFacts, 'stored'>): string =>
  !/\d/.test(note) ? '' : stored === null ? shortTerm(note) : note;

/**
 * One entry, showing its command if there's room. In Raft, a narrow cell shows the term instead. It's memoized, because
 * there are many cells.
 */
const LogCell = memo(function LogCell(props: LogCellProps) {
  const { entry, note, look, tab, isCommitted, durable, layout, firstVoters } = props;
  const texts = useTexts().tables.log;
  const members = entry.command.type === 'configuration' ? entry.command.configuration : null;
  const whole =
    members === null
      ? logCommandLabel(entry.command, texts.noop)
      : configurationEntryLabel(members, configurationBefore(entry, firstVoters));
  const short = withoutDefaultKey(whole);
  const room = layout.cellWidth - tabWidth(tab) - 2;
  // When the value is a word, always omit the default key, so that short and long words look alike.
  const wordings = layout.hasCommands ? [/←\p{L}{2}/u.test(whole) ? short : whole, short] : [];
  const least = layout.hasCommands ? short : texts.narrowCell(note, short);
  const label = firstThatFits(wordings, room, layout.font) || fitText(least, room, MIN_FONT);
  const committed = look === 'sure' || isCommitted;
  const command = members === null ? whole : texts.members(members.voters, members.next);
  const description = texts.cell({ index: entry.index, term: entry.term, command, note, committed, durable });
  const knowledge = look === 'sure' ? '' : isCommitted ? 'is-unaware' : 'is-open';
  const hue = termColorClassName(Number.parseInt(note, 10));
  return (
    <td aria-label={description} title={description} className={`log-cell ${hue} ${knowledge}`}>
      <CellPicture
        width={layout.cellWidth}
        height={layout.cellHeight}
        look={look === 'void' ? 'deleted' : 'stored'}
        label={label}
        font={firstThatFits([label], room, layout.font) === '' ? MIN_FONT : layout.font}
        tab={tab}
        solid={Number(committed || look === 'void')}
      />
    </td>
  );
});

/** The snapshot at the start of a log, as one block over the entries that it replaced. */
function LogSnapshot({ last, columns, layout }: { last: Entry; columns: number; layout: LogTableLayout }) {
  const { tables, stage } = useTexts();
  const texts = tables.log;
  // In a recording, a snapshot without a term only stands for entries that weren't recorded.
  const isUnknown = last.term === 0;
  const description = isUnknown ? stage.verdicts.veil.unknown : texts.snapshot(last.index, last.term);
  const width = columns * layout.pitch - CELL_GAP;
  const wordings = isUnknown
    ? [description, '?']
    : [texts.snapshotCell(last.index, true), texts.snapshotCell(last.index, false), String(last.index)];
  const tab = !isUnknown && (layout.hasCommands || columns > 2) ? shortTerm(last.term) : '';
  return (
    <td
      colSpan={columns}
      aria-label={description}
      title={description}
      className={`log-snapshot ${termColorClassName(last.term)}`}
      style={{ width }}
    >
      <CellPicture
        width={width}
        height={layout.cellHeight}
        look="snapshot"
        label={firstThatFits(wordings, width - tabWidth(tab) - 2, MIN_FONT)}
        font={MIN_FONT}
        tab={tab}
        solid={1}
      />
    </td>
  );
}

function CellPicture(cell: Omit<EntryMark, 'type' | 'key' | 'layer' | 'x' | 'y' | 'opacity'>) {
  const { width, height } = cell;
  return (
    <svg role="presentation" width={width} height={height} viewBox={`${-width / 2} ${-height / 2} ${width} ${height}`}>
      <MarkShape mark={{ ...cell, type: 'entry', key: '', layer: 0, x: 0, y: 0, opacity: 1 }} />
    </svg>
  );
}

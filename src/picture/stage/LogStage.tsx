import './LogStage.css';
import { createContext, memo, useContext, useSyncExternalStore } from 'react';
import type { AppendEntries, Entry, Index, ServerId } from '../../engine/raft';
import type { Frame, MessageView, ServerView } from '../../engine/trace/frame';
import { useTexts } from '../../i18n';
import { termClass } from '../draw/looks';
import { commandLabel, membersLabel } from '../scene/entry-labels';
import { angleAt, type Size, textWidth, viewpoint } from '../scene/geometry';
import { MARK_HUES } from '../scene/glyphs';
import { entryAtIndex, ghostOpacity, lastIndex, votersBefore } from '../scene/log';
import {
  cellX,
  flightOf,
  type LogFlight,
  type LogStageLayout,
  layoutLogStage,
  railsAfter,
  railX,
  railY,
  rowMiddle,
  rowTop,
} from '../scene/log-stage';
import { crossPath, RING, selectionPath, wakePath } from '../scene/paths';
import { Ballot } from './Ballot';
import { useStageEvents } from './events';
import { ballotsOf } from './labels';
import { MessageGlyph } from './MessageGlyph';
import { lookOf, TermChip } from './marks';
import type { FrameSource, StageTarget } from './types';

/** What a sentence names. Nothing at all means that everything is equally important. */
export interface Named {
  readonly servers: readonly ServerId[];
  readonly entries: readonly Index[];
  /** Commands as they stand in the cells, such as x←1. */
  readonly commands: readonly string[];
  /** Of entries that differ between servers, those of these terms are meant, too. */
  readonly terms?: readonly number[];
}

interface LogStageProps {
  readonly source: FrameSource;
  readonly size: Size;
  /** The last column of the run. */
  readonly to: Index;
  readonly named: Named;
  /** Says how many servers store an entry. */
  readonly copies: (count: number, all: number, committed: boolean) => string;
  readonly selection: StageTarget | null;
  readonly onSelect: (target: StageTarget | null) => void;
  readonly onMenu?: (target: StageTarget, anchor: DOMRect) => void;
  readonly reducedMotion: boolean;
  /** Shows from where the leader sends entries to each follower. */
  readonly showsNext?: boolean;
  /** How to write the values of entries that are just words. */
  readonly words?: Readonly<Record<string, string>>;
}

/** The label of a client's entry. */
const WordsContext = createContext<LogStageProps['words']>(undefined);

function useLabel(entry: Entry, firstVoters: readonly ServerId[]): string {
  const { noop } = useTexts().tables.log;
  const words = useContext(WordsContext);
  const { command } = entry;
  if (command.type === 'configuration') return membersLabel(command.configuration, votersBefore(entry, firstVoters));
  const value = command.type === 'client' && command.operation.type === 'put' ? command.operation.value : '';
  return words?.[value] ?? commandLabel(command, noop);
}

/** With more columns, entries could not be read; the first ones are left out. */
const COLUMNS_MOST = 14;

/** All messages are elements. */
const NO_CANVAS = { current: null };

/** The servers' logs as the stage, with the messages between them. A picture of the current frame only. */
export function LogStage(props: LogStageProps) {
  const { source, size, to, named, copies, selection, onSelect, reducedMotion, showsNext = false, words } = props;
  const frame = useSyncExternalStore(source.subscribe, source.current, source.current);
  const texts = useTexts();
  const events = useStageEvents({ selection, onSelect, onMenu: props.onMenu, painter: NO_CANVAS, source });
  // Whoever takes over may write more than the run does.
  const end = Math.max(to, lastIndex(frame) + 1);
  const layout = layoutLogStage(size, frame.servers.length, Math.max(1, end - COLUMNS_MOST + 1), end);
  const lit = litIn(frame, named, texts.tables.log.noop);
  const leader = viewpoint(frame.servers, null);
  const rails = railsAfter(frame);
  const flying = frame.messages
    .filter(({ phase }) => phase !== 'waiting')
    .map((view) => flightOf(layout, view, rails, frame.servers[view.to - 1].status === 'crashed', reducedMotion));
  const flights = (Part: typeof Copies | typeof Glyph) => (
    <g className="log-stage__flights">
      {flying.map((flight) => (
        <g
          key={flight.view.key}
          className={
            isSelected(selection, 'message', flight.view.key)
              ? 'is-selected'
              : lit === null || isFlightLit(flight.view, lit, named)
                ? undefined
                : 'is-dim'
          }
        >
          <Part layout={layout} flight={flight} firstVoters={frame.firstVoters} />
        </g>
      ))}
    </g>
  );
  return (
    <WordsContext value={words}>
      {/* biome-ignore lint/a11y/useSemanticElements: SVG has no element for a group of buttons. */}
      <svg
        className={`log-stage marks-svg${lit === null ? '' : ' is-telling'}`}
        width={size.width}
        height={size.height}
        viewBox={`0 0 ${size.width} ${size.height}`}
        role="group"
        aria-label={texts.tables.log.title}
        {...events}
      >
        <Hatching />
        <Columns layout={layout} frame={frame} lit={lit} say={copies} />
        {rails.map((after) => (
          <path
            key={after}
            className="log-stage__rail"
            d={`M${railX(layout, frame, after)} ${railY(layout, after)}H${size.width}`}
          />
        ))}
        {/* Below the cells, which may stand where a copy will land. */}
        {flights(Copies)}
        {frame.servers.map((server) => (
          <g
            key={server.id}
            data-server={server.id}
            className={`server look-${lookOf(server.role, server.status)}${isSelected(selection, 'server', server.id) ? ' is-selected' : ''}`}
          >
            <Head
              layout={layout}
              frame={frame}
              server={server}
              isLit={lit === null || lit.servers.includes(server.id)}
            />
            <Row
              layout={layout}
              id={server.id}
              log={server.log}
              base={server.base}
              commitIndex={server.commitIndex}
              isDown={server.status === 'crashed'}
              lit={lit === null ? null : keyOf(lit, server.id)}
              firstVoters={frame.firstVoters}
            />
            <Ghosts layout={layout} frame={frame} id={server.id} />
            {showsNext && leader !== null && leader.id !== server.id ? (
              <Next layout={layout} id={server.id} next={leader.nextIndex?.[server.id] ?? 0} />
            ) : null}
          </g>
        ))}
        {flights(Glyph)}
      </svg>
    </WordsContext>
  );
}

const isSelected = (selection: StageTarget | null, type: StageTarget['type'], id: number) =>
  selection?.type === type && (selection.type === 'server' ? selection.id : selection.key) === id;

/** The servers and cells that a sentence is about. */
interface Lit {
  readonly servers: readonly ServerId[];
  readonly columns: readonly Index[];
  /** Named entries by index and term. */
  readonly entries: readonly { readonly index: Index; readonly term: number }[];
}

/** Null if everything is. */
function litIn(frame: Frame, { servers, entries, commands, terms = [] }: Named, noop: string): Lit | null {
  if (servers.length + entries.length + commands.length === 0) return null;
  const found: { index: Index; term: number }[] = [];
  const note = ({ index, term }: Entry) => {
    if (!found.some((one) => one.index === index && one.term === term)) found.push({ index, term });
  };
  const reference = viewpoint(frame.servers, null);
  for (const index of entries) {
    const own = reference === null ? null : entryAtIndex(reference.log, index);
    if (own !== null) note(own);
    for (const { id, log } of frame.servers) {
      const entry = entryAtIndex(log, index);
      // The named servers may hold another entry there.
      if (entry !== null && (own === null || servers.includes(id) || terms.includes(entry.term))) note(entry);
    }
  }
  for (const { log } of commands.length === 0 ? [] : frame.servers) {
    for (let entry: Entry | null = log; entry !== null && entry.index > 0; entry = entry.previous) {
      if (commands.includes(commandLabel(entry.command, noop))) note(entry);
    }
  }
  const columns = [...entries, ...found.map(({ index }) => index)];
  if (servers.length + columns.length === 0) return null;
  const holders = frame.servers.filter(({ log }) =>
    found.some(({ index, term }) => entryAtIndex(log, index)?.term === term),
  );
  return { servers: [...new Set([...servers, ...holders.map(({ id }) => id)])], columns, entries: found };
}

/** What of a row is lit, as a text that only changes with it: `*` is all of it. */
function keyOf({ servers, entries }: Lit, id: ServerId): string {
  if (entries.length === 0) return servers.includes(id) ? '*' : '';
  return entries.map(({ index, term }) => `${index}.${term}`).join(' ');
}

/** The entries that a message of Raft carries; null for all others. */
const entriesOf = ({ message }: MessageView): readonly Entry[] | null =>
  message.type === 'AppendEntries' ? (message as AppendEntries).entries : null;

/** A message is lit if it carries a named entry, or goes between those that are named. */
function isFlightLit(view: MessageView, { entries }: Lit, { servers }: Named): boolean {
  const carried = entriesOf(view);
  if (carried !== null && entries.length > 0) {
    return carried.some(({ index, term }) => entries.some((entry) => entry.index === index && entry.term === term));
  }
  const ends = [view.from, view.to].filter((id) => servers.includes(id)).length;
  return ends === 2 || (ends === 1 && servers.length === 1);
}

/** Dashes and hatching mean provisional. */
function Hatching() {
  return (
    <pattern
      id="log-hatch"
      width={6}
      height={6}
      patternUnits="userSpaceOnUse"
      patternTransform="rotate(45)"
      className="log-stage__hatch"
    >
      <path d="M1.5 0V6" />
    </pattern>
  );
}

interface ColumnsProps {
  readonly layout: LogStageLayout;
  readonly frame: Frame;
  readonly lit: Lit | null;
  readonly say: LogStageProps['copies'];
}

/** The numbers of the columns, and how many servers have the entry that the sentence is about. */
function Columns({ layout, frame, lit, say }: ColumnsProps) {
  const columns = Array.from({ length: layout.to - layout.from + 1 }, (_, i) => layout.from + i);
  const [one, ...others] = lit?.entries ?? [];
  const told = one === undefined || others.length > 0 ? null : one;
  const copies = frame.servers.filter(({ log }) => told !== null && entryAtIndex(log, told.index)?.term === told.term);
  // Once is for ever, also while nobody leads.
  const isCommitted = copies.some(({ commitIndex }) => told !== null && commitIndex >= told.index);
  const text = told === null ? '' : say(copies.length, frame.servers.length, isCommitted);
  return (
    <>
      {columns.map((index) => (
        <text
          key={index}
          className={`log-stage__index${lit === null || lit.columns.includes(index) ? '' : ' is-dim'}`}
          x={cellX(layout, index) + layout.cell.width / 2}
          y={layout.top - 9}
        >
          {index}
        </text>
      ))}
      {told === null ? null : (
        <text className="log-stage__copies" x={copiesX(layout, told.index, text)} y={layout.top - 26}>
          {text}
        </text>
      )}
    </>
  );
}

/** Above its column, as far as the stage is wide enough. */
function copiesX(layout: LogStageLayout, index: Index, text: string): number {
  const half = textWidth(text, 15) / 2 + 4;
  return Math.max(half, Math.min(layout.size.width - half, cellX(layout, index) + layout.cell.width / 2));
}

interface HeadProps {
  readonly layout: LogStageLayout;
  readonly frame: Frame;
  readonly server: ServerView;
  readonly isLit: boolean;
}

/** The server at the head of its row, with its term and the votes that it collects. */
function Head({ layout, frame, server, isLit }: HeadProps) {
  const texts = useTexts();
  const { heads, chips, r } = layout;
  const { id, role, status, term, log, commitIndex } = server;
  const ballots = chips === null ? null : ballotsOf(server, frame);
  const kind =
    role === 'precandidate' ? 'prevotes' : role === 'leader' && (ballots?.length ?? 0) > 1 ? 'copies' : 'votes';
  const dots = `0.1 ${(2 * Math.PI * r) / Math.round((2 * Math.PI * r) / 6) - 0.1}`;
  const dashes = { crashed: dots, candidate: '6 3.6', precandidate: '6 3.6' }[
    status === 'up' ? role : (status as string)
  ];
  return (
    <g className={isLit ? undefined : 'is-dim'} transform={`translate(${heads} ${rowMiddle(layout, id)})`}>
      <circle className="server-body" r={r} strokeDasharray={dashes} />
      <text className="server-name" fontSize={Math.max(12, r * 0.62)} y={Math.max(12, r * 0.62) * 0.35}>
        {texts.common.server(id)}
      </text>
      {chips === null ? null : (
        <g>
          <TermChip
            term={term}
            text={texts.stage.chip(term)}
            x={chips - heads}
            y={ballots === null ? 0 : -9}
            fontSize={13}
          />
          {ballots === null ? null : (
            <g transform={`translate(${chips - heads} ${-15})`}>
              <Ballot rows={ballots} kind={kind} r={24} />
            </g>
          )}
        </g>
      )}
      {/* biome-ignore lint/a11y/useSemanticElements: there is no button element in SVG. */}
      <circle
        className="hit"
        r={Math.max(14, r + 3)}
        role="button"
        tabIndex={0}
        aria-label={texts.tables.log.row(id, lookOf(role, status), log.index, commitIndex)}
      />
      <path className="arcs" d={selectionPath(r * RING)} />
    </g>
  );
}

interface RowProps {
  readonly layout: LogStageLayout;
  readonly id: ServerId;
  readonly log: ServerView['log'];
  readonly base: Index;
  readonly commitIndex: Index;
  readonly isDown: boolean;
  /** See `keyOf`; null if all rows are. */
  readonly lit: string | null;
  readonly firstVoters: readonly ServerId[];
}

const Row = memo(
  function Row({ layout, id, log, base, commitIndex, isDown, lit, firstVoters }: RowProps) {
    const top = rowTop(layout, id);
    const named = lit?.split(' ') ?? [];
    const columns = Array.from({ length: layout.to - layout.from + 1 }, (_, i) => layout.from + i);
    const snapshot = base < layout.from ? null : entryAtIndex(log, base);
    return (
      // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus.
      <g className={isDown ? 'is-down' : undefined} aria-hidden="true">
        {snapshot === null ? null : (
          <SnapshotBlock layout={layout} top={top} last={snapshot} isDim={lit !== null && lit !== '*'} />
        )}
        {columns.map((index) => {
          if (snapshot !== null && index <= base) return null;
          const entry = entryAtIndex(log, index);
          const x = cellX(layout, index);
          if (entry === null) {
            const y = top + layout.cell.height;
            return <path key={index} className="log-stage__slot" d={`M${x} ${y}h${layout.cell.width}`} />;
          }
          const isNamed = named.includes(`${index}.${entry.term}`);
          const isDim = lit !== null && lit !== '*' && !isNamed;
          return (
            <Cell
              key={index}
              layout={layout}
              entry={entry}
              x={x}
              y={top}
              firstVoters={firstVoters}
              look={`${index <= commitIndex ? '' : 'is-open'}${isNamed ? ' is-named' : ''}${isDim ? ' is-dim' : ''}`}
            />
          );
        })}
      </g>
    );
  },
  (a, b) =>
    a.log === b.log &&
    a.base === b.base &&
    a.commitIndex === b.commitIndex &&
    a.isDown === b.isDown &&
    a.lit === b.lit &&
    isSameLayout(a.layout, b.layout),
);

function isSameLayout(a: LogStageLayout, b: LogStageLayout): boolean {
  return a.size === b.size && a.from === b.from && a.to === b.to && a.rowPitch === b.rowPitch;
}

interface CellProps {
  readonly layout: LogStageLayout;
  readonly entry: Entry;
  readonly x: number;
  readonly y: number;
  readonly look: string;
  readonly firstVoters: readonly ServerId[];
  readonly opacity?: number;
}

/** An entry: its term, and below it the command if there is room. */
function Cell({ layout, entry, x, y, look, firstVoters, opacity }: CellProps) {
  const label = useLabel(entry, firstVoters);
  const { width, height } = layout.cell;
  const { term } = entry;
  const font = Math.max(12, Math.min(20, height * 0.31));
  const fitting = [font, 15, 13, 12].find((one) => one <= font && textWidth(label, one) <= width - 4);
  const isTall = height >= 31;
  const size = isTall ? fitting : undefined;
  const first = size === undefined ? height / 2 + font * 0.35 : height / 2 - font * 0.22;
  return (
    <g className={`log-stage__cell ${termClass(term)} ${look}`} transform={`translate(${x} ${y})`} opacity={opacity}>
      <rect width={width} height={height} rx={3} />
      {look.includes('is-open') ? <rect className="log-stage__open" width={width} height={height} rx={3} /> : null}
      <text className="log-stage__term" x={width / 2} y={first} fontSize={Math.max(12, font * 0.82)}>
        {term}
      </text>
      {size === undefined ? null : (
        <text x={width / 2} y={height / 2 + size * 0.98} fontSize={size}>
          {label}
        </text>
      )}
    </g>
  );
}

/** The snapshot that replaced the start of a log, as one block. */
function SnapshotBlock(props: { layout: LogStageLayout; top: number; last: Entry; isDim: boolean }) {
  const { layout, top, last, isDim } = props;
  const texts = useTexts().tables.log;
  const { width, height } = layout.cell;
  const whole = cellX(layout, last.index) + width - layout.left;
  const text = texts.snapshotCell(last.index, last.index - layout.from > 1);
  return (
    <g className={`log-stage__snapshot${isDim ? ' is-dim' : ''}`} transform={`translate(${layout.left} ${top})`}>
      <rect width={whole} height={height} rx={3} />
      {[0.22, 0.5, 0.78].map((share) => (
        <path key={share} d={`M4 ${height * share}H${whole - 4}`} />
      ))}
      <text x={whole / 2} y={height / 2 + 5} fontSize={14}>
        {text}
      </text>
    </g>
  );
}

/** Entries that were just deleted. */
function Ghosts({ layout, frame, id }: { layout: LogStageLayout; frame: Frame; id: ServerId }) {
  const echo = frame.echoes.findLast((one) => one.type === 'truncate' && one.server === id);
  if (echo?.type !== 'truncate') return null;
  const { log } = frame.servers[id - 1];
  return echo.entries
    .filter(({ index }) => index > log.index && index <= layout.to)
    .map((entry) => (
      <Cell
        key={entry.index}
        layout={layout}
        entry={entry}
        x={cellX(layout, entry.index)}
        y={rowTop(layout, id)}
        look="is-gone"
        firstVoters={frame.firstVoters}
        opacity={ghostOpacity(echo.age)}
      />
    ));
}

/** Points at the next entry that the leader sends to a follower. */
function Next({ layout, id, next }: { layout: LogStageLayout; id: ServerId; next: Index }) {
  const index = Math.min(layout.to, Math.max(layout.from, next));
  const size = Math.max(3.4, Math.min(6, (layout.rowPitch - layout.cell.height) * 0.36));
  const x = cellX(layout, index) + layout.cell.width / 2;
  return (
    <path
      className="log-stage__next"
      d={`M${x} ${rowTop(layout, id) + layout.cell.height + 1.5}l${size} ${size * 1.6}h${-2 * size}z`}
    />
  );
}

interface FlightProps {
  readonly layout: LogStageLayout;
  readonly flight: LogFlight;
  readonly firstVoters: readonly ServerId[];
}

/** The entries that a message carries, where they will land. */
function Copies({ layout, flight: { view, head, cross }, firstVoters }: FlightProps) {
  if (cross !== null) return null;
  return entriesOf(view)
    ?.filter(({ index }) => index >= layout.from && index <= layout.to)
    .map((entry) => (
      <Cell
        key={entry.index}
        layout={layout}
        entry={entry}
        x={cellX(layout, entry.index)}
        y={rowTop(layout, view.to)}
        look="is-coming"
        firstVoters={firstVoters}
        opacity={head}
      />
    ));
}

/** A message on its way beside the servers. */
function Glyph({ layout, flight: { view, at, curve, head, cross } }: FlightProps) {
  return (
    <>
      <path className={`wake hue-${MARK_HUES[view.mark]}`} d={wakePath(curve, 0, head, 2.6)} />
      <g
        data-message={view.key}
        transform={`translate(${at.x} ${at.y}) rotate(${Math.round((angleAt(curve, head) * 180) / Math.PI)})`}
      >
        <MessageGlyph kind={view.mark} scale={Math.max(0.62, layout.r / 34)} />
        <circle className="hit" r={14} />
        <path className="arcs" d={selectionPath(14)} />
      </g>
      {cross === null ? null : (
        <g transform={`translate(${cross.x} ${cross.y})`}>
          <path className="cross-halo" d={crossPath(7)} />
          <path className="cross" d={crossPath(7)} />
        </g>
      )}
    </>
  );
}

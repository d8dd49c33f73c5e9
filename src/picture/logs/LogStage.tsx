import './LogStage.css';
import { createContext, memo, useContext, useSyncExternalStore } from 'react';
import type { Entry, LogIndex, ServerId } from '../../engine/cluster-model';
import type { Violation } from '../../engine/invariants/safety-property';
import type { Frame, MessageView, ServerView } from '../../engine/trace/frame-types';
import type { StepSubject } from '../../engine/trace/step-subject';
import { useTexts } from '../../i18n';
import { termColorClassName } from '../canvas/canvas-styles';
import { useStageEvents } from '../input/useStageEvents';
import { decisionToShow, violationLocationOf } from '../scene/decision-to-show';
import { degreesOnCurve, estimateTextWidth, leaderWhoseIndexesAreShown, type Size } from '../scene/geometry';
import { centerOf } from '../scene/label-placer';
import { latestClientExchange } from '../scene/latest-client-exchange';
import { configurationEntryLabel, logCommandLabel } from '../scene/logs/entry-labels';
import { type LogHighlights, logHighlightsOf } from '../scene/logs/log-highlights';
import {
  type LogStageLayout,
  type LogStageMessage,
  layoutLogStage,
  logRowVoteTally,
  logStageCellX,
  logStageGlyphScale,
  logStageGrid,
  logStageMessages,
  logStageRowMiddle,
  logStageRowTop,
  nextIndexMarkerBox,
  partitionLineStartX,
  partitionLineY,
  placeClientBelowLogs,
  rowsBeforePartitionLines,
} from '../scene/logs/log-stage-layout';
import { entryAtIndex, longestLogIndex, votersBeforeEntry } from '../scene/logs/log-table-layout';
import { committableIndex, layoutPausedLogStage } from '../scene/logs/paused-log-stage-layout';
import { MESSAGE_COLOR_BY_SYMBOL, requestGlyphPath } from '../scene/message-glyphs';
import {
  crossPath,
  diskFillPath,
  diskPath,
  diskTopPath,
  messageTrailPath,
  selectionArcsPath,
  TIMER_RING_RADIUS_RATIO,
} from '../scene/svg-paths';
import { RoleBadge, serverBadgeStyleOf, TermChip } from '../stage/badges';
import { ClientMark } from '../stage/ClientMark';
import { DecisionCard, decisionCardText, StageNotes } from '../stage/DecisionCard';
import { MessageGlyph } from '../stage/MessageGlyph';
import { voteTallyRowsOf } from '../stage/membership-status';
import { PartitionWall } from '../stage/NetworkWalls';
import { ServerVoteTally } from '../stage/ServerVoteTally';
import type { FrameSource, StageSelectionTarget } from '../stage/stage-types';
import { useTextScale } from '../stage/useTextScale';
import { DecisionEvidenceOverlay } from './DecisionEvidenceOverlay';

interface LogStageProps {
  readonly source: FrameSource;
  readonly size: Size;
  /** The last column of the run. */
  readonly to: LogIndex;
  readonly named: StepSubject;
  readonly selection: StageSelectionTarget | null;
  readonly onSelect: (target: StageSelectionTarget | null) => void;
  readonly onMenu?: (target: StageSelectionTarget, anchor: DOMRect) => void;
  readonly reducedMotion: boolean;
  /** Nothing moves, so there is time to read a verdict. */
  readonly paused?: boolean;
  /** The violation that the run has reached by now. */
  readonly broken?: Violation<string> | null;
  /** Shows from where the leader sends entries to each follower. */
  readonly showsNext?: boolean;
  /** Labels for entry values that are plain words. Set in beginner chapters, which show no verdicts. */
  readonly words?: Readonly<Record<string, string>>;
}

/** The label of a client's entry. */
const WordsContext = createContext<LogStageProps['words']>(undefined);

function useLabel(entry: Entry, firstVoters: readonly ServerId[]): string {
  const { noop } = useTexts().tables.log;
  const words = useContext(WordsContext);
  const { command } = entry;
  if (command.type === 'configuration')
    return configurationEntryLabel(command.configuration, votersBeforeEntry(entry, firstVoters));
  const value = command.type === 'client' && command.operation.type === 'put' ? command.operation.value : '';
  return words?.[value] ?? logCommandLabel(command, noop);
}

/** With more columns, entries could not be read; the first ones are left out. */
const MAX_COLUMNS = 14;

/** The log stage has no canvas painter: all its messages are SVG elements. */
const NO_CANVAS = { current: null };

/** The servers' logs as the stage, with the messages between them. A picture of the current frame only. */
export function LogStage(props: LogStageProps) {
  const { source, size, to, named, selection, onSelect, reducedMotion, showsNext = false, words } = props;
  const { paused = true, broken = null } = props;
  const frame = useSyncExternalStore(source.subscribe, source.current, source.current);
  const texts = useTexts();
  const events = useStageEvents({ selection, onSelect, onMenu: props.onMenu, painter: NO_CANVAS, source });
  const least = 12 * useTextScale(size.width / 660);
  // A reader who takes over may append more entries than the original run has.
  const end = Math.max(to, longestLogIndex(frame) + 1);
  const layout = layoutLogStage(size, frame.servers.length, Math.max(1, end - MAX_COLUMNS + 1), end, least);
  const explains = paused && words === undefined;
  const violation = explains ? violationLocationOf(broken, frame) : null;
  const decision = explains && violation === null ? decisionToShow(frame, selection, named.servers ?? []) : null;
  const lighting = logHighlightsOf(frame, named, decision);
  const leader = showsNext ? leaderWhoseIndexesAreShown(frame.servers, null) : null;
  // The decision card already shows the ballot strip of its server.
  const counter = decision?.evidence?.type === 'count' ? decision.server : 0;
  const ballots = frame.servers.map((server) => {
    const rows = server.id === counter ? null : voteTallyRowsOf(server, frame);
    return rows && logRowVoteTally(layout, server.id, rows);
  });
  const traffic = words === undefined && named.client ? latestClientExchange(frame, texts.stage.verdicts) : null;
  const client = traffic && placeClientBelowLogs(layout, traffic);
  const options = {
    texts: texts.stage.verdicts,
    client,
    named,
    selection,
    decision,
    violation,
    ballots,
    leader,
    reducedMotion,
  };
  const rest = paused ? layoutPausedLogStage(frame, layout, options) : null;
  const flying = rest?.flights ?? logStageMessages(layout, frame, reducedMotion);
  const flights = (Part: typeof IncomingEntries | typeof Glyph) => (
    <g className="log-stage__flights">
      {flying.map((flight) => (
        <g
          key={flight.view.key}
          className={
            isSelected(selection, 'message', flight.view.key)
              ? 'is-selected'
              : lighting === null || isFlightLit(flight.view, named)
                ? undefined
                : 'is-dim'
          }
        >
          <Part layout={layout} flight={flight} frame={frame} />
        </g>
      ))}
    </g>
  );
  return (
    <WordsContext value={words}>
      {/* biome-ignore lint/a11y/useSemanticElements: SVG has no element for a group of buttons. */}
      <svg
        className={`log-stage marks-svg${lighting === null ? '' : ' is-telling'}`}
        width={size.width}
        height={size.height}
        viewBox={`0 0 ${size.width} ${size.height}`}
        role="group"
        aria-label={texts.tables.log.title}
        {...events}
      >
        <Hatching />
        <ColumnNumbers layout={layout} lighting={lighting} />
        {rowsBeforePartitionLines(frame).map((after) => (
          <g key={after} className="short-rail log-stage__rail">
            <PartitionWall
              d={`M${partitionLineStartX(layout, frame, after)} ${partitionLineY(layout, after)}H${size.width}`}
            />
          </g>
        ))}
        {client && <ClientMark client={client} />}
        {flights(IncomingEntries)}
        {frame.servers.map((server) => (
          <g
            key={server.id}
            data-server={server.id}
            className={`server look-${serverBadgeStyleOf(server.role, server.status)}${isSelected(selection, 'server', server.id) ? ' is-selected' : ''}`}
          >
            <RowHeader
              layout={layout}
              server={server}
              isLit={
                lighting === null ||
                lighting.servers.includes(server.id) ||
                flying.some(({ view }) => view.to === server.id && isFlightLit(view, named) && entriesOf(view)?.length)
              }
              showsDisk={explains && named.disk === true && named.servers?.includes(server.id) === true}
            />
            <Row
              layout={layout}
              id={server.id}
              log={server.log}
              base={server.base}
              // A crashed server has lost its commitIndex, so its row shows what the others know to be committed.
              commitIndex={server.status === 'crashed' ? committableIndex(frame, server) : server.commitIndex}
              isDown={server.status === 'crashed'}
              lit={lighting && indexesIn(lighting.lit, server.id)}
              plain={lighting && indexesIn(lighting.plain, server.id)}
              firstVoters={frame.firstVoters}
            />
            {leader !== null && leader.id !== server.id ? (
              <NextIndexMarker layout={layout} id={server.id} next={leader.nextIndex?.[server.id] ?? 0} />
            ) : null}
          </g>
        ))}
        {frame.servers.map((server, i) => (
          <ServerVoteTally key={server.id} server={server} ballot={ballots[i]} />
        ))}
        <DecisionEvidenceOverlay
          frame={frame}
          grid={logStageGrid(layout)}
          decision={decision}
          violation={violation}
          isPaused={explains}
          named={named.servers}
        />
        {flights(Glyph)}
        {rest && explains && <StageNotes notes={rest.notes} />}
        {rest?.verdict && (
          // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a group of shapes is not interactive.
          <g role="img" aria-label={decisionCardText(rest.verdict, texts.stage.verdicts.withReason)}>
            {rest.card && rest.pointsAt && <DecisionCard card={rest.card} subject={{ ...rest.pointsAt, r: 0 }} />}
          </g>
        )}
      </svg>
    </WordsContext>
  );
}

const isSelected = (selection: StageSelectionTarget | null, type: StageSelectionTarget['type'], id: number) =>
  selection?.type === type && (selection.type === 'server' ? selection.id : selection.key) === id;

/** The indexes of one server's cells, joined into a string so that memoised rows can compare them. */
const indexesIn = (cells: LogHighlights['lit'], id: ServerId): string =>
  cells.flatMap(({ server, index }) => (server === id ? index : [])).join(' ');

const entriesOf = ({ request }: MessageView): readonly Entry[] | null =>
  request?.type === 'append' ? request.entries : null;

/** A message is highlighted if it runs between named servers, or to or from the only one named. */
function isFlightLit(view: MessageView, { servers = [] }: StepSubject): boolean {
  const ends = [view.from, view.to].filter((id) => servers.includes(id)).length;
  return ends >= Math.min(2, servers.length);
}

/** The hatch pattern of provisional entries. */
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

/** The numbers of the columns. Where there is room they say "entry", so that nobody takes them for terms. */
function ColumnNumbers({
  layout,
  lighting,
}: {
  readonly layout: LogStageLayout;
  readonly lighting: LogHighlights | null;
}) {
  const { entries } = useTexts().stage.verdicts;
  const font = [14, 12].find((size) => estimateTextWidth(entries(layout.to, layout.to), size) < layout.pitch - 2);
  const lit = lighting && [...lighting.lit, ...lighting.plain];
  return Array.from({ length: layout.to - layout.from + 1 }, (_, i) => layout.from + i).map((index) => (
    <text
      key={index}
      className={`log-stage__index${lit === null || lit.some((cell) => cell.index === index) ? '' : ' is-dim'}`}
      x={logStageCellX(layout, index) + layout.cell.width / 2}
      y={layout.top - 9}
      fontSize={font ?? 14}
    >
      {font === undefined ? index : entries(index, index)}
    </text>
  ));
}

interface RowHeaderProps {
  readonly layout: LogStageLayout;
  readonly server: ServerView;
  readonly isLit: boolean;
  readonly showsDisk: boolean;
}

/** The server at the head of its row, with its term. */
function RowHeader({ layout, server, isLit, showsDisk }: RowHeaderProps) {
  const texts = useTexts();
  const { heads, chips, r } = layout;
  const { id, role, status, term, log, commitIndex, writing } = server;
  const y = logStageRowMiddle(layout, id);
  const small = Math.max(6, r * 0.34);
  const dots = `0.1 ${(2 * Math.PI * r) / Math.round((2 * Math.PI * r) / 6) - 0.1}`;
  const dashes = { crashed: dots, candidate: '6 3.6', precandidate: '6 3.6' }[
    status === 'up' ? role : (status as string)
  ];
  return (
    <g transform={`translate(${heads} ${y})`}>
      <g className={isLit ? undefined : 'is-dim'}>
        <circle className="server-body" r={r} strokeDasharray={dashes} />
        <text className="server-name" fontSize={Math.max(12, r * 0.62)} y={Math.max(12, r * 0.62) * 0.35}>
          {texts.common.server(id)}
        </text>
        {chips === null ? null : <TermChip term={term} text={texts.stage.chip(term)} x={chips - heads} fontSize={13} />}
      </g>
      {status === 'up' ? null : <RoleBadge role={role} status={status} r={small} x={-r * 0.72} y={-r * 0.8} />}
      {showsDisk && (
        <g className="log-stage__disk" transform={`translate(${r * 0.85} ${r * 0.75})`}>
          <circle className="badge-halo" r={small * 1.4} />
          <path className="disk-body" d={diskPath(small)} />
          <path className="disk-fill" d={diskFillPath(small, writing ?? 1)} />
          <path className="disk-body" d={diskTopPath(small)} />
        </g>
      )}
      {/* biome-ignore lint/a11y/useSemanticElements: there is no button element in SVG. */}
      <circle
        className="hit"
        r={Math.max(14, r + 3)}
        role="button"
        tabIndex={0}
        aria-label={texts.tables.log.row(id, serverBadgeStyleOf(role, status), log.index, commitIndex)}
      />
      <path className="arcs" d={selectionArcsPath(r * TIMER_RING_RADIUS_RATIO)} />
    </g>
  );
}

interface RowProps {
  readonly layout: LogStageLayout;
  readonly id: ServerId;
  readonly log: ServerView['log'];
  readonly base: LogIndex;
  readonly commitIndex: LogIndex;
  readonly isDown: boolean;
  /** The indexes that are highlighted, and those that stay undimmed; null if nothing is dimmed. */
  readonly lit: string | null;
  readonly plain: string | null;
  readonly firstVoters: readonly ServerId[];
}

const Row = memo(
  function Row({ layout, id, log, base, commitIndex, isDown, lit, plain, firstVoters }: RowProps) {
    const top = logStageRowTop(layout, id);
    const has = (indexes: string | null, index: LogIndex) => indexes?.split(' ').includes(String(index)) === true;
    const isDim = (index: LogIndex) => lit !== null && !has(lit, index) && !has(plain, index);
    const columns = Array.from({ length: layout.to - layout.from + 1 }, (_, i) => layout.from + i);
    const snapshot = base < layout.from ? null : entryAtIndex(log, base);
    return (
      // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it can have the focus.
      <g className={isDown ? 'is-down' : undefined} aria-hidden="true">
        {snapshot === null ? null : <SnapshotBlock layout={layout} top={top} last={snapshot} isDim={isDim(base)} />}
        {columns.map((index) => {
          if (snapshot !== null && index <= base) return null;
          const entry = entryAtIndex(log, index);
          const x = logStageCellX(layout, index);
          if (entry === null) {
            const y = top + layout.cell.height;
            return <path key={index} className="log-stage__slot" d={`M${x} ${y}h${layout.cell.width}`} />;
          }
          return (
            <Cell
              key={index}
              layout={layout}
              entry={entry}
              x={x}
              y={top}
              firstVoters={firstVoters}
              look={`${index <= commitIndex ? '' : 'is-open'}${has(lit, index) ? ' is-named' : ''}${isDim(index) ? ' is-dim' : ''}`}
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
    a.plain === b.plain &&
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
}

/** An entry: its term, and below it the command if there is room. */
function Cell({ layout, entry, x, y, look, firstVoters }: CellProps) {
  const label = useLabel(entry, firstVoters);
  const { width, height } = layout.cell;
  const { term } = entry;
  const long = useTexts().stage.chip(term);
  const font = Math.max(12, Math.min(21, height * 0.38));
  const sizeFor = (text: string, most: number) =>
    [most, 17, 15, 13, 12].find((one) => one <= most && estimateTextWidth(text, one) <= width - (one > 12 ? 10 : 4));
  const termFont = Math.max(12, font * 0.85);
  const small = sizeFor(long, termFont);
  const isTall = height >= 31;
  const size = isTall ? sizeFor(label, font) : undefined;
  const first = size === undefined ? height / 2 + font * 0.35 : height / 2 - font * 0.22;
  return (
    <g className={`log-stage__cell ${termColorClassName(term)} ${look}`} transform={`translate(${x} ${y})`}>
      <rect width={width} height={height} rx={3} />
      {look.includes('is-open') ? <rect className="log-stage__open" width={width} height={height} rx={3} /> : null}
      <text className="log-stage__term" x={width / 2} y={first} fontSize={small ?? termFont}>
        {small === undefined ? term : long}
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
  const whole = logStageCellX(layout, last.index) + width - layout.left;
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

/** Points at the next entry that the leader sends to a follower. */
function NextIndexMarker({ layout, id, next }: { layout: LogStageLayout; id: ServerId; next: LogIndex }) {
  const { x, y, width, height } = nextIndexMarkerBox(layout, id, next);
  return <path className="log-stage__next" d={`M${x + width / 2} ${y}l${width / 2} ${height}h${-width}z`} />;
}

interface FlightProps {
  readonly layout: LogStageLayout;
  readonly flight: LogStageMessage;
  readonly frame: Frame;
}

/** Previews the entries of a message in transit, in the empty slots where they will be stored. */
function IncomingEntries({ layout, flight: { view, head, cross }, frame }: FlightProps) {
  if (cross !== null) return null;
  const { width, height } = layout.cell;
  const held = frame.servers[view.to - 1].log.index;
  // Entries that would leave a gap will be refused.
  if ((entriesOf(view)?.[0]?.index ?? 0) > held + 1) return null;
  return entriesOf(view)?.map(({ index }) => {
    const slot = index > held ? logStageGrid(layout).cell(view.to, index) : null;
    if (slot === null) return null;
    const { x, y } = centerOf(slot);
    return (
      <path
        key={index}
        className="log-stage__coming"
        transform={`translate(${x} ${y})`}
        opacity={0.4 + 0.6 * head}
        d={requestGlyphPath(Math.min(34, width * 0.6), Math.min(18, height * 0.5))}
      />
    );
  });
}

/** A message on its way beside the servers. */
function Glyph({ layout, flight: { view, at, curve, head, cross } }: FlightProps) {
  const degrees = degreesOnCurve(curve, head);
  return (
    <>
      <path className={`wake hue-${MESSAGE_COLOR_BY_SYMBOL[view.mark]}`} d={messageTrailPath(curve, 0, head, 2.6)} />
      <g data-message={view.key} transform={`translate(${at.x} ${at.y})`}>
        <MessageGlyph kind={view.mark} scale={logStageGlyphScale(layout)} degrees={degrees} />
        <circle className="hit" r={14} />
        <path className="arcs" d={selectionArcsPath(14)} />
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

/** The evidence for a decision, drawn over the cells of any log view: comparisons, rejections and deletions. */
import './log-evidence.css';
import type { LogIndex, ServerId } from '../../engine/cluster-model';
import type { DecisionView } from '../../engine/trace/decision-evidence';
import type { Frame } from '../../engine/trace/frame-types';
import { useTexts } from '../../i18n';
import { TermChip } from '../primitives/badges';
import { termColorClassName } from '../primitives/canvas-styles';
import { type Box, estimateTextWidth } from '../primitives/geometry';
import { crossPath, formatSvgNumber, formatSvgPoint } from '../primitives/svg-paths';
import { decisionEvidenceCells, rejectedAppendCells, type ViolationLocation } from '../stage/decision-to-show';
import { logCommandLabel } from './entry-labels';
import { deletedEntryCells, type LogGrid } from './log-grid';
import { entryAtIndex, entryStorageStatus } from './log-lookup';

const centerOf = ({ x, y, width, height }: Box) => ({ x: x + width / 2, y: y + height / 2 });

interface DecisionEvidenceOverlayProps {
  readonly frame: Frame;
  readonly grid: LogGrid;
  /** Null while it plays, or if nothing was decided. */
  readonly decision: DecisionView | null;
  readonly violation?: ViolationLocation | null;
  readonly isPaused: boolean;
  /** The servers that the caption names. If there are any, deletions and rejections of others are not shown. */
  readonly named?: readonly ServerId[];
}

export function DecisionEvidenceOverlay({
  frame,
  grid,
  decision,
  violation = null,
  isPaused,
  named = [],
}: DecisionEvidenceOverlayProps) {
  const subjects = [...named, decision?.server, decision?.asker];
  const isShown = (id: ServerId) => !isPaused || named.length === 0 || subjects.includes(id);
  return (
    <g className="log-evidence">
      <DeletedEntries frame={frame} grid={grid} isPaused={isPaused} isShown={isShown} />
      {isPaused && <RejectionMarks frame={frame} grid={grid} decision={decision} isShown={isShown} />}
      {decision && <Comparison frame={frame} grid={grid} decision={decision} />}
      {violation?.servers.map((id) => (
        <Outline key={id} className="breach" box={grid.cell(id, violation.index)} />
      ))}
    </g>
  );
}

interface Filter {
  readonly isShown: (server: ServerId) => boolean;
}

function Outline({ className, box }: { className: string; box: Box | null }) {
  if (box === null) return null;
  return (
    <rect className={className} x={box.x - 2} y={box.y - 2} width={box.width + 4} height={box.height + 4} rx={5} />
  );
}

/** The first of the texts that fits a width. */
const firstFitting = (texts: readonly string[], width: number, font: number): string =>
  texts.find((text) => estimateTextWidth(text, font) <= width) ?? '';

/** Deleted entries, dropped below their places and struck through. */
function DeletedEntries({ frame, grid, isPaused, isShown }: Omit<DecisionEvidenceOverlayProps, 'decision'> & Filter) {
  const { stage, tables } = useTexts();
  return deletedEntryCells(frame, grid, isPaused).map(({ server, entry, box, opacity }) => {
    if (!isShown(server)) return null;
    const { note } = entryStorageStatus(frame.servers[server - 1], entry);
    const term = note === String(entry.term) ? stage.chip(entry.term) : note;
    const command = logCommandLabel(entry.command, tables.log.noop);
    const texts = [`${term}, ${command}`, term, note];
    return (
      <DeletedEntryGhost
        key={`${server} ${entry.index}`}
        term={Number.parseInt(note, 10)}
        texts={texts}
        box={box}
        opacity={opacity}
      />
    );
  });
}

interface DeletedEntryGhostProps {
  readonly term: number;
  /** The longest first. */
  readonly texts: readonly string[];
  readonly box: Box;
  readonly opacity?: number;
}

export function DeletedEntryGhost({ term, texts, box, opacity }: DeletedEntryGhostProps) {
  const font = Math.max(12, Math.min(14, box.height * 0.55));
  const { x, y } = centerOf(box);
  return (
    <g className={`log-evidence__lost ${termColorClassName(term)}`} opacity={opacity}>
      <rect {...box} rx={3} />
      <path
        d={`M${formatSvgNumber(box.x - 1)} ${formatSvgNumber(box.y + box.height - 2)}l${formatSvgNumber(box.width + 2)} ${formatSvgNumber(4 - box.height)}`}
      />
      <text x={formatSvgNumber(x)} y={formatSvgNumber(y + font * 0.35)} fontSize={font}>
        {firstFitting(texts, box.width - 4, font)}
      </text>
    </g>
  );
}

const hasEntry = ({ servers }: Frame, id: ServerId, index: LogIndex) =>
  entryAtIndex(servers[id - 1].log, index) !== null;

/** A small cross for each index at which a follower rejected AppendEntries; on the corner, if it has an entry. */
function RejectionMarks({ frame, grid, decision, isShown }: Omit<DecisionEvidenceOverlayProps, 'isPaused'> & Filter) {
  const compared = decision?.evidence?.type === 'slot' ? decision.evidence.theirs.index : 0;
  return rejectedAppendCells(frame).map(({ server, index }) => {
    const box = grid.cell(server, index);
    if (box === null || !isShown(server) || (server === decision?.server && index === compared)) return null;
    const at = hasEntry(frame, server, index) ? { x: box.x + box.width - 4, y: box.y + 2 } : centerOf(box);
    return (
      <g key={`${server} ${index}`} transform={`translate(${formatSvgPoint(at)})`}>
        <circle className="badge-halo" r={7} />
        <path className="log-evidence__refused" d={crossPath(4)} />
      </g>
    );
  });
}

/** The sender's entry as an outline in the deciding server's row, with a line to its origin. */
function Comparison({ frame, grid, decision }: { frame: Frame; grid: LogGrid; decision: DecisionView }) {
  const { stage } = useTexts();
  const { server, asker, evidence } = decision;
  if (asker === null || (evidence?.type !== 'slot' && evidence?.type !== 'lastEntries')) return null;
  const { theirs } = evidence;
  const outline = grid.cell(server, theirs.index);
  const frames = decisionEvidenceCells(decision)
    .filter(
      (cell) => hasEntry(frame, cell.server, cell.index) && !(cell.server === server && cell.index === theirs.index),
    )
    .map((cell) => (
      <Outline
        key={`${cell.server} ${cell.index}`}
        className="log-evidence__own"
        box={grid.cell(cell.server, cell.index)}
      />
    ));
  const origin = grid.cell(asker, theirs.index);
  if (outline === null || origin === null) return frames;
  const present = entryAtIndex(frame.servers[server - 1].log, theirs.index);
  const isBelow = outline.y > origin.y;
  const x = outline.x + Math.min(8, outline.width * 0.1);
  const [from, to] = isBelow
    ? [origin.y + origin.height + 2, outline.y - 3]
    : [origin.y - 2, outline.y + outline.height + 3];
  const back = isBelow ? -6 : 6;
  const center = centerOf(outline);
  // A leader asks for an entry; a candidate only states where its log ends.
  const suffix = evidence.type === 'slot' ? '?' : '';
  return (
    <>
      {frames}
      <g className={termColorClassName(theirs.term)}>
        <Outline className="log-evidence__theirs" box={outline} />
        <path
          className="log-evidence__join"
          d={`M${formatSvgNumber(x)} ${formatSvgNumber(from)}V${formatSvgNumber(to)}m-4 ${back}l4 ${-back}l4 ${back}`}
        />
        {present === null && (
          <text
            className="log-evidence__asked"
            x={formatSvgNumber(center.x)}
            y={formatSvgNumber(center.y + 4.5)}
            fontSize={13}
          >
            {firstFitting([`${stage.chip(theirs.term)}${suffix}`, `${theirs.term}${suffix}`], outline.width, 13)}
          </text>
        )}
        {present !== null && present.term !== theirs.term && (
          <TermChip term={theirs.term} text={`${theirs.term}${suffix}`} x={x} y={to + back * 2.4} fontSize={12} />
        )}
      </g>
    </>
  );
}

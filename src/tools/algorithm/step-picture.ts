/** Chooses what the stage shows beside the pane: the logs for a line about entries, and the ring for one about votes. */
import type { LogIndex } from '../../engine/cluster-model';
import { decisiveLine } from '../../engine/listing/decisive-line';
import type { ListingStep } from '../../engine/listing/listing-step';
import {
  appendedIndexRange,
  commitIndexAdvance,
  truncatedEntriesOf,
} from '../../engine/trace/explain/detect-server-changes';
import type { LogCellRange } from '../../engine/trace/step-subject';
import type { StagePart, StageView } from '../../picture/stage/stage-view';

export interface PictureContext {
  /** Whether playback is paused with one of the step's lines lit. */
  readonly isLit: boolean;
  /** The line that the reader asked to stop at, if any. */
  readonly sought?: string;
  readonly longestLog: LogIndex;
  readonly isNarrow: boolean;
}

/** Logs in this range of lengths share the stage's width evenly. In longer ones, older entries shrink. */
const EVEN_COLUMNS = { least: 3, most: 6 };

const APPLYING = ['applyLoop', 'apply', 'answer'];
const COMMITTING = ['followCommit', 'commitOwnTerm', ...APPLYING];
/** The lines of an election that are about logs. */
const LOGS_IN_ELECTION = ['upToDate', 'appendNoop', 'initProgress'];

const isElection = ({ transition: { kind, flight }, after }: ListingStep): boolean =>
  flight === null ? kind === 'electionTimeout' || after.server.role === 'candidate' : /Vote/.test(flight.packet.type);

/** The entries that a line reads or changes. */
function cellsOf({ transition, after: { id, server } }: ListingStep, line: string): LogCellRange[] {
  const packet = transition.flight?.packet;
  const cell = (index: LogIndex, ...servers: number[]) => (index > 0 ? [{ servers, from: index, to: index }] : []);
  if (packet?.type === 'RequestVote') return [...cell(server.log.index, id), ...cell(packet.lastLogIndex, packet.from)];
  if (packet?.type === 'AppendEntries' && line === 'consistencyCheck')
    return cell(packet.prevLogIndex, id, packet.from);
  const changed = COMMITTING.includes(line) ? commitIndexAdvance(transition) : appendedIndexRange(transition);
  if (changed !== null) {
    const from = COMMITTING.includes(line) ? (transition.before?.commitIndex ?? 0) + 1 : changed.from;
    return [{ servers: [id], from, to: changed.to }];
  }
  if (packet === undefined) return [];
  if (line === 'deleteConflict' && packet.type === 'AppendEntries' && packet.entries.length > 0)
    return cell(packet.prevLogIndex + 1, id, packet.from);
  if (line === 'stepBack') return cell(server.nextIndex[packet.from], id);
  const isCounting = ['advanceMatch', 'countReplicas', 'commitOwnTerm'].includes(line);
  return isCounting ? cell(server.matchIndex[packet.from], id, packet.from) : [];
}

export function pictureOfStep(step: ListingStep | null, context: PictureContext): StageView {
  const { isLit, sought, longestLog, isNarrow } = context;
  const lit = isLit ? step : null;
  const line = (lit && (lit.lines.find(({ id }) => id === sought) ?? decisiveLine(lit))?.id) ?? '';
  const packet = lit?.transition.flight?.packet;
  const isFromClient = packet?.type === 'ClientRequest';
  const running = lit ? { server: lit.after.id, [isFromClient ? 'client' : 'from']: packet?.from } : undefined;
  if (longestLog === 0 || (step !== null && isElection(step) && !LOGS_IN_ELECTION.includes(line)))
    return { arrangement: 'ring', without: ['logs', 'values'], running };

  // A phone has room only for what the line is about.
  const unneeded: StagePart[] = [];
  if (!APPLYING.includes(line)) unneeded.push('values');
  if (lit && !isFromClient && line !== 'answer') unneeded.push('client');
  if (lit && (lit.after.server.role !== 'leader' || APPLYING.includes(line))) unneeded.push('tallies');
  return {
    arrangement: 'rows',
    without: isNarrow ? unneeded : [],
    entries: longestLog > EVEN_COLUMNS.most ? undefined : Math.max(EVEN_COLUMNS.least, longestLog),
    running,
    ...(lit && {
      subject: { cells: cellsOf(lit, line), since: lit.transition.at, messages: false },
      playedFrom: lit.transition.at - 1,
      deletedAt: truncatedEntriesOf(lit.transition) === null ? undefined : lit.transition.at,
    }),
  };
}

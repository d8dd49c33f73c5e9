/** Which log cells a step highlights: those that its caption names, and the evidence for its decision. */
import type { Entry, LogIndex, ServerId } from '../../../engine/cluster-model';
import type { DecisionView } from '../../../engine/trace/decision-evidence';
import type { Frame } from '../../../engine/trace/frame-types';
import { decisionEvidenceCells, type LogCellPosition } from '../decision-to-show';
import { logCommandLabel } from './entry-labels';
import { entryAtIndex } from './log-table-layout';

/** What a caption mentions. If it mentions nothing, nothing is dimmed. */
export interface CaptionMentions {
  readonly servers: readonly ServerId[];
  readonly entries: readonly LogIndex[];
  /** Commands as they stand in the cells, such as x←1. */
  readonly commands: readonly string[];
  /** The caption mentions a disk, or a client. */
  readonly disk?: boolean;
  readonly client?: boolean;
  /** The caption mentions every log. */
  readonly allLogs?: boolean;
}

export interface LogHighlights {
  readonly servers: readonly ServerId[];
  /** The highlighted cells. */
  readonly lit: readonly LogCellPosition[];
  /** Cells that are neither highlighted nor dimmed. All others are dimmed. */
  readonly plain: readonly LogCellPosition[];
}

/** Null if nothing is dimmed. */
export function logHighlightsOf(
  frame: Frame,
  named: CaptionMentions,
  decision: DecisionView | null,
  noop: string,
): LogHighlights | null {
  const everybody = frame.servers.map(({ id }) => id);
  const indexes = [...named.entries, ...indexesOf(frame, named.commands, noop)];
  if (named.servers.length + indexes.length === 0) return null;
  const cellsOf = (servers: readonly ServerId[], at: readonly LogIndex[]): LogCellPosition[] =>
    servers.flatMap((server) =>
      at.flatMap((index) => (entryAtIndex(frame.servers[server - 1].log, index) === null ? [] : { server, index })),
    );
  const servers = named.servers.filter((id) => everybody.includes(id));
  const evidence = decision === null ? [] : decisionEvidenceCells(decision);
  // For servers in the evidence, highlight only the evidence, not every index that the caption names.
  const others = servers.filter((id) => !evidence.some(({ server }) => server === id));
  const lit = [...evidence, ...cellsOf(servers.length + evidence.length === 0 ? everybody : others, indexes)];
  const isCompared = decision?.evidence?.type === 'slot' || decision?.evidence?.type === 'lastEntries';
  const running = servers.filter((id) => frame.servers[id - 1].status !== 'crashed');
  const affected = decision === null ? [] : affectedBy(decision);
  // "That makes three of five", "a majority stores it", "the others have entry 3".
  const isAboutAllCopies = (index: LogIndex) =>
    (affected.includes(index) && decision?.question.type !== 'overwrite') ||
    decision?.question.type === 'win' ||
    (!isCompared && cellsOf(running, [index]).length === 0);
  const plain = [
    ...(decision?.evidence?.type === 'lastEntries' ? [] : cellsOf(servers, indexes)),
    ...cellsOf(everybody, indexes.filter(isAboutAllCopies)),
    ...(decision === null ? [] : cellsOf(isCompared ? serversInDecision(decision) : everybody, affected)),
    // Whole logs: all of them, or those of named servers that have none of the named entries.
    ...(named.allLogs ? everybody : others.filter((id) => cellsOf([id], indexes).length === 0)).flatMap((id) =>
      cellsOf([id], range(1, frame.servers[id - 1].log.index)),
    ),
  ];
  const involved = [decision?.server ?? 0, ...[...lit, ...plain].map(({ server }) => server)];
  return { servers: everybody.filter((id) => servers.includes(id) || involved.includes(id)), lit, plain };
}

/** The server that decided, and the one that asked. */
export const serversInDecision = ({ server, asker }: DecisionView): ServerId[] =>
  asker === null ? [server] : [server, asker];

const range = (from: LogIndex, to: LogIndex): LogIndex[] =>
  Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);

/** The entries that a decision stored, or that it counted. */
function affectedBy({ question, answer }: DecisionView): LogIndex[] {
  if ('index' in question) return [question.index];
  return 'from' in question && answer === 'yes' ? range(question.from, question.to) : [];
}

function indexesOf({ servers }: Frame, commands: readonly string[], noop: string): LogIndex[] {
  const found: LogIndex[] = [];
  for (const { log } of commands.length === 0 ? [] : servers) {
    for (let entry: Entry | null = log; entry !== null && entry.index > 0; entry = entry.previous) {
      if (commands.includes(logCommandLabel(entry.command, noop))) found.push(entry.index);
    }
  }
  return [...new Set(found)];
}

/** The logs of a table as one tree. By Log Matching, an entry identifies the whole log that ends with it. */
import { isUpToDate } from '../raft';
import type { LogTable } from '../scenario-text/scenario-types';
import type { EntryId } from './answer-types';

/**
 * An entry, which also stands for the log that ends with it. The root has term 0 and stands for whatever comes before
 * the table's first index.
 */
export interface LogNode extends EntryId {
  /** Unique in its tree. */
  readonly id: number;
  readonly parent: LogNode | null;
}

export class LogTree {
  readonly root: LogNode;
  /** The log of each server. */
  readonly logs: readonly LogNode[];
  /** The entries of the table. */
  readonly entries: readonly LogNode[];
  private readonly children = new Map<string, LogNode>();

  constructor({ firstIndex, rows }: LogTable) {
    this.root = { id: 0, index: firstIndex - 1, term: 0, parent: null };
    this.logs = rows.map(({ log }) => log.reduce((node, { term }) => this.child(node, term), this.root));
    this.entries = [...this.children.values()];
  }

  /** The node for `parent` plus one more entry, which doesn't have to be in the table. */
  child(parent: LogNode, term: number): LogNode {
    const key = `${parent.id} ${term}`;
    const node = this.children.get(key) ?? { id: this.children.size + 1, index: parent.index + 1, term, parent };
    this.children.set(key, node);
    return node;
  }
}

/** The log up to an index, or the whole log if it's shorter. */
export function prefixOf(log: LogNode, index: number): LogNode {
  let node = log;
  while (node.index > index && node.parent !== null) node = node.parent;
  return node;
}

export const contains = (log: LogNode, entry: LogNode): boolean => prefixOf(log, entry.index) === entry;

/** The log without the entries of this term and later ones. */
export function beforeTerm(log: LogNode, term: number): LogNode {
  let node = log;
  while (node.term >= term && node.parent !== null) node = node.parent;
  return node;
}

/** Whether the candidate's log is up to date enough to get this voter's vote (§5.4.1). */
export const getsVote = (candidate: EntryId, voter: EntryId): boolean =>
  isUpToDate(candidate.term, candidate.index, voter);

export const majorityOf = (servers: number): number => Math.floor(servers / 2) + 1;

export const isElectable = (log: LogNode, logs: readonly LogNode[]): boolean =>
  logs.filter((voter) => getsVote(log, voter)).length >= majorityOf(logs.length);

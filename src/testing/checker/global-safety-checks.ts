/**
 * Checks the properties of Figure 3 that span all servers and the whole trace. Leader Append-Only concerns a single
 * server, so it's in state-change-checks.ts.
 */
import type { ViolationReporter } from './trace-line-fields';
import { logBeginsWith, type TracedLog, type TracedLogTree, tracedEntryAt } from './traced-log-tree';

interface ElectedLeader {
  readonly id: string;
  readonly term: number;
  /** The leader's log when it was elected. */
  readonly log: TracedLog;
}

interface Committed {
  readonly log: TracedLog;
  /** The term of the leader that committed it, or 0 if it was committed before the trace began. */
  readonly term: number;
}

export class GlobalPropertyChecker implements TracedLogTree {
  readonly root: TracedLog;
  private readonly leaders: ElectedLeader[] = [];
  private readonly entries = new Map<string, TracedLog>();
  private readonly seen = new Set<TracedLog>();
  private readonly committed = new Map<number, Committed>();
  /** The last committed index. */
  private top = 0;
  private readonly applied = new Map<number, { entry: string; result: string }>();
  private readonly report: ViolationReporter;

  constructor(root: TracedLog, report: ViolationReporter) {
    this.root = root;
    this.report = report;
  }

  find(index: number, term: number): TracedLog | null {
    return this.entries.get(`${index} ${term}`) ?? null;
  }

  /** Records the entries that a server considers committed when the trace starts. */
  given(log: TracedLog, index: number): void {
    for (let node: TracedLog | null = log; node !== null && node.index > 0; node = node.parent) {
      if (node.index <= index) this.committed.set(node.index, { log: node, term: 0 });
    }
    this.top = Math.max(this.top, index);
  }

  isCommitted(log: TracedLog): boolean {
    return log === this.root || this.committed.get(log.index)?.log === log;
  }

  /** Log Matching: entries with the same index and term are equal, and so are the logs before them. */
  log(log: TracedLog): void {
    for (let node: TracedLog | null = log; node !== null && !this.seen.has(node); node = node.parent) {
      this.seen.add(node);
      const key = `${node.index} ${node.term}`;
      const other = this.entries.get(key);
      if (other === undefined) this.entries.set(key, node);
      else this.report('log-matching', `two different logs hold an entry of term ${node.term} at ${node.index}`);
    }
  }

  /** Records a new leader. Checks Election Safety, and Leader Completeness for entries committed in earlier terms. */
  elected(id: string, term: number, log: TracedLog): void {
    const other = this.leaders.find((leader) => leader.term === term);
    if (other !== undefined) this.report('election-safety', `${id} and ${other.id} are leaders of term ${term}`);
    const last = this.lastBefore(term);
    if (last !== undefined && !logBeginsWith(log, last.log)) {
      this.report('leader-completeness', `${id}, leader of term ${term}, lacks committed entry ${last.log.index}`);
    }
    this.leaders.push({ id, term, log });
  }

  private lastBefore(term: number): Committed | undefined {
    for (let i = this.top; i > 0; i--) {
      const known = this.committed.get(i);
      if (known !== undefined && known.term < term) return known;
    }
    return undefined;
  }

  /** A leader of `term` commits its log up to `index`. Checks Leader Completeness for later leaders. */
  commit(log: TracedLog, index: number, term: number): void {
    for (let i = this.top + 1; i <= index; i++) {
      const entry = tracedEntryAt(log, i);
      if (entry === null) return;
      this.committed.set(i, { log: entry, term });
      this.top = i;
      const lacking = this.leaders.find((leader) => leader.term > term && !logBeginsWith(leader.log, entry));
      if (lacking !== undefined) {
        this.report('leader-completeness', `${lacking.id}, leader of term ${lacking.term}, lacks committed entry ${i}`);
      }
    }
    this.agree(log, index);
  }

  /** A server's committed entries must be the ones that were committed. */
  agree(log: TracedLog, index: number): void {
    if (index < 1) return;
    const known = this.committed.get(index);
    if (known === undefined) this.report('commit', `entry ${index} is held for committed before a leader committed it`);
    else if (tracedEntryAt(log, index) !== known.log)
      this.report('state-machine-safety', `entry ${index} is committed twice`);
  }

  /** State Machine Safety: every server applies the same entries with the same results. */
  apply(index: number, entry: string, result: string): void {
    const known = this.applied.get(index);
    if (known === undefined) this.applied.set(index, { entry, result });
    else if (known.entry !== entry)
      this.report('state-machine-safety', `two different entries are applied at ${index}`);
    else if (known.result !== result) this.report('state-machine-safety', `entry ${index} has two results`);
  }
}

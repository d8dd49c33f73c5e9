/**
 * Searches for a history that leads to a table's logs. Any history can be sorted by term. In each term, one leader is
 * elected, appends entries, and replicates prefixes of its log to other servers.
 *
 * The search runs backward through the terms, tracking the log that each server must have. A server that can get its
 * log from a term's leader needs no entries before that term, and with an empty log it can vote for anyone. That leaves
 * few choices: who the leader of each term was, and whether the terms without entries had a leader.
 */
import type { Term } from '../cluster-model';
import { REPORT_EVERY, SEARCH_EFFORT, type Search } from './answer-types';
import { beforeTerm, contains, getsVote, type LogNode, type LogTree, majorityOf, prefixOf } from './log-tree';

/** Constraints on a history other than the logs. Servers are counted from 0. */
export interface HistoryBounds {
  /** The last term that each server takes part in. */
  readonly lastTerms: readonly Term[];
  /** Each server's vote in its last term. It's null if the server didn't vote, or undefined if any vote will do. */
  readonly votes: readonly (number | null | undefined)[];
  /** The terms that must have a particular leader, and that leader. */
  readonly leaders: ReadonlyMap<Term, number>;
  /**
   * An entry that must be committed in its own term, so every server that has it must have received it in that term.
   * It's the tree's root if nothing has to be committed.
   */
  readonly committed: LogNode;
}

/** One term of a history. */
export interface Round {
  readonly term: Term;
  readonly leader: number;
  /** The leader's log at the end of the term. */
  readonly log: LogNode;
  /** The log that the leader sends to each server, or null if it sends nothing. */
  readonly copies: readonly (LogNode | null)[];
}

/** The history, `none` if there's provably no history, or `unknown` if the search couldn't decide. */
export type HistoryResult = readonly Round[] | 'none' | 'unknown';

export const mayVote = ({ lastTerms, votes }: HistoryBounds, voter: number, term: Term, leader: number): boolean =>
  lastTerms[voter] > term || (lastTerms[voter] === term && (votes[voter] === undefined || votes[voter] === leader));

/** Limits the recursion, which goes one level deeper for each term. */
const MOST_TERMS = 1500;

/** Each server's log before a term, and what happens in that term. */
type Choice = readonly [before: readonly LogNode[], round: Round];

export class HistorySearch {
  /** The number of states visited by all searches for one table. */
  private states = 0;
  readonly tree: LogTree;
  private bounds!: HistoryBounds;
  /** The terms that may have had a leader, latest first. */
  private terms: readonly Term[] = [];
  /** For each state that turned out to be a dead end, the highest `spare` that it was tried with. */
  private failed = new Map<string, number>();
  /** Whether a leader may have a "passing" log, which is overwritten later and so doesn't appear in the table. */
  private allowsPassingLogs = false;
  private isInDoubt = false;

  constructor(tree: LogTree) {
    this.tree = tree;
  }

  /** Finds the history with the fewest elections. Histories with passing logs are tried last. */
  *find(bounds: HistoryBounds): Search<HistoryResult> {
    this.bounds = bounds;
    this.terms = this.termsToTry();
    if (this.terms.length > MOST_TERMS) return 'unknown';
    this.isInDoubt = false;
    for (const allowsPassingLogs of [false, true]) {
      this.allowsPassingLogs = allowsPassingLogs;
      this.failed = new Map();
      let found = yield* this.goBack(0, this.tree.logs, Number.POSITIVE_INFINITY, []);
      while (found !== null) {
        const spare = found.filter((round) => this.isOptional(round.term)).length - 1;
        const shorter = spare < 0 ? null : yield* this.goBack(0, this.tree.logs, spare, []);
        if (shorter === null) return found;
        found = shorter;
      }
    }
    return this.isInDoubt ? 'unknown' : 'none';
  }

  private isOptional(term: Term): boolean {
    return !this.bounds.leaders.has(term) && !this.tree.entries.some((entry) => entry.term === term);
  }

  /** The terms in the table, each followed by two more terms per server. No history needs more elections in between. */
  private termsToTry(): Term[] {
    const { lastTerms } = this.bounds;
    const named = new Set([0, ...lastTerms, ...this.tree.entries.map(({ term }) => term)]);
    const all = [...named].flatMap((term) => Array.from({ length: 2 * lastTerms.length + 1 }, (_, i) => term + i));
    return [...new Set(all)].filter((term) => term > 0 && term <= Math.max(...lastTerms)).sort((a, b) => b - a);
  }

  /**
   * @param logs what the servers must have at the end of `terms[at]`
   * @param spare how many more terms without entries may have a leader
   */
  private *goBack(
    at: number,
    logs: readonly LogNode[],
    spare: number,
    later: readonly Round[],
  ): Search<readonly Round[] | null> {
    if (at === this.terms.length) return this.checked(later);
    const term = this.terms[at];
    const key = this.keyOf(term, logs);
    if ((this.failed.get(key) ?? -1) >= spare) return null;
    if (++this.states % REPORT_EVERY === 0)
      yield { question: 'possible', states: Math.min(this.states, SEARCH_EFFORT) };
    if (this.states > SEARCH_EFFORT) {
      this.isInDoubt = true;
      return null;
    }
    if (!this.bounds.leaders.has(term) && logs.every((log) => log.term !== term)) {
      const skipped = yield* this.goBack(at + 1, logs, spare, later);
      if (skipped !== null) return skipped;
    }
    const left = this.isOptional(term) ? spare - 1 : spare;
    for (const [before, round] of left < 0 ? [] : this.choices(at, logs)) {
      const found = yield* this.goBack(at + 1, before, left, [round, ...later]);
      if (found !== null || this.states > SEARCH_EFFORT) return found;
    }
    this.failed.set(key, spare);
    return null;
  }

  /** A state's key in `failed`. Servers that are still active after this term are interchangeable. */
  private keyOf(term: Term, logs: readonly LogNode[]): string {
    const { lastTerms } = this.bounds;
    const parts = logs.map(({ id }, server) => (lastTerms[server] > term ? `${id}` : `${server}:${id}`));
    return `${term} ${parts.sort()}`;
  }

  /** The possible leaders of `terms[at]`, and the logs that they could have had. */
  private *choices(at: number, logs: readonly LogNode[]): Generator<Choice> {
    const term = this.terms[at];
    const written = logs.filter((log) => log.term === term).sort((a, b) => b.index - a.index);
    if (written.some((log) => !contains(written[0], log))) return;
    const named = this.bounds.leaders.get(term);
    for (const [leader, own] of logs.entries()) {
      if ((named !== undefined && leader !== named) || !mayVote(this.bounds, leader, term, leader)) continue;
      if (written.length === 0 || own === written[0]) yield* this.withLeader(at, logs, leader, own);
      const mayBeOverwritten = own === this.leastLog(own, term + 1) && this.bounds.lastTerms[leader] > term;
      if (!this.allowsPassingLogs || !mayBeOverwritten) continue;
      for (const log of written.length > 0 ? [written[0]] : this.passingLogs(at, logs)) {
        yield* this.withLeader(at, logs, leader, log);
      }
    }
  }

  /**
   * The logs that a leader might replicate. Each is a prefix of one of `logs`, possibly followed by an entry that's
   * overwritten later.
   */
  private *passingLogs(at: number, logs: readonly LogNode[]): Generator<LogNode> {
    const served = this.tree.entries.filter((entry) => logs.some((log) => contains(log, entry)));
    for (const entry of served) {
      yield entry;
      for (const term of this.optionalTermsAfter(entry, at)) yield this.tree.child(entry, term);
    }
  }

  private optionalTermsAfter(entry: LogNode, at: number): Term[] {
    const isFree = (term: Term) => term > entry.term && !this.tree.entries.some((other) => other.term === term);
    return this.terms.slice(at + 1).filter(isFree);
  }

  private *withLeader(at: number, logs: readonly LogNode[], leader: number, log: LogNode): Generator<Choice> {
    const term = this.terms[at];
    const { bounds, tree } = this;
    const receives = (own: LogNode, server: number) =>
      server !== leader && bounds.lastTerms[server] >= term && contains(log, own) && this.leastLog(own, term) !== own;
    const copies = logs.map((own, server) => (receives(own, server) ? own : null));
    if (log.term !== term && !bounds.leaders.has(term) && copies.every((copy) => copy === null)) return;
    const base = beforeTerm(log, term);
    if (term > bounds.committed.term && !contains(base, bounds.committed)) return;
    // The entry before one that is overwritten later may be overwritten later, too.
    const isPassing = log.term === term && !tree.entries.includes(log);
    const others = isPassing ? this.optionalTermsAfter(base, at).map((earlier) => tree.child(base, earlier)) : [];
    for (const elected of [base, ...others]) {
      const before = logs.map((own, server) => (copies[server] ? this.leastLog(own, term) : own)).with(leader, elected);
      if (this.wins(leader, term, before)) yield [before, { term, leader, log, copies }];
    }
  }

  /** The shortest log that a server could have had before it received `log` in this term. */
  private leastLog(log: LogNode, term: Term): LogNode {
    const { committed } = this.bounds;
    return term > committed.term && contains(log, committed) ? committed : this.tree.root;
  }

  private wins(leader: number, term: Term, logs: readonly LogNode[]): boolean {
    const voters = logs.filter(
      (log, voter) => mayVote(this.bounds, voter, term, leader) && getsVote(logs[leader], log),
    );
    return voters.length >= majorityOf(logs.length);
  }

  /**
   * Replays the rounds forward, and returns null if they don't lead to the table. This is needed because the backward
   * search only assumes that passing logs are overwritten in time.
   */
  private checked(rounds: readonly Round[]): readonly Round[] | null {
    let logs = this.tree.logs.map(() => this.tree.root);
    const isRight = rounds.every(({ term, leader, log, copies }) => {
      if (logs[leader] !== beforeTerm(log, term) || !this.wins(leader, term, logs)) return false;
      logs = logs.map((own, i) =>
        copies[i] === null || contains(own, copies[i]) ? own : prefixOf(log, copies[i].index),
      );
      logs[leader] = log;
      return true;
    });
    if (isRight && logs.every((log, server) => log === this.tree.logs[server])) return rounds;
    this.isInDoubt = true;
    return null;
  }
}

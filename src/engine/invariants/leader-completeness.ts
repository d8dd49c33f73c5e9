import { type Entry, entryAt, type Log, type ServerId, type Term } from '../cluster-model';
import type { Microseconds, SimulatedCluster, Transition, TransitionNumber } from '../sim';
import { BEFORE_THE_RUN, knownAtStart } from './known-at-start';
import {
  createProofStep,
  createViolation,
  isSameLog,
  type ProofStep,
  type SafetyPropertyCheck,
  type Violation,
} from './safety-property';

/** The last entry committed in a term. */
interface Commitment {
  readonly entry: Entry;
  /**
   * The term in which it was committed, and the leader that committed it. If that happened before the run, these come
   * from a server that reports the commit.
   */
  readonly term: Term;
  readonly server: ServerId;
  readonly at: Microseconds;
  readonly seq: TransitionNumber;
  readonly before: Commitment | null;
  /** Whether the log that ends with `entry` contains everything that was committed earlier. */
  readonly isWhole: boolean;
}

/** Leader Completeness (Figure 3, §5.4): an entry committed in a term is in the logs of all leaders of later terms. */
export class LeaderCompletenessCheck implements SafetyPropertyCheck {
  private last: Commitment | null = null;
  /** The latest election of each server; index 0 is S1. */
  private elections: readonly (ProofStep | undefined)[];

  /**
   * The entries that were committed before the run. The term of each commit is unknown, but it can't be later than the
   * term of the server that reports it, so the leader of that term must have the entry too.
   */
  private readonly given: readonly Commitment[];

  constructor(start?: SimulatedCluster) {
    const known = knownAtStart(start);
    this.given = known.flatMap(({ server, term, log, commitIndex }) => {
      const entry = entryAt(log, commitIndex);
      // In a recording, term 0 means unknown.
      if (entry === null || entry.term === 0 || term < entry.term) return [];
      return { ...BEFORE_THE_RUN, entry, term, server, before: null, isWhole: false };
    });
    const elections: ProofStep[] = [];
    for (const { server, term, hasLed } of known)
      if (hasLed) elections[server - 1] = createProofStep('electedWithout', BEFORE_THE_RUN, { server, term });
    this.elections = elections;
  }

  clone(): LeaderCompletenessCheck {
    return Object.assign(new LeaderCompletenessCheck(), this);
  }

  check(transition: Transition, cluster: SimulatedCluster): Violation | null {
    const { server, before, after } = transition;
    if (server === null || before === null || after === null) return null;
    // A leader that commits its own removal steps down in the same transition (§6), still in its own term.
    const hasLed = before.role === 'leader' && before.currentTerm === after.currentTerm;
    if (after.role !== 'leader' && !hasLed) return null;
    if (before.role !== 'leader') {
      const elections = this.elections.slice();
      elections[server - 1] = createProofStep('electedWithout', transition, { server, term: after.currentTerm });
      this.elections = elections;
      const lost =
        this.lostBy(after.log, after.currentTerm) ??
        this.given.find(({ term, entry }) => term <= after.currentTerm && !holds(after.log, entry)) ??
        null;
      if (lost !== null) {
        const when = this.given.includes(lost) ? 'before the run' : `in term ${lost.term}`;
        const text = `S${server} leads term ${after.currentTerm} without entry ${lost.entry.index}, committed ${when}`;
        return createViolation('leaderCompleteness', transition, [lost.server, server], text, this.proof(lost, server));
      }
    }
    if (after.commitIndex <= before.commitIndex) return null;
    const entry = entryAt(after.log, after.commitIndex);
    return entry === null ? null : this.commit(transition, cluster, server, entry, after.currentTerm);
  }

  private commit(
    transition: Transition,
    cluster: SimulatedCluster,
    server: ServerId,
    entry: Entry,
    term: Term,
  ): Violation | null {
    const last = this.last;
    const contains = last === null || holds(entry, last.entry);
    const before = contains && last?.term === term ? last.before : last;
    const isWhole = contains && (last === null || last.isWhole);
    const { at, seq } = transition;
    const commitment: Commitment = { entry, term, server, at, seq, before, isWhole };
    this.last = commitment;
    const later = cluster.hosts.find(
      ({ server: other, status }) =>
        status !== 'crashed' && other.role === 'leader' && other.currentTerm > term && !holds(other.log, entry),
    );
    if (later === undefined) return null;
    const text = `S${server} committed entry ${entry.index} in term ${term}, which S${later.id}, leader of a later term, lacks`;
    const proof = this.proof(commitment, later.id);
    return createViolation('leaderCompleteness', transition, [server, later.id], text, proof);
  }

  /** The committed entry missing from the log of a leader of this term, or null. */
  private lostBy(log: Log, term: Term): Commitment | null {
    for (let one = this.last; one !== null; one = one.before) {
      if (one.term >= term) continue;
      if (!holds(log, one.entry)) return one;
      if (one.isWhole) return null;
    }
    return null;
  }

  private proof(lost: Commitment, leader: ServerId): ProofStep[] {
    const { server, entry } = lost;
    const term = this.given.includes(lost) ? 0 : lost.term;
    const facts = { index: entry.index, entryTerm: entry.term };
    const committed = createProofStep('committed', lost, { server, term, ...facts });
    const election = this.elections[leader - 1];
    return election === undefined ? [committed] : [committed, { ...election, ...facts }];
  }
}

function holds(log: Log, entry: Entry): boolean {
  const present = entryAt(log, entry.index);
  // A recorded log may start after the entry, and then we assume that it had the entry.
  if (present === null) return entry.index <= log.index;
  return present === entry || isSameLog(present, entry);
}

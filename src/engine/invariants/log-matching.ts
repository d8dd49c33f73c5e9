import { type Entry, entryAt, type Log, type Term } from '../cluster-model';
import type { SimulatedCluster, Transition } from '../sim';
import {
  createProofStep,
  createViolation,
  isSameLog,
  type ProofStep,
  type SafetyPropertyCheck,
  type Sighting,
  type Violation,
} from './safety-property';

/** The longest known log that ends with an entry of a given term, and where it was seen. */
interface Chain extends Sighting {
  readonly tip: Entry;
}

/** What is known about each term, highest first. Immutable, so copies are free. */
interface TermNode {
  readonly term: Term;
  /** One chain, unless two servers created entries in the same term. */
  readonly chains: readonly Chain[];
  readonly lower: TermNode | null;
}

/**
 * Log Matching (Figure 3, §5.3): if two logs contain an entry with the same index and term, they are identical up to
 * that entry. Terms never decrease along a log, so comparing the last entry of each term is enough.
 */
export class LogMatchingCheck implements SafetyPropertyCheck {
  private terms: TermNode | null = null;

  constructor(start?: SimulatedCluster) {
    for (const { server } of start?.hosts ?? []) {
      this.note(server.log, 0, { server: server.id, term: server.currentTerm, at: 0, seq: 0 });
    }
  }

  clone(): LogMatchingCheck {
    return Object.assign(new LogMatchingCheck(), this);
  }

  check(transition: Transition): Violation | null {
    const { server, before, after } = transition;
    if (server === null || before === null || after === null || before.log === after.log) return null;
    // Skip any prefix of the highest term's longest log, because that log has already been compared.
    const newest = this.terms?.chains[0].tip ?? null;
    if (newest !== null && entryAt(newest, after.log.index) === after.log) return null;
    const kept = entryAt(after.log, before.log.index) === before.log ? before.log.index : 0;
    const { at, seq } = transition;
    const here: Sighting = { server, term: after.currentTerm, at, seq };
    const other = this.note(after.log, kept, here);
    if (other === null) return null;
    const { chain, entry } = other;
    const text = `the logs of S${chain.server} and S${server} agree on an entry and differ before it`;
    const proof = [placed('appended', chain, entry), placed('appendedOther', here, entry)];
    return createViolation('logMatching', transition, [chain.server, server], text, proof);
  }

  /** Records the entries after `kept`. Returns what contradicts one of them, or null. */
  private note(log: Log, kept: number, here: Sighting): { readonly chain: Chain; readonly entry: Entry } | null {
    let term = Number.POSITIVE_INFINITY;
    for (let entry: Entry | null = log; entry !== null && entry.index > kept; entry = entry.previous) {
      // Term 0 means unknown.
      if (entry.term === term || entry.term === 0) continue;
      term = entry.term;
      const chains = chainsOf(this.terms, term);
      for (const chain of chains) {
        const [short, long] = chain.tip.index < entry.index ? [chain.tip, entry] : [entry, chain.tip];
        const twin = entryAt(long, short.index);
        if (twin !== null && twin.term === term && !isSameLog(twin, short)) return { chain, entry: short };
      }
      const next = extended(chains, { ...here, tip: entry });
      if (next !== chains) this.terms = withChains(this.terms, term, next);
    }
    return null;
  }
}

function placed(role: 'appended' | 'appendedOther', place: Sighting, { index, term: entryTerm }: Entry): ProofStep {
  const { server, term } = place;
  return createProofStep(role, place, { server, term, index, entryTerm });
}

function chainsOf(terms: TermNode | null, term: Term): readonly Chain[] {
  let node = terms;
  while (node !== null && node.term > term) node = node.lower;
  return node?.term === term ? node.chains : [];
}

function withChains(node: TermNode | null, term: Term, chains: readonly Chain[]): TermNode {
  const higher: TermNode[] = [];
  let rest = node;
  while (rest !== null && rest.term > term) {
    higher.push(rest);
    rest = rest.lower;
  }
  const changed: TermNode = { term, chains, lower: rest?.term === term ? rest.lower : rest };
  return higher.reduceRight<TermNode>((lower, one) => ({ ...one, lower }), changed);
}

/** Adds a chain that agrees with all the existing ones. If it extends one of them, it replaces that one. */
function extended(chains: readonly Chain[], chain: Chain): readonly Chain[] {
  const { tip } = chain;
  for (const [i, known] of chains.entries()) {
    if (tip.index <= known.tip.index && entryAt(known.tip, tip.index)?.term === tip.term) return chains;
    if (tip.index > known.tip.index && entryAt(tip, known.tip.index)?.term === tip.term) return chains.with(i, chain);
  }
  return [...chains, chain];
}

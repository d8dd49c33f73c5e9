import { entryAt } from '../cluster-model';
import type { Transition } from '../sim';
import { createProofStep, createViolation, type SafetyPropertyCheck, type Violation } from './safety-property';

/** Leader Append-Only (Figure 3, §5.3): a leader never overwrites or deletes entries of its log. */
export class LeaderAppendOnlyCheck implements SafetyPropertyCheck {
  clone(): LeaderAppendOnlyCheck {
    return this;
  }

  check(transition: Transition): Violation | null {
    const { server, before, after } = transition;
    if (server === null || before === null || after === null) return null;
    if (before.role !== 'leader' || before.log === after.log || before.currentTerm !== after.currentTerm) return null;
    const kept = entryAt(after.log, before.log.index);
    // A recorded log may start at a later index than before, and then we can't tell whether it kept the entry.
    const isUnknown = kept === null && before.log.index <= after.log.index;
    if (after.role !== 'leader' || kept === before.log || isUnknown) return null;
    const { currentTerm: term } = after;
    const { index, term: entryTerm } = before.log;
    const text = `S${server}, leader of term ${term}, changed or lost an entry of its own log`;
    const proof = [createProofStep('overwrote', transition, { server, term, index, entryTerm })];
    return createViolation('leaderAppendOnly', transition, [server], text, proof);
  }
}

import { type Entry, entryAt, type LogIndex, type ServerId, type Term } from '../cluster-model';
import type { Microseconds, Transition, TransitionNumber } from '../sim';
import {
  addRecentItem,
  createProofStep,
  createViolation,
  findRecentItem,
  isSameCommand,
  NO_RECENT_ITEMS,
  type ProofStep,
  type RecentItems,
  type SafetyPropertyCheck,
  type Violation,
} from './safety-property';

/** The first application of an entry. Created for every entry, so it is small. */
interface AppliedEntry {
  readonly entry: Entry;
  readonly server: ServerId;
  readonly term: Term;
  readonly at: Microseconds;
  readonly seq: TransitionNumber;
}

/** Number of recently applied entries whose transition is remembered. */
const MAX_REMEMBERED_ENTRIES = 40;

/** State Machine Safety (Figure 3, §5.4.3): no two servers apply different commands at the same index. */
export class StateMachineSafetyCheck implements SafetyPropertyCheck {
  private applied: RecentItems<AppliedEntry> = NO_RECENT_ITEMS;
  /** The applied entry with the highest index. */
  private last: Entry | null = null;
  /** From this index to `last`, the log is exactly what was applied. */
  private from: LogIndex = 1;

  clone(): StateMachineSafetyCheck {
    return Object.assign(new StateMachineSafetyCheck(), this);
  }

  check(transition: Transition): Violation | null {
    const { server, events } = transition;
    if (server === null) return null;
    for (const event of events) {
      if (event.type !== 'apply') continue;
      const { entry } = event;
      const first = this.apply(entry, server, transition);
      if (first === null) continue;
      const here = applied('appliedOther', appliedIn(transition, entry, server));
      if (first === 'forgotten') {
        const text = `S${server} applied another command at index ${entry.index} than was applied there before`;
        return createViolation('stateMachineSafety', transition, [server], text, [here]);
      }
      const text = `S${first.server} and S${server} applied different commands at index ${entry.index}`;
      return createViolation('stateMachineSafety', transition, [first.server, server], text, [
        applied('applied', first),
        here,
      ]);
    }
    return null;
  }

  /**
   * Records an applied entry. Returns the first application at its index if it contradicts this one, otherwise null.
   */
  private apply(entry: Entry, server: ServerId, transition: Transition): AppliedEntry | 'forgotten' | null {
    const { last, from } = this;
    if (last === null || entry.index > last.index) {
      if (last !== null && entry.previous !== last) this.from = entry.index;
      this.last = entry;
      this.applied = addRecentItem(this.applied, appliedIn(transition, entry, server), MAX_REMEMBERED_ENTRIES);
      return null;
    }
    const known = entry.index >= from ? entryAt(last, entry.index) : null;
    if (known === entry) return null;
    const first = findRecentItem(this.applied, (other) => other.entry.index === entry.index);
    const command = first?.entry.command ?? known?.command;
    return command === undefined || isSameCommand(command, entry.command) ? null : (first ?? 'forgotten');
  }
}

function appliedIn({ at, seq, after }: Transition, entry: Entry, server: ServerId): AppliedEntry {
  return { entry, server, term: after?.currentTerm ?? 0, at, seq };
}

function applied(role: 'applied' | 'appliedOther', one: AppliedEntry): ProofStep {
  const { entry, server, term } = one;
  return createProofStep(role, one, { server, term, index: entry.index, entryTerm: entry.term });
}

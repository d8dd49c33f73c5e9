import { type Entry, entriesBetween, entryAt, type LogIndex, type ServerId } from '../cluster-model';
import type { SimulatedCluster, Transition } from '../sim';
import { BEFORE_THE_RUN, knownAtStart } from './known-at-start';
import {
  addRecentItem,
  createProofStep,
  createViolation,
  findRecentItem,
  isSameAsKnown,
  isSameCommand,
  NO_RECENT_ITEMS,
  type ProofStep,
  type RecentItems,
  type SafetyPropertyCheck,
  type Sighting,
  type Violation,
} from './safety-property';

/** Records the first time an entry was applied. There's one for every entry, so it's kept small. */
interface AppliedEntry extends Sighting {
  readonly entry: Entry;
}

/** How many recently applied entries to remember the transition for. */
const MAX_REMEMBERED_ENTRIES = 40;

/** State Machine Safety (Figure 3, §5.4.3): no two servers apply different commands at the same index. */
export class StateMachineSafetyCheck implements SafetyPropertyCheck {
  private applied: RecentItems<AppliedEntry> = NO_RECENT_ITEMS;
  /** The applied entry with the highest index. */
  private last: Entry | null = null;
  /** The log that ends at `last` matches what was applied from this index on. */
  private from: LogIndex = 1;

  /** The highest index that was applied before the run. */
  private readonly given: LogIndex;

  constructor(start?: SimulatedCluster) {
    const [furthest] = knownAtStart(start).sort((a, b) => b.lastApplied - a.lastApplied);
    this.given = furthest?.lastApplied ?? 0;
    if (furthest === undefined) return;
    const { server, term, log, lastApplied } = furthest;
    for (const entry of entriesBetween(log, 1, lastApplied)) this.remember({ ...BEFORE_THE_RUN, entry, server, term });
  }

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
   * Records an applied entry. If it contradicts the first application at its index, returns that application, or
   * `forgotten` if its details are no longer remembered. Otherwise returns null.
   */
  private apply(entry: Entry, server: ServerId, transition: Transition): AppliedEntry | 'forgotten' | null {
    const { last, from } = this;
    if (last === null || entry.index > last.index) {
      this.remember(appliedIn(transition, entry, server));
      return null;
    }
    const known = entry.index >= from ? entryAt(last, entry.index) : null;
    if (known === entry) return null;
    const first = findRecentItem(this.applied, (other) => other.entry.index === entry.index);
    const earlier = first?.entry ?? known;
    if (earlier === null) return null;
    const isSame =
      entry.index <= this.given ? isGivenEntry(earlier, entry) : isSameCommand(earlier.command, entry.command);
    return isSame ? null : (first ?? 'forgotten');
  }

  private remember(one: AppliedEntry): void {
    const { entry } = one;
    if (this.last !== null && entry.previous !== this.last) this.from = entry.index;
    this.last = entry;
    this.applied = addRecentItem(this.applied, one, MAX_REMEMBERED_ENTRIES);
  }
}

/**
 * Whether an entry matches one from the initial logs. Those may omit their commands, so the terms are compared too.
 * Term 0 means unknown.
 */
const isGivenEntry = (given: Entry, other: Entry): boolean =>
  given.term === 0 || other.term === 0 || (given.term === other.term && isSameAsKnown(given.command, other.command));

function appliedIn({ at, seq, after }: Transition, entry: Entry, server: ServerId): AppliedEntry {
  return { entry, server, term: after?.currentTerm ?? 0, at, seq };
}

function applied(role: 'applied' | 'appliedOther', one: AppliedEntry): ProofStep {
  const { entry, server, term } = one;
  return createProofStep(role, one, { server, term, index: entry.index, entryTerm: entry.term });
}

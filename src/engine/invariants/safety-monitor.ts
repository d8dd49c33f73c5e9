import type { ServerId } from '../cluster-model';
import {
  advanceCluster,
  createRaftCluster,
  type Microseconds,
  type Run,
  type SimulatedCluster,
  type Transition,
} from '../sim';
import type { ClientHistoryChecker } from './client-history-checker';
import { ElectionSafetyCheck } from './election-safety';
import { LeaderAppendOnlyCheck } from './leader-append-only';
import { LeaderCompletenessCheck } from './leader-completeness';
import { historyBefore, LinearizabilityCheck } from './linearizability-check';
import { LogMatchingCheck } from './log-matching';
import {
  createProofStep,
  type ProofStep,
  type PropertyId,
  type SafetyCheckCounts,
  type SafetyCheckGaps,
  type SafetyPropertyCheck,
  type Violation,
} from './safety-property';
import { StateMachineSafetyCheck } from './state-machine-safety';

/**
 * @param start the cluster before its first transition
 * @param unproven the properties to leave out, such as those that a recording contains too little to check
 */
export function createSafetyMonitor(start: SimulatedCluster, unproven: readonly PropertyId[] = []): SafetyMonitor {
  const all: [PropertyId, SafetyPropertyCheck][] = [
    ['electionSafety', new ElectionSafetyCheck(start)],
    ['leaderAppendOnly', new LeaderAppendOnlyCheck()],
    ['logMatching', new LogMatchingCheck(start)],
    ['leaderCompleteness', new LeaderCompletenessCheck(start)],
    ['stateMachineSafety', new StateMachineSafetyCheck(start)],
  ];
  const checks = all.flatMap(([property, check]) => (unproven.includes(property) ? [] : check));
  return new SafetyMonitor(checks, new LinearizabilityCheck(historyBefore(start)), unproven);
}

/** The first violation of each property in a run up to `until`, in order of time. Returns at most `most` violations. */
export function findViolations(run: Run, until: Microseconds, most = 1): Violation[] {
  const cluster = createRaftCluster(run);
  const monitor = createSafetyMonitor(cluster);
  advanceCluster(cluster, run, until, (transition) => {
    monitor.observe(transition, cluster);
    return monitor.violations().length < most;
  });
  return monitor.violations().slice(0, most);
}

const NOTHING: readonly Violation[] = [];

/**
 * Checks the safety properties over a run's transitions, and reports the first violation of each. The monitor is copied
 * along with the cluster, so its result depends only on the run and the time.
 */
export class SafetyMonitor {
  /** The checks, other than linearizability, that haven't found a violation yet. */
  private checks: readonly SafetyPropertyCheck[];
  private clients: LinearizabilityCheck;
  private found: readonly Violation[] = NOTHING;
  private elections = 0;
  private leaders = 0;
  private leaderEntries = 0;
  private entries = 0;
  private commits = 0;
  private applied = 0;
  /**
   * The most recent wipe of each server's disk. It's null once a rule has been turned off or overridden, because that
   * may be the real cause of a violation.
   */
  private wipes: readonly ProofStep[] | null = [];

  private readonly unproven: readonly PropertyId[];

  constructor(checks: readonly SafetyPropertyCheck[], clients: LinearizabilityCheck, unproven: readonly PropertyId[]) {
    this.clients = clients;
    this.checks = checks;
    this.unproven = unproven;
  }

  /** Checks the next transition and the cluster after it. Returns new violations. */
  observe(transition: Transition, cluster: SimulatedCluster): readonly Violation[] {
    const { server, before, after } = transition;
    this.noteCauses(transition, cluster);
    let broken = NOTHING;
    if (
      server !== null &&
      before !== null &&
      after !== null &&
      (concernsSafety(before, after) || leadsOn(transition))
    ) {
      this.count(server, before, after);
      broken = this.look(transition, cluster);
    }
    if (transition.client !== null || transition.action !== null) {
      const violation = this.clients.check(transition);
      if (violation !== null && this.isFirstViolation(violation)) broken = [...broken, violation];
    }
    if (broken.length === 0) return broken;
    broken = broken.map((violation) => withLostDisks(violation, this.wipes ?? []));
    this.found = [...this.found, ...broken];
    return broken;
  }

  private noteCauses(transition: Transition, { options }: SimulatedCluster): void {
    const { action, server } = transition;
    if (options.off.length > 0 || action?.type === 'decide') this.wipes = null;
    if (action?.type !== 'wipe' || server === null || this.wipes === null) return;
    const others = this.wipes.filter((step) => step.server !== server);
    this.wipes = [...others, createProofStep('wiped', transition, { server })];
  }

  private look(transition: Transition, cluster: SimulatedCluster): readonly Violation[] {
    let broken = NOTHING;
    for (const check of this.checks) {
      const violation = check.check(transition, cluster);
      if (violation === null || !this.isFirstViolation(violation)) continue;
      broken = [...broken, violation];
      this.checks = this.checks.filter((other) => other !== check);
    }
    return broken;
  }

  private isFirstViolation({ property }: Violation): boolean {
    return !this.unproven.includes(property) && !this.found.some((violation) => violation.property === property);
  }

  private count(server: ServerId, before: Summary, after: Summary): void {
    if (after.currentTerm > before.currentTerm && after.votedFor === server) this.elections++;
    if (after.role === 'leader' && before.role !== 'leader') this.leaders++;
    if (after.role === 'leader') this.commits = Math.max(this.commits, after.commitIndex);
    const more = growth(before.log.index, after.log.index);
    this.entries += more;
    if (after.role === 'leader') this.leaderEntries += more;
    this.applied += growth(before.lastApplied, after.lastApplied);
  }

  /** The first violation of each property so far, in order of time. */
  violations(): readonly Violation[] {
    return this.found;
  }

  counts(): SafetyCheckCounts {
    const { elections, leaders, leaderEntries, entries, commits, applied } = this;
    const { begun, answered } = this.clients.checker.count();
    return { elections, leaders, leaderEntries, entries, commits, applied, operations: begun, answers: answered };
  }

  gaps(): SafetyCheckGaps {
    const { localReads, checker } = this.clients;
    return { unproven: this.unproven, localReads, abandonedKeys: checker.abandonedKeys() };
  }

  /** The history of the clients' operations. Read or copy it, but do not change it. */
  history(): ClientHistoryChecker {
    return this.clients.checker;
  }

  /** Returns an independent copy, which is cheap to make. */
  clone(): SafetyMonitor {
    const copy = Object.assign(new SafetyMonitor([], this.clients, this.unproven), this);
    copy.checks = this.checks.map((check) => check.clone());
    copy.clients = this.clients.clone();
    return copy;
  }
}

function withLostDisks(violation: Violation, wipes: readonly ProofStep[]): Violation {
  if (wipes.length === 0) return violation;
  const losses = wipes.map(({ server }) => `S${server} lost its disk`).join(' and ');
  return {
    ...violation,
    text: `${violation.text}, after ${losses}. No rule is at fault: Raft assumes disks that last`,
    proof: [...violation.proof, ...wipes].sort((a, b) => a.seq - b.seq),
  };
}

type Summary = NonNullable<Transition['before']>;

/** Whether any of the state that the properties of Figure 3 depend on has changed. */
function concernsSafety(before: Summary, after: Summary): boolean {
  return (
    before.log !== after.log ||
    before.role !== after.role ||
    before.commitIndex !== after.commitIndex ||
    before.lastApplied !== after.lastApplied ||
    before.currentTerm !== after.currentTerm ||
    before.votedFor !== after.votedFor
  );
}

/** Whether a leader in a recording sends messages, which shows that it still acts as leader after adopting a term. */
function leadsOn({ recorded, after, events }: Transition): boolean {
  return recorded === true && after?.role === 'leader' && events.some(({ type }) => type === 'send');
}

function growth(before: number, after: number): number {
  return after > before ? after - before : 0;
}

/** The goals of the sandbox tasks. Each checker receives all of a run's transitions in order. */
import type { ServerId, Term } from '../../engine/cluster-model';
import { type Microseconds, SECOND, type SimulatedCluster, type Transition } from '../../engine/sim';

export interface SandboxGoalChecker {
  /** @param cluster the cluster right after the transition */
  see(transition: Transition, cluster: SimulatedCluster): void;
  /** Whether each step has been reached. The last step is the goal. */
  steps(): readonly boolean[];
  /** Whether a server crashed in a task that must be solved without crashes. */
  isFailed?(): boolean;
}

const majorityOf = ({ hosts }: SimulatedCluster): number => Math.floor(hosts.length / 2) + 1;

/**
 * The goal is two leaders at once. The first step is to partition the network or cut any link while there's a leader.
 */
export function twoLeadersGoal(): SandboxGoalChecker {
  let isCut = false;
  let done = false;
  return {
    see: (_, { hosts, network }) => {
      const leaders = hosts.filter(({ server, status }) => server.role === 'leader' && status !== 'crashed');
      isCut ||=
        leaders.length > 0 &&
        (new Set(network.groups).size > 1 || network.isolated.includes(true) || network.cuts.includes(true));
      done ||= leaders.length > 1;
    },
    steps: () => [isCut || done, done],
  };
}

/** Tracks each term's candidates, and which terms had a winner. */
class Elections {
  readonly candidates = new Map<Term, Set<ServerId>>();
  readonly won = new Set<Term>();
  highest: Term = 0;

  see({ rules, server, after }: Transition): void {
    if (server === null || after === null) return;
    const { currentTerm: term } = after;
    this.highest = Math.max(this.highest, term);
    if (after.votedFor === server) {
      const standing = this.candidates.get(term) ?? new Set();
      this.candidates.set(term, standing.add(server));
    }
    if (rules.includes('winElection')) this.won.add(term);
  }

  /** Completed terms with a candidate but no leader. */
  withoutLeader(): Term[] {
    return [...this.candidates.keys()].filter((term) => !this.won.has(term) && term < this.highest);
  }
}

/** A term has at least two candidates, and none of them wins. */
export function splitVoteGoal(): SandboxGoalChecker {
  const elections = new Elections();
  const isContested = (term: Term) => (elections.candidates.get(term)?.size ?? 0) > 1;
  return {
    see: (transition) => elections.see(transition),
    steps: () => [[...elections.candidates.keys()].some(isContested), elections.withoutLeader().some(isContested)],
  };
}

/** Three consecutive terms without a leader. */
export function termsWithoutLeaderGoal(): SandboxGoalChecker {
  const elections = new Elections();
  return {
    see: (transition) => elections.see(transition),
    steps: () => {
      const vain = new Set(elections.withoutLeader());
      const has = (count: number) =>
        [...vain].some((term) => Array.from({ length: count }, (_, i) => term + i).every((one) => vain.has(one)));
      return [has(1), has(2), has(3)];
    },
  };
}

/** A leader is deposed by a newer term, without any crash. */
export function deposedLeaderGoal(): SandboxGoalChecker {
  let crashed = false;
  let challenged = false;
  let done = false;
  return {
    see: ({ before, after, action }, { hosts }) => {
      if (done) return;
      crashed ||= action?.type === 'crash';
      if (before === null || after === null || crashed) return;
      const isStanding = after.role === 'candidate' && after.currentTerm > before.currentTerm;
      challenged ||=
        isStanding && hosts.some(({ server }) => server.role === 'leader' && server.currentTerm < after.currentTerm);
      const stepsDown = before.role === 'leader' && after.role !== 'leader' && after.currentTerm > before.currentTerm;
      done = stepsDown;
      challenged ||= stepsDown;
    },
    steps: () => [challenged, done],
    isFailed: () => crashed,
  };
}

/** A client waits for a second although a majority of the servers is running. */
export function unavailabilityGoal(): SandboxGoalChecker {
  let since: Microseconds = 0;
  let waits = false;
  let done = false;
  return {
    see: ({ at }, cluster) => {
      const up = cluster.hosts.filter(({ status }) => status !== 'crashed').length;
      if (up < majorityOf(cluster)) since = at;
      for (const { pending } of cluster.clients) {
        for (const { invokedAt } of pending) {
          const waited = at - Math.max(since, invokedAt);
          waits ||= waited >= SECOND / 3;
          done ||= waited >= SECOND;
        }
      }
    },
    steps: () => [waits, done],
  };
}

/** A follower is so far behind that the leader sends it a snapshot. */
export function snapshotGoal(): SandboxGoalChecker {
  let taken = false;
  let behind = false;
  let done = false;
  return {
    see: ({ rules }, { hosts }) => {
      const leader = hosts.find(({ server, status }) => server.role === 'leader' && status === 'up')?.server;
      const base = leader?.snapshot?.last.index ?? 0;
      taken ||= base > 0;
      behind ||= hosts.some(({ server, status }) => server !== leader && status !== 'up' && server.log.index < base);
      behind ||= base > 0 && hosts.some(({ server }) => server !== leader && server.log.index < base);
      done ||= rules.includes('sendSnapshot');
    },
    steps: () => [taken, behind || done, done],
  };
}

interface CompletedWrite {
  readonly value: string;
  readonly begun: Microseconds;
  readonly ended: Microseconds;
}

/** A read returns a value that was overwritten before the read started. */
export function staleReadGoal(): SandboxGoalChecker {
  const begun = new Map<string, Microseconds>();
  const written = new Map<string, CompletedWrite[]>();
  let done = false;
  const note = (transition: Transition) => {
    for (const event of transition.events) {
      if (event.type !== 'invoke' && event.type !== 'return') continue;
      const { operation } = event;
      const name = `${event.client}.${event.serial}`;
      if (event.type === 'invoke') begun.set(name, transition.at);
      else if (event.status === 'ok' && operation.type === 'put') {
        const one = { value: operation.value, begun: begun.get(name) ?? 0, ended: transition.at };
        written.set(operation.key, [...(written.get(operation.key) ?? []), one]);
      } else if (event.status === 'ok' && (operation.type === 'read' || operation.type === 'get')) {
        done ||= isOld(written.get(operation.key) ?? [], event.value, begun.get(name) ?? 0);
      }
    }
  };
  return {
    see: note,
    steps: () => {
      const counts = [...written.values()].map(({ length }) => length);
      return [counts.length > 0, counts.some((count) => count > 1), done];
    },
  };
}

/**
 * Whether a value was stale when the read started, because a later write had completely overwritten every write of it.
 */
function isOld(writes: readonly CompletedWrite[], value: string | null, readAt: Microseconds): boolean {
  const same = writes.filter((one) => one.value === value);
  if (value !== null && same.length === 0) return false;
  return writes.some(
    (other) => other.value !== value && other.ended < readAt && same.every(({ ended }) => ended < other.begun),
  );
}

/** An entry stored on a majority is overwritten on one of its servers. */
export function overwrittenEntryGoal(): SandboxGoalChecker {
  const spread = new Set<string>();
  let done = false;
  return {
    see: ({ server, before, after }, cluster) => {
      if (server === null || before === null || after === null || before.log === after.log) return;
      for (let entry = after.log; entry.index > 0; ) {
        const { index, term } = entry;
        const holders = cluster.hosts.filter((host) => holds(host.server.log, index, term)).length;
        // An entry on more than a majority was recorded when it reached the majority.
        if (holders > majorityOf(cluster)) break;
        if (holders === majorityOf(cluster)) spread.add(`${index}.${term}`);
        if (entry.previous === null) break;
        entry = entry.previous;
      }
      for (let entry = before.log; entry.index > 0; ) {
        const { index, term } = entry;
        if (holds(after.log, index, term)) break;
        done ||= spread.has(`${index}.${term}`) && after.log.index >= index;
        if (entry.previous === null) break;
        entry = entry.previous;
      }
    },
    steps: () => [spread.size > 0, done],
  };
}

type ReplicatedLog = SimulatedCluster['hosts'][number]['server']['log'];

function holds(log: ReplicatedLog, index: number, term: Term): boolean {
  let entry: ReplicatedLog | null = log;
  while (entry !== null && entry.index > index) {
    entry = entry.jump !== null && entry.jump.index >= index ? entry.jump : entry.previous;
  }
  return entry?.index === index && entry.term === term;
}

/** What a healed cluster still has to do before it counts as recovered. */
import { entriesBetween, isMember } from '../../engine/cluster-model';
import type { PaxosServer } from '../../engine/protocols/paxos/server';
import type { TwoPhaseServer } from '../../engine/protocols/two-phase-commit/server';
import type { HealedServer, HealingCluster } from './healing-cluster';

export interface Symptom {
  readonly kind: 'leader' | 'elections' | 'logs' | 'change' | 'transfer' | 'read' | 'write';
  readonly text: string;
}

export const namesOf = (servers: readonly { readonly id: number }[]): string =>
  new Intl.ListFormat('en-US').format(servers.map(({ id }) => `S${id}`));

export const isLeaderless = ({ kit, cluster }: HealingCluster): boolean =>
  kit.id === 'paxos' && 'mode' in cluster.options && cluster.options.mode !== null;

/** The first thing that's wrong with the healed servers right now, or null. */
export function symptomOf(healing: HealingCluster): Symptom | null {
  const { leaders, servers } = healing;
  if (leaders.length > 1) return { kind: 'leader', text: `${namesOf(leaders)} each believe that they’re the leader.` };
  if (leaders.length === 0 && !isLeaderless(healing)) return { kind: 'leader', text: 'There’s no leader.' };
  const { configuration } = leaders[0] ?? servers[0];
  const members = servers.filter(({ id }) => isMember(configuration, id));
  return unequalLogs(healing, members) ?? members.map((one) => pendingOn(healing, one)).find(Boolean) ?? null;
}

function unequalLogs(healing: HealingCluster, members: readonly HealedServer[]): Symptom | null {
  // The coordinator of a two-phase commit stores no data.
  const [first, ...others] = members.filter(({ role }) => healing.kit.id !== 'two-phase-commit' || role !== 'leader');
  const other = others.find((one) => contentsOf(healing, one) !== contentsOf(healing, first));
  return other ? { kind: 'logs', text: `${namesOf([first, other])} have different logs.` } : null;
}

function contentsOf({ kit, cluster }: HealingCluster, { id, log, commitIndex }: HealedServer): string {
  // By the Log Matching Property, which `hunt` checks separately, the last entry identifies a Raft log.
  if (kit.hasRoles) return JSON.stringify([log.index, log.term, commitIndex]);
  // A participant's log records only the transactions that it heard about, so what must match is the data.
  if (kit.id === 'two-phase-commit')
    return String(Object.entries((cluster.hosts[id - 1].server as TwoPhaseServer).values).sort());
  // A Paxos acceptor keeps a value that was never chosen until its slot is used again.
  const last = kit.id === 'paxos' ? commitIndex : log.index;
  return JSON.stringify([commitIndex, entriesBetween(log, 1, last).map(({ command }) => command)]);
}

function pendingOn({ kit, cluster, raft }: HealingCluster, { id, log, commitIndex }: HealedServer): Symptom | null {
  const pending = (kind: Symptom['kind'], what: string): Symptom => ({ kind, text: `S${id} still has ${what}.` });
  const { server } = cluster.hosts[id - 1];
  if (raft !== null) {
    const { catchUp, configuration, transfer, reads } = raft.hosts[id - 1].server;
    if (catchUp !== null || configuration.next !== null) return pending('change', 'a membership change in progress');
    if (transfer !== null) return pending('transfer', 'a leadership transfer in progress');
    if (reads.length > 0) return pending('read', 'a read that it hasn’t answered');
  }
  if (kit.id === 'two-phase-commit') {
    const { asked, promised } = server as TwoPhaseServer;
    return asked.length + promised.length > 0 ? pending('write', 'an open transaction') : null;
  }
  if (kit.id === 'paxos') {
    const { running, early } = server as PaxosServer;
    return running.length + early.length > 0 ? pending('write', 'an undecided slot') : null;
  }
  return commitIndex < log.index ? pending('write', 'an uncommitted entry') : null;
}

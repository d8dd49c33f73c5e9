/**
 * Keys that identify situations in the search. A key orders the servers by state and replaces terms with their ranks,
 * so that situations that differ only in names or term numbers usually share it.
 */
import type { Log, ServerId } from '../../engine/raft';
import {
  directedLinkIndex,
  type Flight,
  isServerToServerPacket,
  type Microseconds,
  type RecordedAction,
  type ServerHost,
  type SimulatedClient,
  type SimulatedCluster,
} from '../../engine/sim';
import type { SearchCheckpoint, SearchStateKey } from '../search-frontier';
import type { LeadersAndCommitsSeen } from './violation-heuristic';

/** A situation and how it was reached. */
export interface SearchState extends SearchCheckpoint {
  readonly cluster: SimulatedCluster;
  readonly past: LeadersAndCommitsSeen;
  readonly trail: ActionTrail | null;
  /** When the next action happens. */
  readonly next: Microseconds;
}

/** A linked list of actions, last one first, so that runs with a common beginning share its actions. */
interface ActionTrail {
  readonly last: RecordedAction;
  readonly before: ActionTrail | null;
}

export function actionsToReachSearchState(trail: ActionTrail | null): RecordedAction[] {
  const actions: RecordedAction[] = [];
  for (let rest = trail; rest !== null; rest = rest.before) actions.push(rest.last);
  return actions.reverse();
}

export function searchStateKeyOf({ cluster, past }: Pick<SearchState, 'cluster' | 'past'>): SearchStateKey {
  const rank = ranksOf(cluster);
  const drafts = cluster.hosts.map((host) => ({ id: host.id, text: describe(host, cluster, rank) }));
  drafts.sort((a, b) => (a.text < b.text ? -1 : a.text > b.text ? 1 : a.id - b.id));
  const place: number[] = [];
  drafts.forEach(({ id }, i) => {
    place[id] = i;
  });
  let text = '';
  for (const { id, text: draft } of drafts) {
    const { votedFor, configuration } = cluster.hosts[id - 1].server;
    text += `${draft}${votedFor === null ? '-' : place[votedFor]}${setOf(configuration.voters, place)};`;
  }
  const region = `${drafts
    .map(({ id }) => regionOf(cluster.hosts[id - 1], rank))
    .sort()
    .join()}|${pastOf(past, place, rank)}`;
  return { cell: `${text}${linksOf(cluster, place)}|${region}|${cluster.clients.map(clientOf).join()}`, region };
}

function regionOf({ server }: ServerHost, rank: Map<number, number>): string {
  return `${server.role === 'leader' ? rank.get(server.currentTerm) : ''}/${termsOf(server.log, rank)}/${server.commitIndex}`;
}

function describe(
  { server, status, disk, writeDoneAt }: ServerHost,
  { network }: SimulatedCluster,
  rank: Map<number, number>,
): string {
  const { role, currentTerm, commitIndex, log, reads } = server;
  const isolated = network.isolated[server.id - 1] ? 'i' : '';
  const writing = writeDoneAt < Number.POSITIVE_INFINITY ? 'w' : '';
  const waiting = reads.length > 0 ? 'r' : '';
  return `${status[0]}${role[0]}${rank.get(currentTerm)}/${termsOf(log, rank)}/${commitIndex}${isolated}${writing}${waiting}${disk.max > 10_000 ? 's' : ''}`;
}

function termsOf(log: Log, rank: Map<number, number>): string {
  let text = '';
  let entry: Log = log;
  for (; entry.previous !== null; entry = entry.previous) text += rank.get(entry.term);
  return entry.index === 0 ? text : `${text}.${entry.index}`;
}

const setOf = (ids: readonly ServerId[], place: readonly number[]): number =>
  ids.reduce((mask, id) => mask | (1 << place[id]), 0);

/** Maps terms to their ranks, because only their order matters. */
function ranksOf({ hosts }: SimulatedCluster): Map<number, number> {
  const terms = new Set<number>();
  for (const { server } of hosts) {
    terms.add(server.currentTerm);
    for (let entry: Log | null = server.log; entry !== null; entry = entry.previous) terms.add(entry.term);
  }
  return new Map([...terms].sort((a, b) => a - b).map((term, i) => [term, i]));
}

function linksOf({ network, hosts, held, flights }: SimulatedCluster, place: readonly number[]): string {
  const marks: string[] = [];
  for (const { id: from } of hosts) {
    for (const { id: to } of hosts) {
      const at = directedLinkIndex(from, to);
      if (network.cuts[at]) marks.push(`c${place[from]}${place[to]}`);
      if (network.holds[at]) marks.push(`h${place[from]}${place[to]}`);
    }
  }
  for (const flight of held) marks.push(flightOf(flight, place));
  for (const flight of flights) marks.push(flightOf(flight, place));
  return marks.sort().join('');
}

function flightOf({ packet }: Flight, place: readonly number[]): string {
  if (!isServerToServerPacket(packet)) return packet.type[6];
  return `${packet.type[0]}${packet.type.length}${place[packet.from]}${place[packet.to]}`;
}

/** A key for the leaders seen and the highest commit so far. */
function pastOf(
  { leaders, committed }: LeadersAndCommitsSeen,
  place: readonly number[],
  rank: Map<number, number>,
): string {
  let text = '';
  for (const { term, server } of leaders) if (rank.has(term)) text += `${rank.get(term)}${place[server]}`;
  return committed === null ? text : `${text}c${committed.index}t${rank.get(committed.term) ?? '?'}`;
}

const clientOf = ({ crashed, pending }: SimulatedClient): string =>
  `${crashed ? 'x' : ''}${pending.length > 0 ? 'p' : ''}`;

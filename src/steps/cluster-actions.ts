/**
 * Lists the moves that a reader can make in a frame. Every page draws its buttons, menus, and keys from here, and
 * `action-refusal.ts` decides which of them are possible.
 */
import type { ServerId } from '../engine/cluster-model';
import { type Action, groupsWithout, groupsWithSiteApart, linksBetween } from '../engine/sim';
import { directedLinkIndex } from '../engine/sim/cluster-state';
import { refusalInTrace } from '../engine/trace/action-refusal';
import type { ActionRefusalReason } from '../engine/trace/action-refusal-reasons';
import type { Frame } from '../engine/trace/frame-types';
import { minorityPartition } from '../engine/trace/minority-partition';
import { isHealthy, isUp, leaderOrCandidate, leadersOf } from '../engine/trace/reach';
import { protocolSupportsAction } from '../engine/trace/supported-actions';
import { clusterAt } from '../engine/trace/trace-operations';
import type { Trace } from '../engine/trace/trace-types';
import type { Texts } from '../i18n';
import { putX, requestByHand } from './requests-by-hand';

type MoveTexts = Texts['stage']['moves'];

export interface ClusterMove {
  readonly name: keyof MoveTexts['labels'];
  /** The server, or the name of the site. Null for the whole network, or for a write that finds the leader itself. */
  readonly target: ServerId | string | null;
  readonly actions: readonly Action[];
  /** Why the move is unavailable. */
  readonly refusal?: ActionRefusalReason | 'noLeader';
}

/** A move's label, which names no target while the move is unavailable, and its accessible name if that's longer. */
export function wordsOfMove({ name, target, refusal }: ClusterMove, { labels, inFull }: MoveTexts) {
  const fullNames: Partial<Record<typeof name, string>> = inFull;
  return { label: labels[name](refusal ? null : target), fullName: fullNames[name] };
}

const keyOf = ({ name, target, refusal }: ClusterMove) => `${name} ${target} ${refusal}`;
export const lookTheSame = (a: ClusterMove[], b: ClusterMove[]) => a.map(keyOf).join() === b.map(keyOf).join();

/** Adds the engine's reason if it refuses every action of the move. It takes precedence over the move's own. */
function checked(trace: Trace, { time }: Frame, move: ClusterMove): ClusterMove {
  const cluster = clusterAt(trace, time);
  const reasons = move.actions.map((action) => refusalInTrace(trace, cluster, action));
  return { ...move, refusal: (reasons.every(Boolean) && reasons[0]) || move.refusal };
}

const moveOnServer = (
  name: 'crash' | 'restart' | 'resume' | 'expireTimer' | 'isolate' | 'rejoin' | 'wipe',
  server: ServerId,
  refusal?: ClusterMove['refusal'],
): ClusterMove => ({ name, target: server, actions: [{ type: name, server }], refusal });

/** The moves in a server's menu. `crash` restarts a crashed server, and `isolate` reconnects an isolated one. */
export const SERVER_MOVES = ['crash', 'expireTimer', 'isolate', 'transfer', 'wipe'] as const;
export type ServerMoveKind = (typeof SERVER_MOVES)[number];

export function serverMoveAt(trace: Trace, frame: Frame, id: ServerId, kind: ServerMoveKind): ClusterMove {
  const { status, role, isolated } = frame.servers[id - 1];
  const leader = leadersOf(frame).at(0)?.id;
  // The engine lets scripts expire these timers, but a leader would only send heartbeats, and a paused server nothing.
  const idles = status === 'paused' ? status : role === 'leader' && trace.kit.needsLeader ? 'leadsAlready' : undefined;
  const moves: Record<ServerMoveKind, ClusterMove> = {
    crash: moveOnServer(status === 'crashed' ? 'restart' : 'crash', id),
    expireTimer: moveOnServer('expireTimer', id, idles),
    isolate: moveOnServer(isolated ? 'rejoin' : 'isolate', id),
    transfer: {
      name: 'transfer',
      target: id,
      actions: leader ? [{ type: 'transfer', server: leader, to: id }] : [],
      refusal: leader ? undefined : 'noLeader',
    },
    wipe: moveOnServer('wipe', id),
  };
  return checked(trace, frame, moves[kind]);
}

/** Leaves the leader in a minority, or heals the network. */
export const partitionOrHeal = (trace: Trace, frame: Frame): ClusterMove =>
  checked(
    trace,
    frame,
    isHealthy(frame)
      ? { name: 'partition', target: null, actions: [minorityPartition(frame)] }
      : { name: 'heal', target: null, actions: [{ type: 'heal' }] },
  );

interface ReadersChoices {
  readonly selected?: ServerId | null;
  /** The client that sends a write to this server. */
  readonly clientFor?: (to: ServerId | null) => number;
  /** The value that a write stores. */
  readonly value?: string;
}

/**
 * The main moves, in the order that every page shows them: crash, restart, partition or heal, and write. With two
 * leaders, each has a write, starting with the older one.
 */
export function clusterMovesAt(
  trace: Trace,
  frame: Frame,
  { selected = null, clientFor = () => 1, value = '' }: ReadersChoices = {},
): ClusterMove[] {
  const { servers, time } = frame;
  const crashedAt = (id: ServerId) =>
    trace.run.actions.findLastIndex(({ at, action }) => at <= time && action.type === 'crash' && action.server === id);
  const chosen = servers.find(({ id }) => id === selected);
  const crashed = servers.filter(({ status }) => status === 'crashed');
  const down = crashed.find((one) => one === chosen) ?? crashed.sort((a, b) => crashedAt(b.id) - crashedAt(a.id)).at(0);
  const leaders = leadersOf(frame);
  const [newer, older] = leaders.filter(isUp);
  const leader = newer ?? leaders.at(0);
  const victim = (chosen ?? leader)?.id ?? leaderOrCandidate(frame);
  // After a crash, Crash waits for a leader, so that a second click doesn't kill a follower.
  const waits = !chosen && down && !leader;
  return [
    checked(trace, frame, moveOnServer('crash', victim, waits ? 'noLeader' : undefined)),
    checked(trace, frame, moveOnServer('restart', down?.id ?? victim)),
    partitionOrHeal(trace, frame),
    ...(older ? [older.id, newer.id] : [null]).map((target) => {
      const request = requestByHand(trace, frame, clientFor(target), putX(value), target);
      return checked(trace, frame, { name: 'write', target, actions: [request] });
    }),
  ];
}

/** The main moves on one server, for a page that has no menu for it. */
export function serverMovesAt(trace: Trace, frame: Frame, id: ServerId): ClusterMove[] {
  const move = (kind: ServerMoveKind) => serverMoveAt(trace, frame, id, kind);
  return [
    frame.servers[id - 1].status === 'paused' ? checked(trace, frame, moveOnServer('resume', id)) : move('crash'),
    move('expireTimer'),
    isHealthy(frame) ? move('isolate') : partitionOrHeal(trace, frame),
  ];
}

/** The groups of a partition after a site joins the servers that aren't in any, or else the largest group. */
function groupsWithSiteBack(groups: readonly number[], site: readonly ServerId[]): ServerId[][] {
  const others = groups.filter((_, i) => !site.includes(i + 1));
  const sizeOf = (side: number) => others.filter((group) => group === side).length;
  const joined = others.includes(0) ? 0 : others.sort((a, b) => sizeOf(b) - sizeOf(a))[0];
  return groupsWithout(
    groups.map((group) => (group === joined ? 0 : group)),
    site,
  );
}

/** The moves on the site at this position. The first one crashes what's left of it, or restarts it if all of its servers are down. */
export function siteMovesAt(trace: Trace, frame: Frame, at: number): ClusterMove[] {
  const { servers, network } = frame;
  const { groups, cuts, sites = [] } = network;
  const site = sites[at];
  const running = site.servers.filter((id) => servers[id - 1].status !== 'crashed');
  const [type, affected] = running.length > 0 ? (['crash', running] as const) : (['restart', site.servers] as const);
  const side = groups[site.servers[0] - 1];
  const isApart =
    site.servers.length < servers.length &&
    groups.every((group, i) => (group === side) === site.servers.includes(i + 1));
  const sides = (isApart ? groupsWithSiteBack : groupsWithSiteApart)(groups, site.servers);
  const heals = sides.length === 0 && isHealthy({ network: { ...network, groups: [] } });
  const moves: ClusterMove[] = [
    { name: type, target: site.name, actions: affected.map((server) => ({ type, server })) },
    {
      name: isApart ? 'rejoin' : 'isolate',
      target: site.name,
      actions: [heals ? { type: 'heal' } : { type: 'partition', groups: sides }],
    },
    ...sites.flatMap((other): ClusterMove[] => {
      if (other === site) return [];
      const links = linksBetween(site, other);
      const name = links.every(({ from, to }) => cuts[directedLinkIndex(from, to)]) ? 'repair' : 'cut';
      return [{ name, target: other.name, actions: links.map((link) => ({ type: name, ...link })) }];
    }),
    { name: 'addServer', target: site.name, actions: [{ type: 'addServer', site: at }] },
  ];
  return moves
    .filter(({ actions }) => protocolSupportsAction(trace.kit, actions[0].type))
    .map((move) => checked(trace, frame, move));
}

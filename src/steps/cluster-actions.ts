/** Decides what a reader can do to a cluster right now. Every page draws its buttons, menus, and keys from here. */
import type { ServerId } from '../engine/cluster-model';
import { RUN_LIMITS } from '../engine/share/run-limits';
import { type Action, groupsWithout, groupsWithSiteApart, linksBetween } from '../engine/sim';
import { directedLinkIndex } from '../engine/sim/cluster-state';
import type { ActionRefusalReason } from '../engine/trace/action-refusal-reasons';
import type { Frame } from '../engine/trace/frame-types';
import { minorityPartition } from '../engine/trace/minority-partition';
import { isHealthy, isUp, leaderOrCandidate, leadersOf } from '../engine/trace/reach';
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
  readonly refusal?: ActionRefusalReason;
}

/** A move's label, which names no target while the move is unavailable, and its accessible name if that's longer. */
export function wordsOfMove({ name, target, refusal }: ClusterMove, { labels, inFull }: MoveTexts) {
  const fullNames: Partial<Record<typeof name, string>> = inFull;
  return { label: labels[name](refusal ? null : target), fullName: fullNames[name] };
}

const keyOf = ({ name, target, refusal }: ClusterMove) => `${name} ${target} ${refusal}`;
export const lookTheSame = (a: ClusterMove[], b: ClusterMove[]) => a.map(keyOf).join() === b.map(keyOf).join();

export const moveOnServer = (
  name: 'crash' | 'restart' | 'resume' | 'expireTimer' | 'isolate',
  server: ServerId,
  refusal?: ActionRefusalReason,
): ClusterMove => ({ name, target: server, actions: [{ type: name, server }], refusal });

export const crashOrRestart = ({ servers }: Frame, id: ServerId): ClusterMove =>
  moveOnServer(servers[id - 1].status === 'crashed' ? 'restart' : 'crash', id);

/** Leaves the leader in a minority, or heals the network. */
export const partitionOrHeal = (frame: Frame): ClusterMove =>
  isHealthy(frame)
    ? { name: 'partition', target: null, actions: [minorityPartition(frame)] }
    : { name: 'heal', target: null, actions: [{ type: 'heal' }] };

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
  const up = chosen ?? servers[leaderOrCandidate(frame) - 1];
  // After a crash, Crash waits for a new leader instead of targeting some other server.
  const waits = !chosen && down && !(up.role === 'leader' && up.term >= down.term);
  const [newer, older] = leadersOf(frame).filter(isUp);
  return [
    moveOnServer('crash', up.id, up.status === 'crashed' ? 'crashed' : waits ? 'notLeader' : undefined),
    moveOnServer('restart', (down ?? up).id, down ? undefined : 'notCrashed'),
    partitionOrHeal(frame),
    ...(older ? [older.id, newer.id] : [null]).map(
      (target): ClusterMove => ({
        name: 'write',
        target,
        actions: [requestByHand(trace, frame, clientFor(target), putX(value), target)],
        refusal: frame.clients.length === 0 ? 'noClient' : undefined,
      }),
    ),
  ];
}

/** The moves on one server, for a page that has no menu for it. */
export function serverMovesAt(frame: Frame, id: ServerId): ClusterMove[] {
  const { status, role } = frame.servers[id - 1];
  return [
    status === 'paused' ? moveOnServer('resume', id) : crashOrRestart(frame, id),
    moveOnServer('expireTimer', id, status !== 'up' ? status : role === 'leader' ? 'leadsAlready' : undefined),
    isHealthy(frame) ? moveOnServer('isolate', id) : partitionOrHeal(frame),
  ];
}

/** The moves on the site at this position. The first one crashes what's left of it, or restarts it if all of its servers are down. */
export function siteMovesAt({ servers, network }: Frame, at: number): ClusterMove[] {
  const { groups, cuts, sites = [] } = network;
  const site = sites[at];
  const running = site.servers.filter((id) => servers[id - 1].status !== 'crashed');
  const [type, affected] = running.length > 0 ? (['crash', running] as const) : (['restart', site.servers] as const);
  const side = groups[site.servers[0] - 1];
  const isApart = side > 0 && groups.every((group, i) => (group === side) === site.servers.includes(i + 1));
  const sides = (isApart ? groupsWithout : groupsWithSiteApart)(groups, site.servers);
  const heals = sides.length === 0 && isHealthy({ network: { ...network, groups: [] } });
  return [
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
    {
      name: 'addServer',
      target: site.name,
      actions: [{ type: 'addServer', site: at }],
      refusal: servers.length < RUN_LIMITS.serversMost ? undefined : 'tooManyServers',
    },
  ];
}

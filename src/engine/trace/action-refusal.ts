/** Decides whether an action makes sense now. A refused action is not recorded, and the user sees the reason. */

import type { ServerId } from '../cluster-model';
import {
  type AnyAction,
  type AnyCluster,
  type AnyProtocolTypes,
  directedLinkIndex,
  findFlight,
  isLinkCut,
  isServerToServerPacket,
  qualityOfLink,
  roundTripBetween,
  type ServerHost,
  WORLD_ACTION_TYPES,
  type WorldAction,
} from '../sim';
import { assertNever, type Result } from '../utils';
import { type ActionRefusalReason, refuseUnlessChanged } from './action-refusal-reasons';
import type { ProtocolKit } from './protocol-kit';
import { isHealthy } from './reach';
import { protocolSupportsAction } from './supported-actions';
import { isImportedRecording } from './trace-operations';
import type { Trace } from './trace-types';

type KitActionRules = Pick<ProtocolKit, 'actions' | 'idle' | 'operations' | 'refuse'>;
type LinkRules = { validateAction(action: AnyAction, servers: number): Result<unknown> };
type AnyWorldAction = WorldAction<AnyProtocolTypes['operation']>;
type ServerAction = Extract<AnyWorldAction, { server: ServerId }>;
type LinkAction = Extract<AnyWorldAction, { from: ServerId }>;

const isOfWorld = (action: AnyAction): action is AnyWorldAction => WORLD_ACTION_TYPES.includes(action.type);

/**
 * Returns the reason that the action would be refused on this cluster, or null if it's allowed. Has no side effects.
 *
 * @param links the link codec, or null while it's loading. Actions that don't fit in a link are refused, so that every
 * run can be shared.
 */
export function actionRefusalReason(
  kit: KitActionRules,
  cluster: AnyCluster,
  action: AnyAction,
  links: LinkRules | null,
): ActionRefusalReason | null {
  if (!protocolSupportsAction(kit, action.type)) return 'noChange';
  if (action.type === 'clientRequest' && !kit.operations.includes(action.operation.type)) return 'onlyWrites';
  const isFaulty = () => links !== null && !links.validateAction(action, cluster.hosts.length).ok;
  const reason = isOfWorld(action) ? reasonAgainst(cluster, action) : refuseProtocolAction(kit, cluster, action);
  return reason ?? (isFaulty() ? 'outOfRange' : null);
}

/** Like `actionRefusalReason`, for a cluster of this trace. Recordings refuse everything. */
export const refusalInTrace = (trace: Trace, cluster: AnyCluster, action: AnyAction, links: LinkRules | null = null) =>
  isImportedRecording(trace) ? 'recorded' : actionRefusalReason(trace.kit, cluster, action, links);

/** Checks a protocol-specific action. Only the protocol knows whether those make sense. */
function refuseProtocolAction(
  kit: KitActionRules,
  cluster: AnyCluster,
  action: AnyProtocolTypes['action'],
): ActionRefusalReason | null {
  if ('server' in action && cluster.hosts[action.server - 1] === undefined) return 'noServer';
  return kit.refuse?.(cluster, action) ?? null;
}

function reasonAgainst(cluster: AnyCluster, action: AnyWorldAction): ActionRefusalReason | null {
  if ('server' in action) {
    const host = cluster.hosts[action.server - 1];
    return host === undefined ? 'noServer' : refuseServer(cluster, host, action);
  }
  if ('from' in action) return refuseLink(cluster, action);
  switch (action.type) {
    case 'partition':
      return refusePartition(cluster, action.groups);
    case 'heal':
      return isHealthy(cluster) ? 'healed' : null;
    case 'setNetwork':
      return refuseUnlessChanged(cluster.network.quality, action.quality);
    case 'setRoundTrip': {
      const [one, other] = [action.one, action.other].map((i) => cluster.network.sites?.[i]);
      if (one === undefined || other === undefined || one === other) return 'noLink';
      return refuseUnlessChanged(roundTripBetween(cluster.network, one, other), action.time);
    }
    case 'setClientTimeout':
      return null;
    case 'setTiming':
      return refuseUnlessChanged(cluster.timing, action.timing);
    case 'drop':
    case 'duplicate':
    case 'deliver':
      return refuseMessage(cluster, action.type, action.message);
    case 'clientRequest':
      return refuseRequest(cluster, action);
    case 'setClients':
      if (cluster.clients.length === 0) return 'noClient';
      return cluster.clients.some(({ interval }) => interval !== action.interval) ? null : 'noChange';
    case 'crashClient':
    case 'restartClient':
      return refuseClient(cluster, action.type, action.client);
    default:
      return assertNever(action);
  }
}

function refuseServer(
  cluster: AnyCluster,
  host: ServerHost<AnyProtocolTypes>,
  action: ServerAction,
): ActionRefusalReason | null {
  const { status } = host;
  const isolated = cluster.network.isolated[host.id - 1];
  switch (action.type) {
    case 'crash':
      return status === 'crashed' ? 'crashed' : null;
    case 'restart':
      return status === 'crashed' ? null : 'notCrashed';
    case 'pause':
      return status === 'up' ? null : status;
    case 'resume':
      return status === 'paused' ? null : 'notPaused';
    case 'expireTimer':
      if (status === 'crashed') return 'crashed';
      return Number.isFinite(Math.min(host.electionAt, host.heartbeatAt)) ? null : 'noTimer';
    case 'setClock':
      return refuseUnlessChanged([host.clockRate, host.clockOffset], [action.rate, action.offset]);
    case 'setDisk':
      return refuseUnlessChanged(host.disk, action.latency);
    case 'isolate':
      return isolated ? 'isolated' : null;
    case 'rejoin':
      return isolated ? null : 'notIsolated';
    default:
      return assertNever(action);
  }
}

function refuseClient(
  { clients }: AnyCluster,
  type: 'crashClient' | 'restartClient',
  id: number,
): ActionRefusalReason | null {
  const client = clients[id - 1];
  if (client === undefined) return 'noClient';
  if (type === 'crashClient') return client.crashed ? 'clientCrashed' : null;
  return client.crashed ? null : 'clientRuns';
}

function refuseLink({ hosts, network }: AnyCluster, action: LinkAction): ActionRefusalReason | null {
  const { from, to } = action;
  if (from === to || hosts[from - 1] === undefined || hosts[to - 1] === undefined) return 'noLink';
  const at = directedLinkIndex(from, to);
  switch (action.type) {
    case 'cut':
      return network.cuts[at] ? 'cut' : null;
    case 'repair':
      return network.cuts[at] ? null : 'notCut';
    case 'hold':
      return network.holds[at] ? 'held' : null;
    case 'release':
      return network.holds[at] ? null : 'notHeld';
    case 'setLink':
      return refuseUnlessChanged(qualityOfLink(network, from, to), action.quality);
    case 'resetLink':
      return at in network.links ? null : 'noChange';
    default:
      return assertNever(action);
  }
}

function refusePartition(
  { hosts, network }: AnyCluster,
  groups: readonly (readonly ServerId[])[],
): ActionRefusalReason | null {
  const named = groups.flat();
  if (named.some((id) => hosts[id - 1] === undefined)) return 'noServer';
  if (new Set(named).size < named.length) return 'serverTwice';
  const numbers = hosts.map(({ id }) => groups.findIndex((group) => group.includes(id)) + 1);
  // No groups at all ends a partition, and unlike `heal`, leaves cut links as they are.
  const ends = groups.length === 0 && new Set(network.groups).size > 1;
  if (new Set(numbers).size < 2 && !ends) return 'oneGroup';
  return hasSameCuts(numbers, network.groups) ? 'samePartition' : null;
}

function refuseMessage(
  cluster: AnyCluster,
  type: 'drop' | 'duplicate' | 'deliver',
  key: number,
): ActionRefusalReason | null {
  const flight = findFlight(cluster, key);
  if (flight === null) return 'messageGone';
  const { packet } = flight;
  if (!isServerToServerPacket(packet)) return type === 'duplicate' ? 'clientMessage' : null;
  return type === 'deliver' && isLinkCut(cluster.network, packet.from, packet.to) ? 'messageBehindCut' : null;
}

function refuseRequest(
  { clients, hosts }: AnyCluster,
  { client, to }: Extract<AnyWorldAction, { type: 'clientRequest' }>,
): ActionRefusalReason | null {
  if (clients[client - 1] === undefined) return 'noClient';
  if (clients[client - 1].crashed) return 'clientCrashed';
  return to !== null && hosts[to - 1] === undefined ? 'noServer' : null;
}

/** Whether two groupings separate the same servers, whatever the numbers of their groups. */
function hasSameCuts(a: readonly number[], b: readonly number[]): boolean {
  return a.every((group, i) => a.every((other, j) => (group === other) === (b[i] === b[j])));
}

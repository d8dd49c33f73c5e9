/**
 * Directing a cluster by hand. A `talk` or a `submit` holds the timers and the clients, and only the servers that it
 * names exchange messages. Once nothing more happens, the hold ends by itself, unless another action comes first. So a
 * run never stays frozen, wherever it's cut off.
 */
import type { ServerId } from '../cluster-model';
import type { RaftServer } from '../raft';
import { isServerToServerPacket, type SimulatedCluster } from './cluster-state';
import { updateFlightsInHeap } from './flight-heap';
import type { WorldContext } from './protocol-interface';
import type { RaftTypes } from './raft-types';
import type { Action } from './run';
import { moveDeadlines, stopsOfHold } from './timer-stops';

type World = WorldContext<RaftTypes>;

export const BY_HAND_ACTION_TYPES: readonly string[] = ['talk', 'submit'];

/** Whether a candidate is still waiting for this server's answer. */
export const awaitsVote = ({ peers, votesGranted, votesRefused }: RaftServer, from: ServerId): boolean =>
  peers.includes(from) && !votesGranted.includes(from) && !votesRefused.includes(from);

/** Holds the cluster, or goes on holding it. The messages that are in flight between servers are lost. */
export function holdCluster(world: World, between: readonly ServerId[]): void {
  const { cluster, now } = world;
  const { since = now } = cluster.byHand ?? {};
  if (cluster.byHand === undefined) moveDeadlines(cluster, now, undefined, stopsOfHold(now));
  excuseSilence(cluster, now);
  cluster.byHand = { since, last: now, between };
  cluster.agenda = undefined;
  updateFlightsInHeap(cluster.flights, (flight) => {
    if (!isServerToServerPacket(flight.packet)) return flight;
    world.emit({ type: 'lose', flight, reason: 'dropped' });
    return null;
  });
}

/** Starts the timers and the clients where they stopped, and lets each leader and candidate send what it held back. */
export function letClusterRun({ cluster, now }: World): void {
  if (cluster.byHand === undefined) return;
  const { since } = cluster.byHand;
  excuseSilence(cluster, now);
  for (const client of cluster.clients) {
    client.nextAt += now - since;
    if (!client.crashed) client.wakeAt = Math.min(client.wakeAt, client.nextAt);
  }
  moveDeadlines(cluster, now, stopsOfHold(since), undefined);
  for (const host of cluster.hosts) {
    host.electionSetAt = Math.min(now, host.electionSetAt + now - since);
    host.heartbeatSetAt = Math.min(now, host.heartbeatSetAt + now - since);
  }
  const running = cluster.hosts.filter(({ status }) => status === 'up');
  const agenda = running.flatMap(({ id, server }): Action[] => {
    if (server.role === 'leader') return [{ type: 'lead', server: id }];
    if (server.role === 'precandidate') return [{ type: 'expireTimer', server: id }];
    const missing = server.role === 'candidate' ? server.peers.filter((to) => awaitsVote(server, to)) : [];
    return missing.map((to) => ({ type: 'askVote', server: id, to }));
  });
  cluster.byHand = undefined;
  cluster.agenda = agenda.length > 0 ? agenda : undefined;
}

/** With CheckQuorum, a leader would step down because nobody was allowed to answer it. */
function excuseSilence({ hosts, byHand }: SimulatedCluster, now: number): void {
  const silent = now - (byHand?.last ?? now);
  for (const { id, server } of hosts)
    if (server.role === 'leader') server.heardAt = server.heardAt.map((at, i) => (i === id ? at : at + silent));
}

/** The one definition of "available", which the scrubber, the captions, and the experiments share. */
import { isQuorum, type ServerId } from '../cluster-model';
import {
  directedLinkIndex,
  isLinkCut,
  type NetworkState,
  type ServerHost,
  type SimulatedCluster,
} from './cluster-state';
import { SECOND } from './run';
import { qualityOfLink } from './sites';

/** A disk that takes longer than this for one write is hung. A quicker one only delays commits. */
const HUNG_WRITE = 5 * SECOND;

export const isWriteHung = ({ writeStartedAt, writeDoneAt }: Pick<ServerHost, 'writeStartedAt' | 'writeDoneAt'>) =>
  Number.isFinite(writeDoneAt) && writeDoneAt - writeStartedAt > HUNG_WRITE;

/** Whether a hung disk blocks a server now, or will at its next write. */
export const hasHungDisk = (host: ServerHost): boolean =>
  (host.disk.min > HUNG_WRITE || isWriteHung(host)) &&
  !(host.server.options.backgroundWrites && host.server.options.off.includes('ackBeforeFsync'));

const isWorking = (host: ServerHost): boolean => host.status === 'up' && !hasHungDisk(host);

/**
 * The leader that's up and can commit with a majority of its current configuration, or null if there's none. A server
 * in a later term doesn't count toward that majority, because it would reject the leader's entries. Neither
 * does one whose disk is hung.
 */
export function availableLeader({ hosts, network }: SimulatedCluster): ServerHost | null {
  let found: ServerHost | null = null;
  for (const host of hosts) {
    const { role, currentTerm, configuration } = host.server;
    if (role !== 'leader' || !isWorking(host) || currentTerm < (found?.server.currentTerm ?? 0)) continue;
    const willing: ServerId[] = [];
    for (const one of hosts)
      if (isWorking(one) && one.server.currentTerm <= currentTerm && canExchange(network, host.id, one.id))
        willing.push(one.id);
    if (isQuorum(configuration, willing)) found = host;
  }
  return found;
}

/** Whether a request can get from one server to the other, and its response back. */
export const canExchange = (network: NetworkState, one: ServerId, other: ServerId): boolean =>
  one === other || (delivers(network, one, other) && delivers(network, other, one));

function delivers(network: NetworkState, from: ServerId, to: ServerId): boolean {
  const link = directedLinkIndex(from, to);
  const { loss } = qualityOfLink(network, from, to);
  return loss < 1_000_000 && !network.holds[link] && !isLinkCut(network, from, to);
}

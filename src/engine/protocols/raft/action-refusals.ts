import {
  cancelsCatchUp,
  isMembershipChanging,
  isRuleDisabled,
  mayStartElection,
  membersOf,
  type ServerId,
  snapshotLastIndex,
  termAt,
} from '../../raft';
import { RUN_LIMITS } from '../../share/run-limits';
import { type Action, hostsWithElectionTimer, type RaftTypes, type ServerHost, type SimulatedCluster } from '../../sim';
import { type ActionRefusalReason, refuseUnlessChanged } from '../../trace/action-refusal-reasons';

/** Why a Raft-specific action isn't possible right now, or null if it is. */
export function raftActionRefusalReason(
  cluster: SimulatedCluster,
  action: RaftTypes['action'],
): ActionRefusalReason | null {
  switch (action.type) {
    case 'addServer':
      if (cluster.hosts.length >= RUN_LIMITS.serversMost) return 'tooManyServers';
      return (action.site ?? cluster.network.sites) === undefined || cluster.network.sites?.[action.site ?? -1]
        ? null
        : 'noSite';
    case 'setOptions':
      return refuseUnlessChanged(cluster.options, action.options);
    case 'alignTimers':
    case 'spreadTimers':
      return hostsWithElectionTimer(cluster).length < 2 ? 'fewTimers' : null;
    case 'retryRequest':
      return cluster.clients[action.client - 1]?.pending.length ? null : 'noChange';
    case 'awaitHeartbeats':
    case 'letRun':
    case 'inGroup':
      return 'noChange';
    default:
      return refuseServer(cluster, cluster.hosts[action.server - 1], action);
  }
}

function refuseServer(
  cluster: SimulatedCluster,
  host: ServerHost,
  action: Extract<RaftTypes['action'], { server: ServerId }>,
): ActionRefusalReason | null {
  const { status, server } = host;
  switch (action.type) {
    case 'changeMembers':
      return refuseLeader(host) ?? refuseMembers(cluster, host, action);
    case 'transfer':
      return refuseLeader(host) ?? refuseTransfer(cluster, host, action.to);
    case 'askVote':
      if (status !== 'up') return status;
      return server.role === 'candidate' && server.peers.includes(action.to) ? null : 'noChange';
    case 'talk':
      if (status !== 'up') return status;
      if (server.role !== 'leader' && !mayStartElection(server)) return 'noSay';
      if (action.to === null || server.peers.includes(action.to)) return null;
      return action.to === host.id ? 'noLink' : 'notVoter';
    case 'submit':
      if (cluster.clients.length === 0) return 'noClient';
      return cluster.clients[0].crashed ? 'clientCrashed' : refuseLeader(host);
    case 'lead':
      return 'noChange';
    case 'compact':
      if (status !== 'up') return status;
      return server.lastApplied > snapshotLastIndex(server) ? null : 'nothingToCompact';
    case 'setElectionTimeout':
    case 'setElectionMin':
    case 'resetTimeout':
      return null;
    case 'wipe':
      return server.currentTerm === 0 && server.log.index === 0 ? 'noChange' : null;
    case 'decide':
      return status === 'crashed' ? 'crashed' : null;
  }
}

/**
 * Why a server can't act as the leader, or null if it's running, is the leader, and isn't transferring its leadership.
 */
function refuseLeader({ status, server }: ServerHost): ActionRefusalReason | null {
  if (status !== 'up') return status;
  if (server.role !== 'leader') return 'notLeader';
  return server.transfer === null ? null : 'handingOver';
}

function refuseMembers(
  { hosts }: SimulatedCluster,
  { server }: ServerHost,
  { voters, joint }: Extract<Action, { type: 'changeMembers' }>,
): ActionRefusalReason | null {
  const { configuration, options, log, commitIndex, currentTerm } = server;
  if (cancelsCatchUp(server, voters)) return null;
  if (voters.length === 0) return 'lastServer';
  if (voters.some((id) => hosts[id - 1] === undefined)) return 'noServer';
  if (server.catchUp !== null && !isRuleDisabled(options, 'configOverlap')) return 'catchingUp';
  const now = membersOf(configuration);
  const changed = voters.filter((id) => !now.includes(id)).length + now.filter((id) => !voters.includes(id)).length;
  if (changed === 0) return 'sameMembers';
  if (!joint && changed > 1 && !isRuleDisabled(options, 'configJump')) return 'oneAtATime';
  if (isMembershipChanging(server) && !isRuleDisabled(options, 'configOverlap')) return 'changePending';
  const knowsCommitted = termAt(log, commitIndex) === currentTerm || isRuleDisabled(options, 'configBeforeNoop');
  return knowsCommitted ? null : 'ownTermFirst';
}

function refuseTransfer(
  { hosts }: SimulatedCluster,
  { id, server }: ServerHost,
  to: ServerId,
): ActionRefusalReason | null {
  if (to === id) return 'leadsAlready';
  if (hosts[to - 1] === undefined) return 'noServer';
  if (!server.configuration.voters.includes(to)) return 'notVoter';
  if (hosts[to - 1].status !== 'up') return 'targetDown';
  if (server.catchUp !== null) return 'catchingUp';
  return isMembershipChanging(server) ? 'changePending' : null;
}

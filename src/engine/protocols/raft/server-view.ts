/** Describes a Raft server for the picture. */
import {
  isMember,
  lastQuorumConfirmedStamp,
  leaseLeft,
  majoritySize,
  type PreVoteResponse,
  type RequestVoteResponse,
  snapshotLastIndex,
} from '../../raft';
import {
  hostClockTime,
  keyValueContents,
  type Microseconds,
  type Packet,
  type RaftTypes,
  type ServerHost,
  type SimulatedCluster,
} from '../../sim';
import type { KeyValueStore } from '../../sim/key-value-store';
import type { VoteState } from '../../trace/decision-evidence';
import type { LeaderActivityView, MembershipKind, ProtocolServerView } from '../../trace/frame-types';

export function raftServerView(
  host: ServerHost<RaftTypes>,
  cluster: SimulatedCluster<RaftTypes>,
  time: Microseconds,
): ProtocolServerView {
  const { server } = host;
  const image = server.snapshot?.image as KeyValueStore | null | undefined;
  const leads = server.role === 'leader';
  return {
    role: server.role,
    term: server.currentTerm,
    votedFor: server.votedFor,
    leader: server.leader,
    commitIndex: server.commitIndex,
    lastApplied: server.lastApplied,
    log: server.log,
    durable: host.durable,
    votes: server.role === 'follower' ? null : viewVotes(cluster, host),
    majority: majoritySize(server.configuration),
    configuration: server.configuration,
    configurationIndex: server.configurationIndex,
    membership: membershipOf(cluster, host),
    base: snapshotLastIndex(server),
    leaderActivity: leads ? viewDuties(host, time) : null,
    nextIndex: leads ? server.nextIndex.slice() : null,
    matchIndex: leads ? server.matchIndex.slice() : null,
    values: keyValueContents(host.store),
    snapshotValues: image?.values,
    stateLabel: { state: server.role, numbers: [server.currentTerm] },
    promisedNumber: null,
    stored: null,
  };
}

function viewDuties(host: ServerHost, time: Microseconds): LeaderActivityView {
  const { id, transfer, catchUp, reads, peers, ackedStamp } = host.server;
  const lease = leaseLeft(host.server, hostClockTime(host, time));
  const since = reads[0]?.stamp ?? lastQuorumConfirmedStamp(host.server);
  return {
    transferTo: transfer?.to ?? null,
    catchUp,
    readsWaiting: reads.length,
    hasLease: lease > 0,
    leaseEndsAt: lease > 0 ? Math.round(time + (lease * 1_000_000) / host.clockRate) : 0,
    confirmedBy: [id, ...peers.filter((peer) => ackedStamp[peer] >= since)],
  };
}

/**
 * A server's own log says whether it's a voter, but only the leader knows whether it's a learner that's catching up.
 */
function membershipOf({ hosts }: SimulatedCluster, { id, server }: ServerHost): MembershipKind {
  if (isMember(server.configuration, id)) return 'voter';
  const isTaken = hosts.some(
    ({ server: other }) => other.role === 'leader' && (other.catchUp?.newcomers.includes(id) ?? false),
  );
  return isTaken ? 'learner' : 'spare';
}

/** Each server's vote in this server's election, including the responses that are still in flight. */
function viewVotes(cluster: SimulatedCluster, host: ServerHost): VoteState[] {
  const { server } = host;
  const votes = cluster.hosts.map(({ id }): VoteState => {
    if (server.votesGranted.includes(id)) return 'granted';
    return server.votesRefused.includes(id) ? 'refused' : 'unknown';
  });
  const note = (packet: Packet): void => {
    if (!answersElection(packet, host)) return;
    if (votes[packet.from - 1] === 'unknown') votes[packet.from - 1] = packet.voteGranted ? 'granting' : 'refusing';
  };
  for (const { packet } of cluster.flights) note(packet);
  for (const { packet } of cluster.held) note(packet);
  for (const { packet } of host.inbox) note(packet);
  for (const { outbox } of cluster.hosts) for (const packet of outbox) note(packet);
  return votes;
}

/** Whether a packet is a response to the server's current election or pre-vote. */
function answersElection(packet: Packet, { id, server }: ServerHost): packet is RequestVoteResponse | PreVoteResponse {
  if (packet.to !== id) return false;
  if (server.role === 'precandidate') {
    return packet.type === 'PreVoteResponse' && packet.nextTerm === server.currentTerm + 1;
  }
  return packet.type === 'RequestVoteResponse' && packet.term === server.currentTerm;
}

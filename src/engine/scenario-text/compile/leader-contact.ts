/**
 * Stands in for the heartbeats that a scenario doesn't spell out. Clocks advance while timers are frozen, so pre-vote,
 * sticky-leader, and check-quorum would otherwise take a healthy leader for a silent one.
 */
import type { ServerId } from '../../cluster-model';
import { highestValueOnQuorum, isQuorum } from '../../raft/configuration';
import { hostClockTime, latencyAcross, type Microseconds } from '../../sim';
import type { Instruction } from '../scenario-types';
import type { RunRecorder } from './run-recorder';
import type { ScenarioServers } from './scenario-servers';

/** An election takes this many one-way trips until its last vote request arrives. */
const ELECTION_TRIPS = 3;

/**
 * Lets an election timeout pass if `preVote` or `stickyLeader` is on, because servers that have just heard from a
 * leader wouldn't support a candidate.
 */
export function forgetLeader(recorder: RunRecorder, isExact: boolean, hosts = recorder.cluster.hosts): void {
  const { options, timing } = recorder.cluster;
  if (!options.preVote && !options.stickyLeader) return;
  const trusts = hosts
    .filter(({ status }) => status === 'up')
    .map(({ server }) =>
      server.role === 'leader' ? server.electionMin : server.leaderHeardAt + server.electionMin - recorder.now,
    );
  if (recorder.isLegacy) recorder.idle(timing.electionMin);
  // Skip the wait if a scenario with exact times has messages in flight, because it may have set up a race between
  // them.
  else if (recorder.isQuiet || !isExact) recorder.idle(Math.max(0, ...trusts));
}

type Link = (from: ServerId, to: ServerId) => boolean;

/** Whether heartbeats would keep this server trusting a leader: one reaches it, or it's one that a majority answers. */
export function isInTouch(servers: ScenarioServers, id: ServerId, isLost: Link = () => false): boolean {
  const carries: Link = (from, to) => servers.reaches(from, to) && !isLost(from, to);
  const leads = (leader: ServerId, other: ServerId) =>
    servers.leads(leader) &&
    servers.host(leader).server.peers.includes(other) &&
    servers.termOf(leader) >= servers.termOf(other) &&
    carries(leader, other);
  if (!servers.leads(id)) return servers.named().some((leader) => leads(leader.id, id));
  const { peers, configuration } = servers.host(id).server;
  const answering = peers.filter((other) => leads(id, other) && carries(other, id));
  return servers.host(id).status === 'up' && isQuorum(configuration, [id, ...answering]);
}

export class LeaderContact {
  private readonly recorder: RunRecorder;
  private readonly servers: ScenarioServers;
  /** The links on which the latest round of heartbeats was lost, because its line said so. */
  private isLost: Link | undefined;
  /** The servers whose minimum election timeout is longer for now. */
  private readonly extended = new Map<ServerId, { readonly usual: Microseconds; readonly longer: Microseconds }>();

  constructor(recorder: RunRecorder, servers: ScenarioServers) {
    this.recorder = recorder;
    this.servers = servers;
  }

  /** Lets an election timeout pass for the voters that no running leader reaches, and for no others. */
  beforeElection(candidates: readonly ServerId[], isLeaderGone: boolean, isExact: boolean): void {
    const { recorder, servers } = this;
    const { options, hosts } = recorder.cluster;
    if (isLeaderGone) forgetLeader(recorder, isExact);
    if (recorder.version < 10 || !(options.preVote || options.stickyLeader)) return;
    const voters = hosts.filter(({ id }) => !candidates.includes(id) && servers.isMember(id));
    const unreached = voters.filter(({ id }) => !isInTouch(servers, id));
    if (!isLeaderGone && recorder.isQuiet && unreached.length > 0) forgetLeader(recorder, isExact, unreached);
    for (const { id } of voters) this.keepInTouch(id, this.electionTime());
  }

  /** Keeps check-quorum from deposing a leader that a majority would have answered. */
  beginLine(line: Instruction): void {
    const { recorder, servers } = this;
    const { options, timing, hosts } = recorder.cluster;
    const waits = line.type.startsWith('wait');
    const sends = ['heartbeats', 'request', 'retry', 'copy', 'add', 'remove', 'transfer'].includes(line.type);
    if (recorder.version < 10 || !(waits || sends)) return;
    if (options.checkQuorum)
      for (const { id } of hosts)
        if (servers.leads(id)) this.keepInTouch(id, waits ? timing.heartbeat : this.electionTime());
    this.isLost = undefined;
    if (line.type !== 'heartbeats') return;
    const leader = servers.leading(line.server);
    const hears = servers.audienceOf([leader], line.only);
    const waitsFor = servers.audienceOf([], line.heldFor ?? []);
    this.isLost = (from, to) =>
      (from === leader && (!hears(to) || waitsFor(to))) ||
      (to === leader && (line.lost.includes('replies') || waitsFor(to)));
  }

  /** Puts the timeouts back, unless the line stopped early and its messages have yet to arrive. */
  endLine(line: Instruction): void {
    const { recorder, extended } = this;
    if (extended.size === 0 || !(recorder.isQuiet || line.type.startsWith('wait'))) return;
    for (const [server, { usual, longer }] of extended)
      if (this.servers.host(server).server.electionMin === longer)
        recorder.setUp({ type: 'setElectionMin', server, electionMin: usual }, 'trick');
    extended.clear();
  }

  private electionTime(): Microseconds {
    return ELECTION_TRIPS * latencyAcross(this.recorder.cluster.network).max;
  }

  /** If the server's trust would end within `margin`, extends it by the time for which heartbeats were frozen. */
  private keepInTouch(id: ServerId, margin: Microseconds): void {
    const { recorder, servers } = this;
    const host = servers.host(id);
    const { configuration, heardAt, leaderHeardAt, electionMin } = host.server;
    const heard = servers.leads(id) ? highestValueOnQuorum(configuration, heardAt) : leaderHeardAt;
    // A scenario that changes a clock is about what that does to the server's trust.
    const isClockTrue = hostClockTime(host, recorder.now) === recorder.now;
    const isEnding = Number.isFinite(heard) && recorder.now + margin >= heard + electionMin;
    if (!isClockTrue || !isEnding || !isInTouch(servers, id, this.isLost)) return;
    const usual = this.extended.get(id)?.usual ?? electionMin;
    const longer = usual + recorder.frozenTimeSince(heard);
    if (longer <= electionMin) return;
    this.extended.set(id, { usual, longer });
    recorder.setUp({ type: 'setElectionMin', server: id, electionMin: longer }, 'trick');
  }
}

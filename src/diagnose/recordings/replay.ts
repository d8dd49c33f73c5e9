/**
 * Replays a recording on the same kind of cluster as a run, so seeking, pictures and checks need no special case. A
 * recording does not say which rules fired, so steps are explained by their state changes instead.
 */
import type { ServerId } from '../../engine/cluster-model';
import type { Message } from '../../engine/raft';
import {
  directedLinkIndex,
  type Flight,
  isServerToServerPacket,
  type Microseconds,
  type ServerHost,
  type ServerSummary,
  type SimulatedCluster,
  type Transition,
  type TransitionEvent,
  type TransitionObserver,
} from '../../engine/sim';
import {
  addRecordedHost,
  applyRecordedEntry,
  applyServerStatePatch,
  crashRecordedHost,
  entriesAppliedBetween,
  persistRecordedHost,
  restartRecordedHost,
} from './apply-lines-to-host';
import type { RecordedStep, RecordedStepItem, ServerStatePatch } from './recorded-step';
import type { Recording, RecordingFeatures } from './recording';
import type { RecordingCoverage } from './recording-coverage';

/** Applies every step up to and including `until`, like `advanceCluster` of the simulator. */
export function replayRecording(
  recording: Recording,
  cluster: SimulatedCluster,
  until: Microseconds,
  observe: TransitionObserver | null = null,
): void {
  const { steps, features, coverage } = recording;
  while (cluster.transitions < steps.length && steps[cluster.transitions].at <= until) {
    const step = steps[cluster.transitions];
    const transition = new StepApplier(cluster, step, features, coverage).carryOut();
    if (observe !== null && observe(transition, cluster) === false) return;
  }
}

/** The time of the next step; Infinity at the end. */
export function nextRecordedStepTime({ steps }: Recording, { transitions }: SimulatedCluster): Microseconds {
  return transitions < steps.length ? steps[transitions].at : Number.POSITIVE_INFINITY;
}

class StepApplier {
  private readonly cluster: SimulatedCluster;
  private readonly step: RecordedStep;
  private readonly features: RecordingFeatures;
  private readonly coverage: RecordingCoverage;
  private readonly events: TransitionEvent[] = [];

  constructor(cluster: SimulatedCluster, step: RecordedStep, features: RecordingFeatures, coverage: RecordingCoverage) {
    this.cluster = cluster;
    this.step = step;
    this.features = features;
    this.coverage = coverage;
  }

  carryOut(): Transition {
    const { cluster, step, events } = this;
    cluster.time = step.at;
    const seq = ++cluster.transitions;
    const host = step.server === null ? null : this.host(step.server);
    const before = host === null ? null : summaryOf(host);
    const { at, kind, cause, server, client, flight, action } = step;
    if (flight !== null && kind === 'deliver') this.remove(flight);
    for (const item of step.items) this.item(item, host);
    if (host !== null && flight !== null && isServerToServerPacket(flight.packet))
      learnFromMessage(host, flight.packet);
    if (host !== null && this.features.autoPersist && host.status === 'up') persistRecordedHost(host, null);
    const after = host === null ? null : summaryOf(host);
    return { seq, at, kind, cause, server, client, flight, action, rules: [], events, before, after, recorded: true };
  }

  private host(id: ServerId): ServerHost {
    return this.cluster.hosts[id - 1];
  }

  private item(item: RecordedStepItem, host: ServerHost | null): void {
    if (host !== null) this.hostItem(item, host);
    const { network } = this.cluster;
    switch (item.type) {
      case 'send':
      case 'duplicate':
        this.cluster.flights.push(item.flight);
        this.events.push({ type: item.type, flight: item.flight });
        return;
      case 'lose':
        this.remove(item.flight);
        this.events.push(item);
        return;
      case 'invoke':
      case 'return':
        this.events.push(item);
        return;
      case 'added':
        addRecordedHost(this.cluster, item.patch, this.step.at);
        return;
      case 'partition':
        network.groups = network.groups.map((_, i) => item.groups.findIndex((group) => group.includes(i + 1)) + 1);
        return;
      case 'link': {
        const at = directedLinkIndex(item.from, item.to);
        network.cuts = network.cuts.map((cut, i) => (i === at ? item.cut : cut));
        return;
      }
      case 'heal':
        network.groups = network.groups.map(() => 0);
        network.cuts = network.cuts.map(() => false);
    }
  }

  private hostItem(item: RecordedStepItem, host: ServerHost): void {
    const { step, events, cluster } = this;
    switch (item.type) {
      case 'state':
        for (const entry of entriesAppliedBetween(host, item.patch))
          this.apply({ type: 'apply', entry, value: null }, host);
        applyServerStatePatch(host, this.withRole(item.patch, host), step.at, cluster.transitions);
        return;
      case 'persist':
        persistRecordedHost(host, item.durable);
        events.push({ type: 'persist' });
        return;
      case 'apply':
        this.apply(item, host);
        return;
      case 'snapshot': {
        applyServerStatePatch(host, item.patch, step.at, cluster.transitions, item.restores);
        const { snapshot } = host.server;
        if (snapshot !== null) events.push({ type: item.restores ? 'restore' : 'takeSnapshot', snapshot });
        return;
      }
      case 'crash':
        crashRecordedHost(host);
        return;
      case 'restart':
        restartRecordedHost(host, item.patch, step.at, cluster.transitions);
    }
  }

  /**
   * If the only role changes recorded for a server are election wins, makes it step down when it adopts a newer term.
   */
  private withRole(patch: ServerStatePatch, { id, server }: ServerHost): ServerStatePatch {
    const isNewer = (patch.currentTerm ?? 0) > server.currentTerm && server.role === 'leader';
    return isNewer && !this.coverage.has(id, 'role') ? { role: 'follower', ...patch } : patch;
  }

  private apply({ entry, value }: Extract<RecordedStepItem, { type: 'apply' }>, host: ServerHost): void {
    const answer = applyRecordedEntry(host.store, entry);
    host.server.lastApplied = Math.max(host.server.lastApplied, entry.index);
    this.events.push({ type: 'apply', entry, value: value ?? answer });
  }

  private remove(flight: Flight): void {
    const { cluster } = this;
    cluster.flights = cluster.flights.filter(({ key }) => key !== flight.key);
  }
}

/**
 * Updates the state that a server learns from a message but that recordings don't include: the leader, denied votes,
 * and granted pre-votes.
 */
function learnFromMessage({ server }: ServerHost, message: Message): void {
  const isOfTerm = message.term === server.currentTerm;
  switch (message.type) {
    case 'AppendEntries':
    case 'InstallSnapshot':
      if (isOfTerm && server.role === 'follower') server.leader = message.from;
      return;
    case 'RequestVoteResponse':
      if (server.role !== 'candidate' || !isOfTerm || message.voteGranted) return;
      if (!server.votesRefused.includes(message.from)) server.votesRefused.push(message.from);
      return;
    case 'PreVoteResponse': {
      const answers = message.voteGranted ? server.votesGranted : server.votesRefused;
      if (server.role !== 'precandidate' || message.nextTerm !== server.currentTerm + 1) return;
      if (!answers.includes(message.from)) answers.push(message.from);
    }
  }
}

function summaryOf({ status, server }: ServerHost): ServerSummary {
  const { role, currentTerm, votedFor, commitIndex, lastApplied, log, snapshot, configuration } = server;
  return { status, role, currentTerm, votedFor, commitIndex, lastApplied, log, snapshot, configuration };
}

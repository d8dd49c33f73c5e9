/** The facts about a transition, from which i18n builds sentences. 0, an empty list and '' mean "not applicable". */
import { entryAt, type ServerId } from '../../cluster-model';
import { isHeartbeat, mayLoseWritesWithout } from '../../raft';
import {
  hostsWithElectionTimer,
  linksBetween,
  MILLISECOND,
  type Microseconds,
  moveAt,
  type Packet,
  type Run,
  type SimulatedCluster,
  siteOf,
  type Transition,
  timerExpirySpacing,
} from '../../sim';
import { optionChanges, quorumFacts } from './quorum-facts';
import { serverChangeFacts } from './server-change-facts';
import {
  describeOperation,
  EMPTY_TRANSITION_FACTS,
  isServerChosenByUser,
  type PartialTransitionFacts,
  type RuleReason,
  type TransitionFacts,
  voterFactsOf,
} from './transition-fact-types';
import type { ExplanationTopic } from './transition-topics';
import { userDecisionFacts } from './user-decision-facts';

export type { TransitionFacts } from './transition-fact-types';

/** The topics that promise a client a lasting result. Many disabled rules make that promise untrue. */
const CLIENT_REPLY_TOPICS: ReadonlySet<ExplanationTopic> = new Set(['clientDone', 'respondAfterApply']);

/**
 * The facts about a transition for a topic.
 *
 * @param cluster the cluster right after the transition, which shows who voted and who stores an entry
 * @param run needed to work out which options an action changed, and what the reader decided
 */
export function transitionFacts(
  transition: Transition,
  topic: ExplanationTopic,
  cluster: SimulatedCluster,
  run: Run | null = null,
): TransitionFacts {
  const host = transition.server === null ? null : cluster.hosts[transition.server - 1];
  return {
    ...EMPTY_TRANSITION_FACTS,
    servers: cluster.hosts.length,
    ...serverFacts(transition),
    ...packetFacts(transition),
    ...actionFacts(transition, cluster, run),
    ...clientFacts(transition, cluster),
    ...(CLIENT_REPLY_TOPICS.has(topic) ? { broken: cluster.options.off.find(mayLoseWritesWithout) ?? '' } : {}),
    ...serverChangeFacts(transition, topic, cluster.options),
    ...(host === null ? {} : quorumFacts(transition, topic, host, cluster)),
    ...(run === null ? {} : userDecisionFacts(transition, topic, run)),
  };
}

function serverFacts({ server, before, after }: Transition): PartialTransitionFacts {
  if (server === null || before === null || after === null) return {};
  return {
    server,
    term: after.currentTerm,
    oldTerm: before.currentTerm,
    role: before.role,
    newRole: after.role,
    ...voterFactsOf(before.configuration),
    oldVoters: before.configuration.voters,
    base: after.snapshot?.last.index ?? 0,
    votedFor: after.votedFor ?? 0,
    ownIndex: before.log.index,
    ownTerm: before.log.term,
  };
}

function packetFacts({ kind, flight, events, before }: Transition): PartialTransitionFacts {
  if (flight === null) return {};
  const { packet } = flight;
  const some: PartialTransitionFacts = { message: packet.type };
  const [from, to] = [
    packet.type === 'ClientRequest' ? 0 : packet.from,
    packet.type === 'ClientResponse' ? 0 : packet.to,
  ];
  if (kind === 'lose' || kind === 'wait') Object.assign(some, { server: from, other: to });
  else some.other = from;
  const lost = events.find((event) => event.type === 'lose');
  if (lost !== undefined) some.reason = lost.reason;
  if (packet.type === 'ClientRequest') {
    const { operation } = packet.command;
    const key = operation.type === 'read' ? operation.key : '';
    return { ...some, client: packet.from, command: describeOperation(operation), key };
  }
  if (packet.type === 'ClientResponse') return { ...some, client: packet.to, leader: leaderIn(packet) };
  some.otherTerm = packet.term;
  some.heartbeat = isHeartbeat(packet);
  if (packet.type === 'PreVote' || packet.type === 'PreVoteResponse') some.nextTerm = packet.nextTerm;
  if (packet.type === 'RequestVote' || packet.type === 'PreVote') {
    return { ...some, lastIndex: packet.lastLogIndex, lastTerm: packet.lastLogTerm };
  }
  if (packet.type === 'InstallSnapshot') return { ...some, index: packet.lastIncludedIndex };
  if (packet.type === 'AppendEntriesResponse' || packet.type === 'InstallSnapshotResponse')
    return { ...some, index: packet.matchIndex };
  if (packet.type !== 'AppendEntries' || before === null) return some;
  return { ...some, index: packet.prevLogIndex };
}

function leaderIn(packet: Extract<Packet, { type: 'ClientResponse' }>): ServerId {
  return packet.answer.type === 'redirect' ? (packet.answer.leader ?? 0) : packet.from;
}

function actionFacts(
  { at, action, before, events, rules }: Transition,
  cluster: SimulatedCluster,
  run: Run | null,
): PartialTransitionFacts {
  if (action === null) return {};
  switch (action.type) {
    case 'clientRequest':
      return { client: action.client, command: describeOperation(action.operation), other: action.to ?? 0 };
    case 'crashClient':
      return { client: action.client };
    case 'talk':
      return { other: action.to ?? 0 };
    case 'submit':
      return { command: describeOperation(action.operation) };
    case 'lead':
      return { count: Number(rules.includes('appendNoop')) };
    case 'askVote':
      return { other: action.to, count: events.length };
    case 'retryRequest':
      return { client: action.client, server: action.to, count: events.length };
    case 'restartClient':
      return { client: action.client, count: events.filter(({ type }) => type === 'send').length };
    case 'partition': {
      const named = action.groups.filter((group) => group.length > 0);
      const rest = cluster.hosts.map(({ id }) => id).filter((id) => !named.some((group) => group.includes(id)));
      return { groups: rest.length > 0 ? [...named, rest] : named };
    }
    case 'setOptions':
      return run === null ? {} : { changes: optionChanges(run, action) };
    case 'setNetwork':
      return { quality: action.quality };
    case 'setLink':
      return {
        server: action.from,
        other: action.to,
        quality: action.quality,
        isBothWays: isBothWays(run, at, action),
      };
    case 'repair': {
      const [one, other] = [action.from, action.to].map((id) => siteOf(cluster.network.sites, id));
      const isWhole =
        one &&
        other &&
        one !== other &&
        linksBetween(one, other).every((link) => isInMove(run, at, { ...action, ...link }));
      const sites = isWhole && { site: one.name, otherSite: other.name };
      return { server: action.from, other: action.to, isBothWays: isBothWays(run, at, action), ...sites };
    }
    case 'setRoundTrip': {
      const [site, otherSite] = [action.one, action.other].map((i) => cluster.network.sites?.[i]?.name ?? '');
      return { site, otherSite, latency: action.time };
    }
    case 'setClientTimeout':
      return { interval: action.timeout };
    case 'setTiming':
      return { timing: action.timing };
    case 'setDisk':
      return { latency: action.latency };
    case 'setElectionTimeout':
      return { latency: action.timeout };
    case 'setElectionMin':
      return { latency: { min: action.electionMin, max: action.electionMin } };
    case 'setClients':
      return { interval: action.interval };
    case 'setClock':
      return { rate: action.rate };
    case 'alignTimers':
    case 'spreadTimers': {
      const waiting = hostsWithElectionTimer(cluster);
      // With fewer than two timers, the action has no effect.
      if (waiting.length < 2) return {};
      return {
        server: waiting[0].id,
        count: Math.round(timerExpirySpacing(cluster, action) / MILLISECOND),
        because: 'forced',
      };
    }
    case 'addServer':
      return { server: cluster.hosts.length };
    case 'changeMembers':
    case 'transfer':
    case 'compact':
      return { target: action.type === 'transfer' ? action.to : 0, because: reasonOf(before) };
    default:
      return 'from' in action ? { server: action.from, other: action.to } : {};
  }
}

const isInMove = (run: Run | null, time: Microseconds, wanted: object): boolean =>
  run !== null &&
  moveAt(run, time)?.actions.some(({ action }) => JSON.stringify(action) === JSON.stringify(wanted)) === true;

/** Whether the move that changes this link does the same to its other direction. */
const isBothWays = (run: Run | null, time: Microseconds, link: { from: ServerId; to: ServerId }): boolean =>
  isInMove(run, time, { ...link, from: link.to, to: link.from });

/** The reason to give if a request to this server had no effect. */
function reasonOf(before: Transition['before']): RuleReason {
  if (before?.status !== 'up') return 'down';
  return before.role === 'leader' ? 'idle' : 'notLeader';
}

function clientFacts(transition: Transition, cluster: SimulatedCluster): PartialTransitionFacts {
  const { client, events, kind, flight } = transition;
  const { hosts } = cluster;
  if (client === null) return {};
  const some: PartialTransitionFacts = { client, because: isServerChosenByUser(cluster, transition) ? 'named' : '' };
  const packet = flight?.packet;
  if (packet?.type === 'ClientResponse' && packet.answer.type === 'done') {
    const { index } = packet.answer;
    const entry = entryAt(hosts[packet.from - 1].server.log, index);
    if (entry !== null && index > 0) {
      some.members = hosts.filter(({ durable }) => entryAt(durable.log, index) === entry).map(({ id }) => id);
    }
  }
  for (const event of events) {
    if (event.type === 'invoke' || event.type === 'return') {
      const { operation } = event;
      some.command = describeOperation(operation);
      some.isIncrement = operation.type === 'inc';
      if (operation.type === 'get' || operation.type === 'read') some.key = operation.key;
    }
    if (event.type !== 'send' || event.flight.packet.type !== 'ClientRequest') continue;
    some.command = describeOperation(event.flight.packet.command.operation);
    if (kind === 'client') some.other = event.flight.packet.to;
  }
  return some;
}

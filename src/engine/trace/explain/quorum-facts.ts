/** Facts from the cluster right after a transition: who voted, who stores an entry, whom the server sends to. */

import {
  type Configuration,
  entryAt,
  highestValueOnQuorum,
  isQuorum,
  majoritySize,
  membersOf,
  type ServerId,
  termAt,
} from '../../cluster-model';
import {
  believesLeaderExists,
  isCandidateUpToDate,
  isRuleDisabled,
  mayLoseWritesWithout,
  priorityOf,
  type RaftOptions,
  type RaftServer,
  RULE_SWITCHES,
} from '../../raft';
import {
  type Action,
  isLinkCut,
  latencyAcross,
  type Packet,
  type Run,
  type ServerHost,
  type SimulatedCluster,
  type Transition,
} from '../../sim';
import type { OptionChange } from './transition-fact-types';
import {
  BOOLEAN_OPTIONS,
  describeOperation,
  type PartialTransitionFacts,
  type RuleReason,
} from './transition-fact-types';
import type { ExplanationTopic } from './transition-topics';

export function quorumFacts(
  transition: Transition,
  topic: ExplanationTopic,
  host: ServerHost,
  cluster: SimulatedCluster,
): PartialTransitionFacts {
  const { server } = host;
  const configuration = transition.before?.configuration ?? server.configuration;
  switch (topic) {
    case 'sawLeader':
      return { members: server.votesGranted.toSorted((a, b) => a - b) };
    case 'winElection':
    case 'countVote':
    case 'countPreVote':
      return tally(configuration, server, (id) => server.votesGranted.includes(id));
    case 'countRefusal': {
      const left = membersOf(configuration).filter((id) => !server.votesRefused.includes(id));
      const mayWin = isQuorum(configuration, left, isRuleDisabled(server.options, 'quorumHalf'));
      return {
        ...tally(configuration, server, (id) => server.votesGranted.includes(id)),
        because: mayWin ? '' : 'lost',
      };
    }
    case 'electAgain':
      return defeat(configuration, server, cluster);
    case 'commitByCounting': {
      const counted = tally(configuration, server, (id) => server.matchIndex[id] >= server.commitIndex);
      return {
        ...counted,
        otherTerm: entryAt(server.log, server.commitIndex)?.term ?? 0,
        broken: wrongCount(server, counted.members ?? [], cluster),
      };
    }
    case 'holdBackOldTerm': {
      const half = isRuleDisabled(server.options, 'quorumHalf');
      const index = highestValueOnQuorum(configuration, server.matchIndex, half);
      return { index, otherTerm: entryAt(server.log, index)?.term ?? 0 };
    }
    case 'sendEntries':
    case 'sendSnapshot':
      return sentFacts(packetsOf(transition, host), topic);
    case 'redirectClient':
    case 'askReadIndex':
    case 'ignoreWhileLed':
      return { leader: server.leader ?? 0 };
    case 'refusePreVote':
      return { leader: server.leader ?? 0, because: refusalReason(transition, server) };
    case 'stepBack':
      return { index: triedIndex(transition, server) };
    case 'jumpBack':
      return { index: triedIndex(transition, server), ...hintFacts(transition) };
    case 'respondAfterApply':
      return answeredFacts(transition, host);
    case 'sendReadIndex': {
      const sent = packetsOf(transition, host).filter((packet) => packet.type === 'ReadIndexResponse');
      return { others: sent.map(({ to }) => to), index: Math.max(0, ...sent.map(({ readIndex }) => readIndex)) };
    }
    case 'serveRead':
    case 'followerRead':
    case 'readByLease':
      return readFacts(transition, topic, host, cluster);
    default:
      return dutyFacts(transition, topic, host);
  }
}

/** The facts about a leadership transfer, or about a membership change in progress. */
function dutyFacts(transition: Transition, topic: ExplanationTopic, host: ServerHost): PartialTransitionFacts {
  const { server } = host;
  switch (topic) {
    case 'beginTransfer':
    case 'sendTimeoutNow':
    case 'holdForTransfer':
    case 'yieldToPriority': {
      const target = targetOf(transition, host);
      const [priority, ownPriority] = [target, server.id].map((id) => priorityOf(server.options, id));
      return { target, index: server.log.index, priority, ownPriority };
    }
    case 'nextRound':
      return {
        newcomers: server.catchUp?.newcomers ?? [],
        round: server.catchUp?.round ?? 0,
        index: server.catchUp?.target ?? 0,
      };
    case 'refuseSecondChange':
      return {
        because: secondChangeReason(server),
        newcomers: server.catchUp?.newcomers ?? [],
        index: server.configurationIndex,
      };
    default:
      return {};
  }
}

/**
 * Why another election may not help, if there's a reason. The server may reach too few others, too many may have newer
 * logs, or the timeouts may differ by less than a message's latency.
 */
function defeat(
  configuration: Configuration,
  { id, options, log }: RaftServer,
  cluster: SimulatedCluster,
): PartialTransitionFacts {
  const { hosts, network, timing } = cluster;
  const isNear = (other: ServerId) =>
    other === id ||
    (hosts[other - 1].status === 'up' && !isLinkCut(network, id, other) && !isLinkCut(network, other, id));
  const wouldVote = (other: ServerId) =>
    isCandidateUpToDate(hosts[other - 1].server, { lastLogTerm: log.term, lastLogIndex: log.index });
  const near = membersOf(configuration).filter(isNear);
  const half = isRuleDisabled(options, 'quorumHalf');
  if (!isQuorum(configuration, near, half)) return { because: 'minority' };
  if (!isQuorum(configuration, near.filter(wouldVote), half)) return { because: 'log' };
  return timing.electionMax - timing.electionMin > latencyAcross(network).max ? {} : { because: 'tie' };
}

/** The servers that agreed, in each half of the configuration, and how many are needed. */
function tally(
  configuration: Configuration,
  { options }: RaftServer,
  has: (id: ServerId) => boolean,
): PartialTransitionFacts {
  const next = configuration.next ?? [];
  return {
    members: membersOf(configuration).filter(has),
    count: configuration.voters.filter(has).length,
    majority: needed(configuration.voters, options),
    nextCount: next.filter(has).length,
    nextMajority: next.length === 0 ? 0 : needed(next, options),
  };
}

/**
 * The disabled rule that may have let the leader count servers that don't have the entry on disk, or ''. With
 * `countSentAsAcked`, it's always that rule.
 */
function wrongCount(
  { options, log, commitIndex }: RaftServer,
  counted: readonly ServerId[],
  { hosts }: SimulatedCluster,
) {
  if (isRuleDisabled(options, 'countSentAsAcked')) return 'countSentAsAcked';
  const stores = (id: ServerId): boolean => {
    const { durable } = hosts[id - 1];
    const isInSnapshot = (durable.snapshot?.last.index ?? 0) >= commitIndex;
    return isInSnapshot || termAt(durable.log, commitIndex) === termAt(log, commitIndex);
  };
  return counted.every(stores) ? '' : (options.off.find(mayLoseWritesWithout) ?? '');
}

function needed(voters: readonly ServerId[], options: RaftOptions): number {
  return isRuleDisabled(options, 'quorumHalf') ? Math.ceil(voters.length / 2) : majoritySize({ voters, next: null });
}

/** Messages that the server sent, or will send after its disk write. */
function packetsOf({ events }: Transition, { outbox }: ServerHost): readonly Packet[] {
  return [...events.flatMap((event) => (event.type === 'send' ? [event.flight.packet] : [])), ...outbox];
}

function sentFacts(packets: readonly Packet[], topic: ExplanationTopic): PartialTransitionFacts {
  const others = new Set<ServerId>();
  let from = Number.POSITIVE_INFINITY;
  let index = 0;
  for (const packet of packets) {
    if (topic === 'sendSnapshot' && packet.type === 'InstallSnapshot') {
      others.add(packet.to);
      index = packet.lastIncludedIndex;
    } else if (topic === 'sendEntries' && packet.type === 'AppendEntries' && packet.entries.length > 0) {
      others.add(packet.to);
      from = Math.min(from, packet.prevLogIndex + 1);
      index = Math.max(index, packet.prevLogIndex + packet.entries.length);
    }
  }
  if (others.size === 0) return {};
  return { others: [...others].sort((a, b) => a - b), index, from: Number.isFinite(from) ? from : 0 };
}

/** The index from which the leader will next send entries to the server that rejected its request. */
function triedIndex({ events, flight }: Transition, { nextIndex }: RaftServer): number {
  const sent = events.find((event) => event.type === 'send')?.flight.packet;
  if (sent?.type === 'AppendEntries') return sent.prevLogIndex + 1;
  return nextIndex[flight?.packet.from ?? 0] ?? 0;
}

/**
 * Facts from a rejection's conflict hint. A term of 0 means that the follower's log is too short and ends at
 * `lastIndex`.
 */
function hintFacts({ flight }: Transition): PartialTransitionFacts {
  const hint = flight?.packet.type === 'AppendEntriesResponse' ? flight.packet.conflict : null;
  return hint === null ? {} : { otherTerm: hint.term, lastIndex: hint.term === 0 ? hint.index - 1 : 0 };
}

/**
 * Why a pre-vote was denied. The possible reasons are a current leader, the log, and the term, checked in that order.
 */
function refusalReason({ flight }: Transition, server: RaftServer): RuleReason {
  const packet = flight?.packet;
  if (packet?.type !== 'PreVote') return '';
  if (believesLeaderExists(server)) return 'leader';
  return isCandidateUpToDate(server, packet) ? 'term' : 'log';
}

function secondChangeReason({ catchUp, configuration }: RaftServer): RuleReason {
  if (catchUp !== null) return 'catchUp';
  return configuration.next === null ? 'pending' : 'joint';
}

/** The client that got an answer, which isn't necessarily the client of the first applied entry. */
function answeredFacts(transition: Transition, host: ServerHost): PartialTransitionFacts {
  for (const packet of packetsOf(transition, host)) {
    if (packet.type !== 'ClientResponse' || packet.answer.type !== 'done') continue;
    return { index: packet.answer.index, client: packet.to };
  }
  return {};
}

/** The answered read, and the servers that confirmed the leader since it arrived. */
function readFacts(
  transition: Transition,
  topic: ExplanationTopic,
  host: ServerHost,
  { clients }: SimulatedCluster,
): PartialTransitionFacts {
  const { server } = host;
  const configuration = transition.before?.configuration ?? server.configuration;
  const confirmed = highestValueOnQuorum(configuration, server.ackedStamp);
  const counted = tally(configuration, server, (id) => server.ackedStamp[id] >= confirmed);
  const isCareless = topic === 'readByLease' && isRuleDisabled(server.options, 'leaseDrift');
  const some: PartialTransitionFacts = { ...counted, broken: isCareless ? 'leaseDrift' : '' };
  for (const packet of packetsOf(transition, host)) {
    if (packet.type !== 'ClientResponse') continue;
    const asked = clients[packet.to - 1]?.pending.find(({ serial }) => serial === packet.serial);
    some.client = packet.to;
    if (asked?.operation.type !== 'read') continue;
    return { ...some, command: describeOperation(asked.operation), key: asked.operation.key };
  }
  return some;
}

function targetOf(transition: Transition, host: ServerHost): ServerId {
  const { action } = transition;
  if (action?.type === 'transfer') return action.to;
  const timeoutNow = packetsOf(transition, host).find(({ type }) => type === 'TimeoutNow');
  return timeoutNow?.to ?? host.server.transfer?.to ?? 0;
}

// Options changed by an action.

const NUMBERS = ['batchMax', 'snapshotEvery'] as const;

/** How an action changed the options in effect before it. */
export function optionChanges(run: Run, action: Extract<Action, { type: 'setOptions' }>): readonly OptionChange[] {
  let before = run.config.options;
  for (const { action: earlier } of run.actions) {
    if (earlier === action) break;
    if (earlier.type === 'setOptions') before = earlier.options;
  }
  return difference(before, action.options);
}

function difference(before: RaftOptions, after: RaftOptions): readonly OptionChange[] {
  const changes: OptionChange[] = [];
  for (const rule of RULE_SWITCHES) {
    const on = !after.off.includes(rule);
    if (on === before.off.includes(rule)) changes.push({ type: 'rule', rule, on });
  }
  for (const flag of BOOLEAN_OPTIONS) {
    // Some options are absent while they're off.
    const on = after[flag] === true;
    if ((before[flag] === true) !== on) changes.push({ type: 'flag', flag, on });
  }
  for (const option of NUMBERS) {
    if (before[option] !== after[option]) changes.push({ type: 'number', option, value: after[option] });
  }
  if (before.priorities.join() !== after.priorities.join()) {
    changes.push({ type: 'priorities', values: after.priorities });
  }
  return changes;
}

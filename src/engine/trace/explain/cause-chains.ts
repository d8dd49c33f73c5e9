/**
 * Finds what led to a transition. It starts from the chain of causes and adds steps for the topic, such as an
 * election's votes.
 */
import { entriesBetween, membersOf, type ServerId } from '../../cluster-model';
import {
  type ActionType,
  ELECTION_TIMER_ACTION_TYPES,
  hostClockTime,
  type Microseconds,
  type SimulatedCluster,
  type Transition,
} from '../../sim';
import { transitionByNumber, transitionsBetween } from '../trace-operations';
import type { RaftTrace } from '../trace-types';
import { appendedIndexRange } from './detect-server-changes';
import {
  asTransitionCause,
  causeChainOf,
  findInitiatingTransition,
  LEADERSHIP_TRANSFER_RULES,
  lastRuleFiring,
  recentTransitions,
  type TransitionCause,
} from './search-earlier-transitions';
import { diskWriteDuration } from './server-change-facts';
import type { PartialTransitionFacts } from './transition-fact-types';
import type { TransitionFacts } from './transition-facts';
import type { ExplanationTopic } from './transition-topics';

/** The causes of a transition in order of time. If the chain starts with a timeout, includes why the timer expired. */
export function transitionsLeadingTo(
  trace: RaftTrace,
  transition: Transition,
  topic: ExplanationTopic,
  facts: TransitionFacts,
): readonly TransitionCause[] {
  const story = storyOf(trace, transition, topic, facts);
  const first = story[0]?.transition ?? transition;
  return first.kind === 'electionTimeout' ? [...beforeTimeout(trace, first), ...story] : story;
}

function storyOf(
  trace: RaftTrace,
  transition: Transition,
  topic: ExplanationTopic,
  facts: TransitionFacts,
): readonly TransitionCause[] {
  const chain = causeChainOf(trace, transition);
  switch (topic) {
    case 'winElection':
      return withVotes(trace, transition, chain, facts);
    case 'beginElection':
      return facts.because === 'preVotes' ? withPreVotes(trace, transition, chain) : chain.map(asTransitionCause);
    case 'electAtOnce':
      return withHandover(trace, transition, chain);
    case 'sendTimeoutNow':
    case 'abandonTransfer':
      return findInitiatingTransition(trace, transition, LEADERSHIP_TRANSFER_RULES) ?? chain.map(asTransitionCause);
    case 'commitByCounting':
      return withCopies(trace, transition, chain, facts, facts.index);
    case 'leaveJoint':
    case 'leaveCluster':
      return withCommit(trace, transition, chain);
    case 'nextRound':
    case 'giveUpCatchUp':
    case 'cancelCatchUp':
      return findInitiatingTransition(trace, transition, ['catchUp']) ?? chain.map(asTransitionCause);
    case 'beginJoint':
    case 'changeMember':
      // A change that added no servers had no catch-up phase to show.
      if (!transition.rules.includes('caughtUp')) return chain.map(asTransitionCause);
      return findInitiatingTransition(trace, transition, ['catchUp']) ?? chain.map(asTransitionCause);
    case 'serveRead':
      return withAnswers(trace, transition, chain, facts);
    case 'quorumLost':
      return withLastAnswers(trace, transition, facts);
    case 'installSnapshot':
      return withSnapshot(trace, chain);
    default:
      return chain.map(asTransitionCause);
  }
}

/** Facts that the server's state no longer shows after this transition, so they must come from earlier ones. */
export function factsFromEarlierTransitions(
  trace: RaftTrace,
  transition: Transition,
  topic: ExplanationTopic,
  cluster: SimulatedCluster,
): PartialTransitionFacts {
  const { server, at } = transition;
  switch (topic) {
    case 'askPreVote':
    case 'beginElection':
      return transition.kind === 'electionTimeout' && isForced(trace, transition) ? { because: 'forced' } : {};
    case 'electAgain':
    case 'electionTimer':
      return dragBefore(trace, transition) === null ? {} : { because: 'forced' };
    case 'quorumLost': {
      const host = cluster.hosts[(server ?? 0) - 1];
      const limit = hostClockTime(host, at) - host.server.electionMin;
      const members = new Set<ServerId>([host.id]);
      for (const other of recentTransitions(trace, transition)) {
        const packet = other.flight?.packet;
        if (answeredTo(other, server) === null || packet === undefined || !('stamp' in packet)) continue;
        if (packet.term === transition.before?.currentTerm && packet.stamp > limit) members.add(packet.from);
      }
      return { members: [...members].sort((a, b) => a - b) };
    }
    case 'abandonTransfer': {
      const action = lastRuleFiring(trace, transition, server, ['beginTransfer']);
      return action === undefined ? {} : { target: handedTo(action) };
    }
    case 'giveUpCatchUp':
    case 'cancelCatchUp': {
      const began = lastRuleFiring(trace, transition, server, ['catchUp']);
      const members = began?.before?.configuration.voters ?? [];
      if (began?.action?.type !== 'changeMembers') return {};
      return { newcomers: began.action.voters.filter((id) => !members.includes(id)) };
    }
    default:
      return {};
  }
}

function handedTo({ action, events }: Transition): ServerId {
  if (action?.type === 'transfer') return action.to;
  for (const event of events) {
    if (event.type === 'send' && event.flight.packet.type === 'TimeoutNow') return event.flight.packet.to;
  }
  return 0;
}

// Becoming a leader: pre-votes, votes, transfers.

/** The steps that led to a win, which are the start of the election and every vote that counted. */
function withVotes(
  trace: RaftTrace,
  transition: Transition,
  chain: readonly Transition[],
  { members }: TransitionFacts,
): readonly TransitionCause[] {
  const { at, server, after } = transition;
  const start = recentTransitions(trace, transition).findLast(
    (other) =>
      other.server === server &&
      other.after?.currentTerm === after?.currentTerm &&
      (other.rules.includes('beginElection') || other.rules.includes('electAgain')),
  );
  if (start === undefined) return chain.map(asTransitionCause);
  const votes = transitionsBetween(trace, start.at, at).filter(
    (other) =>
      other.rules.includes('grantVote') &&
      other.flight?.packet.from === server &&
      other.after?.currentTerm === after?.currentTerm &&
      members.includes(other.server ?? 0),
  );
  const beginning = start.seq === transition.seq ? [] : startOf(trace, start);
  return [...beginning, ...votes.map((vote): TransitionCause => ({ transition: vote, topic: 'grantVote' }))];
}

/** The steps that made a server start an election, followed by the start itself. */
function startOf(trace: RaftTrace, start: Transition): readonly TransitionCause[] {
  const chain = causeChainOf(trace, start);
  if (start.rules.includes('electAtOnce')) {
    return [...withHandover(trace, start, chain), { transition: start, topic: 'electAtOnce' }];
  }
  const asked = start.kind === 'electionTimeout' ? [] : withPreVotes(trace, start, chain);
  return [...asked, asTransitionCause(start)];
}

/** The pre-vote request and every pre-vote that counted. */
function withPreVotes(trace: RaftTrace, start: Transition, chain: readonly Transition[]): readonly TransitionCause[] {
  const asked = lastRuleFiring(trace, start, start.server, ['askPreVote']);
  if (asked === undefined) return chain.map(asTransitionCause);
  const meanwhile = transitionsBetween(trace, asked.at - 1, start.at);
  const counted = meanwhile
    .filter(({ server, rules }) => server === start.server && rules.includes('countPreVote'))
    .map(({ flight }) => flight?.packet.from);
  const granted = meanwhile.filter(
    ({ server, rules, flight }) =>
      rules.includes('grantPreVote') && flight?.packet.from === start.server && counted.includes(server ?? 0),
  );
  const said = granted.map((transition): TransitionCause => ({ transition, topic: 'grantPreVote' }));
  return [{ transition: asked, topic: 'askPreVote' }, ...said];
}

/** The steps of a leadership transfer, which are its start and the moment when the target had all the entries. */
function withHandover(trace: RaftTrace, start: Transition, chain: readonly Transition[]): readonly TransitionCause[] {
  const leader = start.flight?.packet.from ?? 0;
  const sending = lastRuleFiring(trace, start, leader, ['sendTimeoutNow']);
  if (sending === undefined) return chain.map(asTransitionCause);
  const began = findInitiatingTransition(trace, sending, LEADERSHIP_TRANSFER_RULES) ?? [];
  return [...began, { transition: sending, topic: 'sendTimeoutNow' }];
}

// Why an election timer expired.

/** The maximum number of failed elections to look back through. */
const ELECTIONS = 4;

/** Why the timer expired. An action that expired all timers is included, because it explains the rival candidates. */
function beforeTimeout(trace: RaftTrace, timeout: Transition, depth = ELECTIONS): readonly TransitionCause[] {
  const drag = dragBefore(trace, timeout);
  if (drag !== null) return [asTransitionCause(drag)];
  const told = silenceBefore(trace, timeout, depth);
  const cause = transitionByNumber(trace, timeout.cause);
  const isToldAlready = told.some(({ transition }) => transition === cause);
  return isForcing(cause) && cause.server === null && !isToldAlready ? [...told, asTransitionCause(cause)] : told;
}

/** The move by hand that made a server time out, if any. The timers are held then, so nothing else is to blame. */
function dragBefore(trace: RaftTrace, { kind, cause }: Transition): Transition | null {
  const move = kind === 'electionTimeout' ? transitionByNumber(trace, cause) : null;
  return move?.action?.type === 'talk' ? move : null;
}

const isForcing = (cause: Transition | null): cause is Transition =>
  cause !== null && cause.action !== null && ELECTION_TIMER_ACTION_TYPES.includes(cause.action.type);

/**
 * When the server last heard from its leader, and what has silenced the leader since, along with the server's own
 * elections and votes in between. If the user's action is the only reason that the timer expired, returns just that
 * action. Empty if none of these set the timer.
 */
function silenceBefore(trace: RaftTrace, timeout: Transition, depth: number): readonly TransitionCause[] {
  const { server } = timeout;
  const cause = transitionByNumber(trace, timeout.cause);
  const forced = isForcing(cause) ? cause : null;
  const reset = forced === null ? cause : lastReset(trace, timeout);
  if (server === null) return [];
  const hasVoted = reset?.rules.includes('resetTimerByVote') === true;
  // The user's action is the cause only if there was a leader before; the first election needs no cause.
  if (forced !== null && (reset === null || hasVoted) && hadLeader(trace, timeout)) return [asTransitionCause(forced)];
  if (reset === null) return [];
  if (reset.kind === 'electionTimeout') {
    const before = depth > 0 ? beforeTimeout(trace, reset, depth - 1) : [];
    // Of several failed elections in a row, only the first is listed.
    const isToldAlready = before.at(-1)?.topic === 'electionTimer';
    return isToldAlready ? before : [...before, { transition: reset, topic: 'electionTimer' }];
  }
  if (hasVoted) return [{ transition: reset, topic: 'grantVote' }];
  if (!reset.rules.includes('resetTimerByLeader')) return [];
  const leader = reset.flight?.packet.from ?? 0;
  const heard: TransitionCause = { transition: reset, topic: 'lastHeard' };
  const since = transitionsBetween(trace, reset.at, timeout.at);
  // Randomly lost heartbeats don't count if the user made the timer expire, because the next one would have arrived.
  const isLost = (other: Transition) => isLostTo(other, leader, server) && (forced === null || lossOf(other) === 'cut');
  const kept =
    since.findLast(isLost) ?? since.findLast((other) => hasStopped(other, leader)) ?? stopBefore(trace, reset, leader);
  const write = forced === null && kept === undefined ? writeDuring(trace, reset, timeout, leader) : undefined;
  if (write !== undefined) {
    const silenced: TransitionCause = { transition: write, topic: 'slowWrite' };
    return write.seq < reset.seq ? [silenced, heard] : [heard, silenced];
  }
  if (kept === undefined) return [forced === null ? heard : asTransitionCause(forced)];
  // Messages that the leader sent before it stopped may arrive afterward.
  return kept.seq < reset.seq ? [asTransitionCause(kept), heard] : [heard, asTransitionCause(kept)];
}

/** Whether only the user's action made the election timer expire. */
function isForced(trace: RaftTrace, timeout: Transition): boolean {
  if (dragBefore(trace, timeout) !== null) return true;
  if (!isForcing(transitionByNumber(trace, timeout.cause))) return false;
  return beforeTimeout(trace, timeout).some(({ transition }) => transition.seq === timeout.cause);
}

const hadLeader = (trace: RaftTrace, timeout: Transition): boolean =>
  recentTransitions(trace, timeout).some(({ after }) => after?.role === 'leader');

/** What last set the timer before the user made it expire. */
function lastReset(trace: RaftTrace, timeout: Transition): Transition | null {
  const isReset = ({ kind, server, seq, rules }: Transition): boolean =>
    server === timeout.server &&
    seq < timeout.seq &&
    (kind === 'electionTimeout' || rules.includes('resetTimerByLeader') || rules.includes('resetTimerByVote'));
  return recentTransitions(trace, timeout).findLast(isReset) ?? null;
}

/** Whether a message from the leader that would have reset the server's timer was lost. */
function isLostTo({ kind, flight }: Transition, leader: ServerId, server: ServerId): boolean {
  if (kind !== 'lose' || flight === null) return false;
  const { packet } = flight;
  const renews = packet.type === 'AppendEntries' || packet.type === 'InstallSnapshot';
  return renews && packet.from === leader && packet.to === server;
}

const lossOf = ({ events }: Transition) => events.find((event) => event.type === 'lose')?.reason;

/** The leader's last crash, pause, or step-down before this timer reset, or undefined if it has resumed since. */
function stopBefore(trace: RaftTrace, reset: Transition, leader: ServerId): Transition | undefined {
  const goesOn = ({ server, action, before, after }: Transition): boolean =>
    server === leader && (action?.type === 'resume' || (before?.role !== 'leader' && after?.role === 'leader'));
  const last = recentTransitions(trace, reset).findLast((other) => hasStopped(other, leader) || goesOn(other));
  return last !== undefined && hasStopped(last, leader) ? last : undefined;
}

/** The leader's disk write that took up at least half of its silence. */
function writeDuring(
  trace: RaftTrace,
  reset: Transition,
  timeout: Transition,
  leader: ServerId,
): Transition | undefined {
  const half = (timeout.at - reset.at) / 2;
  return recentTransitions(trace, timeout).findLast((other) => {
    if (other.server !== leader) return false;
    return Math.min(timeout.at, other.at + diskWriteDuration(other)) - Math.max(reset.at, other.at) >= half;
  });
}

/** Whether the leader crashed, was paused or stepped down. */
function hasStopped({ server, action, before, after }: Transition, leader: ServerId): boolean {
  if (server !== leader) return false;
  return (
    action?.type === 'crash' || action?.type === 'pause' || (before?.role === 'leader' && after?.role !== 'leader')
  );
}

// The causes of commits, configuration changes, and reads, and of a leader noticing that it has lost its majority.

/** The steps that led to a commit, which are the leader appending the entry and every copy that counted. */
function withCopies(
  trace: RaftTrace,
  transition: Transition,
  chain: readonly Transition[],
  { members, term }: TransitionFacts,
  index: number,
): readonly TransitionCause[] {
  const copies = copiesOf(trace, transition, term, members, index);
  const [first] = copies;
  if (first === undefined) return chain.map(asTransitionCause);
  const asked = first.rules.includes('acceptCommand') ? transitionByNumber(trace, first.cause) : null;
  const isOutside = asked?.kind === 'client' || asked?.kind === 'action';
  return [...(asked !== null && isOutside ? [asTransitionCause(asked)] : []), ...copies.map(copyOf)];
}

/**
 * The transitions in which the members stored the entry, and in which the leader, which may not be a member, appended
 * it.
 */
function copiesOf(
  trace: RaftTrace,
  transition: Transition,
  term: number,
  members: readonly ServerId[],
  index: number,
): readonly Transition[] {
  return recentTransitions(trace, transition).filter((other) => {
    const isCounted = members.includes(other.server ?? 0) || other.server === transition.server;
    if (other.after?.currentTerm !== term || !isCounted) return false;
    const grown = appendedIndexRange(other);
    return grown !== null && grown.from <= index && index <= grown.to;
  });
}

const COPIES = ['beginJoint', 'changeMember', 'leaveJoint', 'acceptCommand', 'appendNoop', 'appendEntries'] as const;

/** How the entry entered a log, whatever else happened in the same step. */
function copyOf(transition: Transition): TransitionCause {
  const how = COPIES.find((id) => transition.rules.includes(id));
  return how === undefined ? asTransitionCause(transition) : { transition, topic: how };
}

/** The steps that led to committing a configuration, which are the entry's copies and the commit in this transition. */
function withCommit(
  trace: RaftTrace,
  transition: Transition,
  chain: readonly Transition[],
): readonly TransitionCause[] {
  const { before, after } = transition;
  if (before === null || after === null) return chain.map(asTransitionCause);
  const committed = entriesBetween(before.log, before.commitIndex + 1, after.commitIndex);
  const entry = committed.findLast(({ command }) => command.type === 'configuration');
  // With `removeSelfEarly`, a leader steps down before the configuration is committed.
  if (entry === undefined) return chain.map(asTransitionCause);
  const members = membersOf(before.configuration);
  const copies = copiesOf(trace, transition, entry.term, members, entry.index);
  return [...copies.map(copyOf), { transition, topic: 'commitByCounting' }];
}

/** The steps that led to serving a read, which are its arrival and the servers that have confirmed the leader since. */
function withAnswers(
  trace: RaftTrace,
  transition: Transition,
  chain: readonly Transition[],
  { client, members }: TransitionFacts,
): readonly TransitionCause[] {
  const began = recentTransitions(trace, transition).findLast(
    ({ server, rules, flight }) =>
      server === transition.server &&
      rules.includes('beginRead') &&
      flight?.packet.type === 'ClientRequest' &&
      flight.packet.from === client,
  );
  if (began === undefined) return chain.map(asTransitionCause);
  const heard = new Map<ServerId, Transition>();
  for (const other of transitionsBetween(trace, began.at, transition.at)) {
    const { server, flight, kind } = other;
    if (kind !== 'deliver' || server === null || !members.includes(server) || heard.has(server)) continue;
    const packet = flight?.packet;
    if (packet?.type !== 'AppendEntries' || packet.from !== transition.server) continue;
    // A response to a request sent before the read arrived proves nothing.
    if (flight !== null && flight.cause >= began.seq) heard.set(server, other);
  }
  return [{ transition: began, topic: 'beginRead' }, ...[...heard.values()].map(asTransitionCause)];
}

/** Actions that can prevent responses from arriving. */
const DISTURBANCES: readonly ActionType[] = ['crash', 'pause', 'partition', 'isolate', 'cut', 'hold'];

/** How long after such an action a response in flight may still arrive. */
const BEFORE: Microseconds = 100_000;

/** The last response of each voter that went silent, and the actions that may have silenced them. */
function withLastAnswers(
  trace: RaftTrace,
  transition: Transition,
  { voters, nextVoters, members }: TransitionFacts,
): readonly TransitionCause[] {
  const silent = new Set([...voters, ...nextVoters].filter((id) => !members.includes(id)));
  const past = recentTransitions(trace, transition);
  const answers: TransitionCause[] = [];
  for (const other of past.toReversed()) {
    const from = answeredTo(other, transition.server);
    if (from !== null && silent.delete(from)) answers.unshift({ transition: other, topic: 'lastAnswer' });
  }
  const heardUntil = answers[0]?.transition.at ?? 0;
  const disturbed = past.filter(
    ({ action, at }) => action !== null && at > heardUntil - BEFORE && DISTURBANCES.includes(action.type),
  );
  return [...answers, ...disturbed.map(asTransitionCause)].sort((a, b) => a.transition.seq - b.transition.seq);
}

/** The server whose response to this leader was delivered, or null. */
function answeredTo({ kind, server, flight }: Transition, leader: ServerId | null): ServerId | null {
  const packet = flight?.packet;
  const isAnswer = packet?.type === 'AppendEntriesResponse' || packet?.type === 'InstallSnapshotResponse';
  return kind === 'deliver' && server === leader && isAnswer ? packet.from : null;
}

/** The steps that led to installing a snapshot, which are the leader taking it and sending it. */
function withSnapshot(trace: RaftTrace, chain: readonly Transition[]): readonly TransitionCause[] {
  const sent = chain.find(({ rules }) => rules.includes('sendSnapshot'));
  if (sent === undefined) return chain.map(asTransitionCause);
  const taken = lastRuleFiring(trace, sent, sent.server, ['takeSnapshot']);
  const before: TransitionCause[] = taken === undefined ? [] : [{ transition: taken, topic: 'takeSnapshot' }];
  return [...before, { transition: sent, topic: 'sendSnapshot' }];
}

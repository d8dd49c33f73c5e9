/** Finds the events in which a rule that can be switched off decides something. */
import { entryAt, type Log, type ServerId, termAt } from '../../cluster-model';
import type { RuleId, RuleSwitch } from '../../raft';
import { isUpToDate } from '../../raft/log';
import type { AnyTransition, Microseconds } from '../../sim';
import type { ServerSummary } from '../../sim/raft-types';
import { clusterAt, transitionAt, transitionsBetween } from '../trace-operations';
import type { RaftTrace, Trace } from '../trace-types';
import { hasWrite, type RunHarm } from './harm';

interface Decision {
  /** The switches that take this decision away. */
  readonly switches: readonly RuleSwitch[];
  /** The message that the decision is about. */
  readonly on: string;
  /** What the server does instead. */
  readonly instead: readonly RuleId[];
}

const ACCEPTS: readonly RuleId[] = ['appendEntries', 'acceptHeartbeat', 'keepEntries'];

const DECISIONS = {
  refuseSecondVote: {
    switches: ['voteTwice', 'noPersistVote', 'sameTermClearsVote'],
    on: 'RequestVote',
    instead: ['grantVote'],
  },
  refuseStaleLog: {
    switches: ['noElectionRestriction', 'lengthOnly', 'lastTermOnly'],
    on: 'RequestVote',
    instead: ['grantVote'],
  },
  failConsistencyCheck: { switches: ['noConsistencyCheck'], on: 'AppendEntries', instead: ACCEPTS },
  truncateConflict: { switches: ['noTruncate'], on: 'AppendEntries', instead: ['keepEntries'] },
  refuseOlderTerm: { switches: ['acceptStaleLeader'], on: 'AppendEntries', instead: ACCEPTS },
  holdBackOldTerm: { switches: ['commitOldTerm'], on: 'AppendEntriesResponse', instead: ['commitByCounting'] },
} as const satisfies Partial<Record<RuleId, Decision>>;

type MessageRule = keyof typeof DECISIONS;

/** Waiting for acknowledgments is a decision too, but no event of the run that has the rule marks it. */
export type DecidingRule = MessageRule | 'awaitAcknowledgments';

const decisionsIn = ({ rules, flight }: AnyTransition) =>
  (Object.keys(DECISIONS) as MessageRule[]).filter(
    (rule) => rules.includes(rule) && flight?.packet.type === DECISIONS[rule].on,
  );

/** The switches of the rules that acted in this event. */
export const switchesThatActed = (transition: AnyTransition): readonly RuleSwitch[] =>
  decisionsIn(transition).flatMap((rule) => DECISIONS[rule].switches);

/** A decision that `server` made about a message from `sender`. */
export interface RuleDecision {
  readonly rule: DecidingRule;
  readonly at: Microseconds;
  readonly server: ServerId;
  readonly sender: ServerId;
  /** The run in which it's made. In `both`, the same server faces the same choice at once and decides differently. */
  readonly madeIn: 'withRule' | 'withoutRule' | 'both';
}

/**
 * The rule's first decision between two times. It prefers one that both runs face, and among those, one that leads to
 * the harm.
 */
export function findRuleDecision(
  rule: string,
  [withRule, without]: readonly Trace[],
  from: Microseconds,
  until: Microseconds,
  harm: RunHarm | null,
): RuleDecision | null {
  if (rule === 'countSentAsAcked' && harm !== null)
    return findEarlyCommit(harm, withRule as RaftTrace, without as RaftTrace, from, until);
  const found = transitionsBetween(withRule, from, until).flatMap((transition) =>
    decisionsIn(transition).flatMap((deciding): RuleDecision | [] => {
      const { switches, instead }: Decision = DECISIONS[deciding];
      const { at, server, flight, before } = transition;
      if (!switches.some((one) => one === rule) || server === null || flight === null) return [];
      const twin = transitionAt(without, at);
      const isReversed =
        twin?.at === at &&
        twin.server === server &&
        twin.flight?.sentAt === flight.sentAt &&
        twin.before?.log?.index === before?.log?.index &&
        !twin.rules.includes(deciding) &&
        instead.some((one) => twin.rules.includes(one));
      return { rule: deciding, at, server, sender: flight.packet.from, madeIn: isReversed ? 'both' : 'withRule' };
    }),
  );
  const inBoth = found.filter(({ madeIn }) => madeIn === 'both');
  // Two candidates may also vote for each other, but the story is the voter that both of them counted.
  const forSecondLeader = ({ server, sender }: RuleDecision) =>
    harm?.type === 'twoLeaders' && sender === transitionAt(without, harm.at)?.server && !harm.servers.includes(server);
  const isAboutVotes = harm !== null && DECISIONS.refuseStaleLog.switches.some((one) => one === rule);
  return (
    inBoth.find(forSecondLeader) ??
    inBoth[0] ??
    (isAboutVotes ? findStaleVote(without as RaftTrace, from, until) : null) ??
    found[0] ??
    null
  );
}

/** The first vote that helps a candidate win although its log is behind the voter's. */
function findStaleVote(without: RaftTrace, from: Microseconds, until: Microseconds): RuleDecision | null {
  const reigns = without.spans.flat().filter((span) => span.role === 'leader' && span.from <= until);
  for (const { at, server, flight, before, rules } of transitionsBetween(without, from, until)) {
    const packet = flight?.packet;
    if (packet?.type !== 'RequestVote' || server === null || before === null || !rules.includes('grantVote')) continue;
    const isBehind = !isUpToDate(packet.lastLogTerm, packet.lastLogIndex, before.log);
    if (isBehind && reigns.some(({ server, term }) => server === packet.from && term === packet.term))
      return { rule: 'refuseStaleLog', at, server, sender: packet.from, madeIn: 'withoutRule' };
  }
  return null;
}

/** The moment when a leader commits the harm's entry by counting a server that doesn't have it. */
function findEarlyCommit(
  harm: RunHarm,
  withRule: RaftTrace,
  without: RaftTrace,
  from: Microseconds,
  until: Microseconds,
): RuleDecision | null {
  const isCommitted = ({ log, commitIndex }: ServerSummary) =>
    harm.type === 'lostWrite'
      ? hasWrite(entryAt(log, commitIndex) ?? log, harm.write)
      : 'index' in harm && commitIndex >= harm.index;
  const { at, server, after } =
    transitionsBetween(without, from, until).find(
      ({ before, after }) => before !== null && after?.role === 'leader' && isCommitted(after) && !isCommitted(before),
    ) ?? {};
  if (at === undefined || !server || !after) return null;
  const index = after.commitIndex;
  const hasEntry = (log: Log) => termAt(log, index) === after.currentTerm;
  const { hosts } = clusterAt(without, at);
  const { matchIndex } = hosts[server - 1].server;
  const missing = hosts.find(({ server: { id, log } }) => matchIndex[id] >= index && !hasEntry(log));
  const twin = clusterAt(withRule, at).hosts[server - 1].server;
  if (missing === undefined || twin.role !== 'leader' || !hasEntry(twin.log) || twin.commitIndex >= index) return null;
  return { rule: 'awaitAcknowledgments', at, server, sender: missing.server.id, madeIn: 'both' };
}

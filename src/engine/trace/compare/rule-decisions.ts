/** Finds the events in which a rule that can be switched off decides something. */
import { entryAt, type Log, type LogIndex, type ServerId } from '../../cluster-model';
import type { RuleId, RuleSwitch } from '../../raft';
import type { AnyTransition, Microseconds } from '../../sim';
import { clusterAt, transitionAt, transitionsBetween } from '../trace-operations';
import type { RaftTrace, Trace } from '../trace-types';
import { hasWrite, type RequestName, type RunHarm } from './harm';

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
  /** Whether, in the run without the rule, the same server got the same message then and decided otherwise. */
  readonly isReversed: boolean;
}

/**
 * The rule's first decision between two times. It prefers one that the run without the rule reverses, and among those,
 * one that leads to the harm.
 */
export function findRuleDecision(
  rule: string,
  [withRule, without]: readonly Trace[],
  from: Microseconds,
  until: Microseconds,
  harm: RunHarm | null,
): RuleDecision | null {
  if (rule === 'countSentAsAcked' && harm?.type === 'lostWrite')
    return findEarlyCommit(harm.write, withRule as RaftTrace, without as RaftTrace, from, until);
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
      return { rule: deciding, at, server, sender: flight.packet.from, isReversed };
    }),
  );
  const reversed = found.filter(({ isReversed }) => isReversed);
  // Two candidates may also vote for each other, but the story is the voter that both of them counted.
  const forSecondLeader = ({ server, sender }: RuleDecision) =>
    harm?.type === 'twoLeaders' && sender === transitionAt(without, harm.at)?.server && !harm.servers.includes(server);
  return reversed.find(forSecondLeader) ?? reversed[0] ?? found[0] ?? null;
}

/** The moment when a leader commits the write by counting a server that doesn't have it, but only without the rule. */
function findEarlyCommit(
  write: RequestName,
  withRule: RaftTrace,
  without: RaftTrace,
  from: Microseconds,
  until: Microseconds,
): RuleDecision | null {
  const hasUpTo = (log: Log, index: LogIndex) => hasWrite(entryAt(log, Math.min(index, log.index)) ?? log, write);
  const { at, server, after } =
    transitionsBetween(without, from, until).find(
      ({ before, after }) =>
        before !== null &&
        after?.role === 'leader' &&
        hasUpTo(after.log, after.commitIndex) &&
        !hasUpTo(before.log, before.commitIndex),
    ) ?? {};
  if (at === undefined || !server || !after) return null;
  const { hosts } = clusterAt(without, at);
  const { matchIndex } = hosts[server - 1].server;
  const missing = hosts.find(({ server: { id, log } }) => hasUpTo(after.log, matchIndex[id]) && !hasWrite(log, write));
  const twin = clusterAt(withRule, at).hosts[server - 1].server;
  const isWaiting = twin.role === 'leader' && hasWrite(twin.log, write) && !hasUpTo(twin.log, twin.commitIndex);
  if (missing === undefined || !isWaiting) return null;
  return { rule: 'awaitAcknowledgments', at, server, sender: missing.server.id, isReversed: true };
}

/** Finds the events in which a rule that can be switched off decides something. */
import type { ServerId } from '../../cluster-model';
import type { RuleId, RuleSwitch } from '../../raft';
import type { AnyTransition, Microseconds } from '../../sim';
import { transitionAt, transitionsBetween } from '../trace-operations';
import type { Trace } from '../trace-types';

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

export type DecidingRule = keyof typeof DECISIONS;

const decisionsIn = ({ rules, flight }: AnyTransition) =>
  (Object.keys(DECISIONS) as DecidingRule[]).filter(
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

/** The rule's first decision between two times, preferring one that the run without the rule reverses. */
export function findRuleDecision(
  rule: string,
  [withRule, without]: readonly Trace[],
  from: Microseconds,
  until: Microseconds,
): RuleDecision | null {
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
  return found.find(({ isReversed }) => isReversed) ?? found[0] ?? null;
}

/** Finds the event in which a rule, or its absence, decided how a run turned out. */
import type { ServerId } from '../../cluster-model';
import { LIVENESS_RULES, RULE_SWITCHES, type RuleId, type RuleSwitch } from '../../raft';
import { isUpToDate } from '../../raft/log';
import { type AnyTransition, advanceCluster, type Microseconds, type Transition } from '../../sim';
import type { RunHarm } from '../harm';
import { clusterAt, traceObserverAt, transitionAt, transitionsBetween } from '../trace-operations';
import type { RaftTrace, Trace } from '../trace-types';
import { violationsOf } from '../trace-violations';

export type SafetyRule = Exclude<RuleSwitch, (typeof LIVENESS_RULES)[number]>;

export const SAFETY_RULES = RULE_SWITCHES.filter(
  (rule): rule is SafetyRule => !LIVENESS_RULES.some((one) => one === rule),
);

/** The rules that keep a leader in place, rather than keeping the cluster safe. */
export const LEADER_RULES = ['noPreVote', 'stickyLeader'] as const;

export type DecidingRule = SafetyRule | (typeof LEADER_RULES)[number];

/** What `server` did because the rule was on or off. `sender` is 0 unless it was handling another server's message. */
export interface RuleDecision {
  readonly rule: DecidingRule;
  readonly isOn: boolean;
  readonly at: Microseconds;
  readonly server: ServerId;
  readonly sender: ServerId;
}

/** The rules whose work shows in an event, each with what the event reports and the message that it handles. */
const REPORTED: { readonly [Rule in DecidingRule]?: readonly [RuleId, string | undefined] } = {
  voteTwice: ['refuseSecondVote', 'RequestVote'],
  noElectionRestriction: ['refuseStaleLog', 'RequestVote'],
  lengthOnly: ['refuseStaleLog', 'RequestVote'],
  lastTermOnly: ['refuseStaleLog', 'RequestVote'],
  noConsistencyCheck: ['failConsistencyCheck', 'AppendEntries'],
  noTruncate: ['truncateConflict', 'AppendEntries'],
  acceptStaleLeader: ['refuseOlderTerm', 'AppendEntries'],
  commitOldTerm: ['holdBackOldTerm', 'AppendEntriesResponse'],
  noPreVote: ['askPreVote', undefined],
  stickyLeader: ['ignoreWhileLed', 'RequestVote'],
};

/** The switches of the rules that acted in this event. */
export const switchesThatActed = ({ rules, flight }: AnyTransition): string[] =>
  Object.entries(REPORTED).flatMap(([rule, [id, on]]) =>
    rules.includes(id) && flight?.packet.type === on ? rule : [],
  );

/**
 * The decisions that set two runs apart between two times, in the run with the rule and in the run without it.
 *
 * @param harm what goes wrong in the run without the rule
 */
export function findRuleDecisions(
  named: string,
  traces: readonly Trace[],
  from: Microseconds,
  until: Microseconds,
  harm: RunHarm | null,
): (RuleDecision | null)[] {
  const rule = [...SAFETY_RULES, ...LEADER_RULES].find((one) => one === named);
  if (rule === undefined || !traces[0].kit.hasListing) return [null, null];
  const [withRule, without] = traces as RaftTrace[];
  const acted = transitionsBetween(withRule, from - 1, until).filter((one) => switchesThatActed(one).includes(rule));
  const twinOf = ({ at, server, flight }: Transition, trace: RaftTrace) => {
    const twin = transitionAt(trace, at);
    return twin?.at === at && twin.server === server && twin.flight?.sentAt === flight?.sentAt ? twin : undefined;
  };
  const find = (): (Transition | undefined)[] => {
    if (rule === 'noPreVote' || rule === 'stickyLeader')
      return [acted.findLast((one) => harm?.type === 'deposed' && [one.server, senderIn(one)].includes(harm.by))];
    const violation = violationsOf(without).find(({ at }) => at >= from);
    if (harm === null || violation === undefined) {
      const reversed = acted.find((one) => ACCEPTS.some((id) => twinOf(one, without)?.rules.includes(id)));
      const twin = reversed && twinOf(reversed, without);
      return twin && !switchesThatActed(twin).includes(rule) ? [reversed, twin] : [acted[0]];
    }
    const misstep = sharedVoter(rule, without, harm, from) ?? lastChance(without, rule, true, from, violation.at);
    const twin = misstep && twinOf(misstep, withRule);
    return [
      twin && acted.includes(twin) ? twin : (lastChance(withRule, rule, false, from, violation.at) ?? acted.at(-1)),
      misstep,
    ];
  };
  const found = find();
  return [true, false].map((isOn, side) => {
    const event = found[side];
    if (!event?.server || (ABOUT_A_MESSAGE.includes(rule) && senderIn(event) === 0)) return null;
    return { rule, isOn, at: event.at, server: event.server, sender: senderIn(event) };
  });
}

/** The rules that decide how to handle another server's message, so that no other event can be their decision. */
export const ABOUT_A_MESSAGE: readonly DecidingRule[] = [
  'voteTwice',
  'noElectionRestriction',
  'lengthOnly',
  'lastTermOnly',
  'noConsistencyCheck',
  'commitNoMin',
  'acceptStaleLeader',
  'sameTermClearsVote',
  'noTruncate',
  'overTruncate',
  'countStaleReplies',
  'snapshotRules',
  'matchWholeLog',
  'stickyLeader',
];

/** What a server does instead when one of the rules in `REPORTED` is off. */
const ACCEPTS: readonly RuleId[] = ['grantVote', 'appendEntries', 'acceptHeartbeat', 'keepEntries', 'commitByCounting'];

const senderIn = ({ flight }: Transition): ServerId =>
  flight === null || flight.packet.type === 'ClientRequest' ? 0 : flight.packet.from;

/**
 * The last event before which switching the rule still changes whether safety is violated by `until`. Switching it just
 * after that event doesn't, which proves that the event mattered and that it depended on the rule.
 */
function lastChance(trace: RaftTrace, rule: SafetyRule, isOn: boolean, from: Microseconds, until: Microseconds) {
  // Comparing only lengths also denies votes that Raft would grant, but that isn't what breaks safety.
  const events = transitionsBetween(trace, from - 1, until).filter(
    (one) => rule !== 'lengthOnly' || judgesStaleLog(one),
  );
  const changesOutcome = (i: number) => isSafeIfSwitched(trace, rule, isOn, events[i].at - 1, until) === isOn;
  if (events.length === 0 || !changesOutcome(0)) return undefined;
  let [early, late] = [0, events.length];
  while (late - early > 1) {
    const middle = (early + late) >> 1;
    if (changesOutcome(middle)) early = middle;
    else late = middle;
  }
  return events[early];
}

function judgesStaleLog({ flight, before, rules }: Transition): boolean {
  const packet = flight?.packet;
  if (packet?.type !== 'RequestVote' || !rules.some((id) => id === 'grantVote' || id === 'refuseStaleLog'))
    return false;
  return before !== null && !isUpToDate(packet.lastLogTerm, packet.lastLogIndex, before.log);
}

/** Switches the rule in a copy of the cluster, because one more action could delay the events after it. */
function isSafeIfSwitched(trace: RaftTrace, rule: SafetyRule, isOn: boolean, after: Microseconds, until: Microseconds) {
  const companion = traceObserverAt(trace, after)?.clone() ?? null;
  const cluster = trace.kit.copy(clusterAt(trace, after));
  const switchRule = () => {
    const others = cluster.options.off.filter((one) => one !== rule);
    const off = isOn ? others : [...others, rule];
    cluster.options = { ...cluster.options, off };
    // A server's own options differ from the cluster's while it's directed by hand.
    for (const { server } of cluster.hosts) server.options = { ...server.options, off };
  };
  switchRule();
  advanceCluster(cluster, trace.run, until, (transition) => {
    companion?.observe(transition, cluster);
    if (transition.action?.type === 'setOptions') switchRule();
  });
  return violationsOf({ ...trace, companion }).every(({ at }) => at <= after);
}

/** Two candidates may also vote for each other, but the story is the voter that both of them counted. */
function sharedVoter(rule: SafetyRule, trace: RaftTrace, harm: RunHarm, from: Microseconds) {
  if (rule !== 'voteTwice' || harm.type !== 'twoLeaders') return undefined;
  const { hosts } = clusterAt(trace, harm.at);
  const isCounted = (id: ServerId) => harm.servers.every((one) => hosts[one - 1].server.votesGranted.includes(id));
  return transitionsBetween(trace, from - 1, harm.at).find(
    ({ server, before, after }) =>
      server !== null &&
      !harm.servers.includes(server) &&
      isCounted(server) &&
      [before, after].every(
        (state) => state?.currentTerm === harm.term && harm.servers.includes(state.votedFor ?? 0),
      ) &&
      before?.votedFor !== after?.votedFor,
  );
}

/**
 * The moment that each scenario is about. Opening its link plays up to that moment and stops. A sentence about it is in
 * `i18n` under the scenario's ID, and `holds` checks what that sentence claims.
 */
import { findViolations } from '../../engine/invariants/safety-monitor';
import { type Microseconds, runOfRaftGroup, simulateRaftRun, type Transition } from '../../engine/sim';
import type { StepMatcher } from '../chapters/chapter-types';
import type { ClusterAtStep } from '../chapters/cluster-at-step';
import { on } from '../vocabulary';
import type { Scenario } from './scenario-builders';

interface Climax {
  /**
   * Matchers that are applied in sequence, each searching after the previous match. An empty list means the first
   * violation.
   */
  readonly when: readonly StepMatcher[];
  readonly holds: (at: ClusterAtStep) => boolean;
}

type Claim = Climax['holds'];

const climax = (when: StepMatcher | readonly StepMatcher[], holds: Claim): Climax => ({
  when: typeof when === 'function' ? [when] : when,
  holds,
});

const AT_FIRST_VIOLATION: readonly StepMatcher[] = [];

/** Claims that exactly these running servers believe that they're the leader. */
const led =
  (...leaders: number[]): Claim =>
  (at) =>
    at.leaders.join() === leaders.join();

/** The terms of a server's entries, separated by commas. */
const logOf = (at: ClusterAtStep, id: number): string => at.log(id).join();

const asksToRead: StepMatcher = ({ kind, flight }) =>
  kind === 'deliver' && flight?.packet.type === 'ClientRequest' && flight.packet.command.operation.type === 'read';

const CLIMAXES: Readonly<Record<string, Climax>> = {
  'first-election': climax(on.elected(4), (at) => led(4)(at) && at.server(4).votesGranted.length === 3),
  'candidate-yields': climax(on.rule('yieldToLeader', 2), led(1)),
  'split-vote': climax(
    on.condition(({ hosts }) =>
      [1, 3].every((i) => hosts[i].server.votesRefused.length + hosts[i].server.votesGranted.length === 4),
    ),
    (at) => at.leaders.length === 0 && [2, 4].every((id) => at.server(id).votesGranted.length === 2),
  ),
  replication: climax(on.commit(2, 1), (at) => at.holders(2, 1).length >= 3 && at.value(1, 'x') === '1'),
  'writes-wait': climax(on.commit(4, 1), (at) => at.crashed.join() === '4,5' && at.holders(4, 1).join() === '1,2,3'),
  'leader-crash': climax(on.elected(1), (at) => led(1)(at) && at.crashed.join() === '2'),
  'lagging-follower': climax(
    [on.action('restart', 5), on.condition(({ hosts }) => hosts[4].server.log.index === hosts[0].server.log.index)],
    (at) => logOf(at, 5) === logOf(at, 1) && at.leaders.join() === '1',
  ),
  'stale-append': climax(
    on.allOf(
      on.receive('AppendEntries', 2),
      on.rule('keepEntries'),
      on.condition(({ hosts }) => hosts[1].server.log.index === 3),
    ),
    (at) => at.log(2).length === 3,
  ),
  repeats: climax(on.commit(2, 1), (at) => at.server(1).matchIndex.length > 0),
  'two-leaders': climax(on.elected(3), led(3, 1)),
  'figure-7': climax(on.rule('truncateConflict', 7), led(1)),
  'figure-7-hint': climax(on.rule('truncateConflict', 7), led(1)),
  'figure-8': climax(
    on.allOf(
      on.rule('holdBackOldTerm', 1),
      on.condition(({ hosts }) => hosts[2].server.log.index === 2),
    ),
    (at) => at.holders(2, 2).join() === '1,2,3' && at.server(1).commitIndex === 0,
  ),
  'figure-8-commit': climax(on.commit(3, 1), (at) => logOf(at, 1) === '1,2,4' && at.holders(3, 4).join() === '1,2,3'),
  'figure-8-unsafe': climax(
    AT_FIRST_VIOLATION,
    (at) => at.server(5).role === 'leader' && at.holders(2, 2).length === 3,
  ),
  'add-server': climax(on.rule('changeMember', 1), (at) => at.majority === 3 && at.log(4).length > 0),
  'slow-newcomer': climax(
    on.rule('giveUpCatchUp', 1),
    (at) => at.log(4).length < at.log(1).length && at.majority === 2,
  ),
  'remove-leader': climax(on.rule('leaveCluster', 1), (at) => !at.leaders.includes(1)),
  'joint-consensus': climax(on.rule('beginJoint', 1), led(1)),
  'changes-wait': climax(on.rule('refuseSecondChange', 1), led(1)),
  'change-rolled-back': climax(
    on.rule('rollBackConfiguration', 1),
    (at) => at.leaders.join() === '2' && at.majority === 3,
  ),
  snapshot: climax(on.rule('takeSnapshot', 1), (at) => at.server(1).snapshot !== null),
  'install-snapshot': climax(on.rule('installSnapshot', 3), (at) => at.server(3).snapshot !== null),
  'snapshot-keeps-tail': climax(on.rule('installSnapshot', 3), (at) => at.server(3).commitIndex === at.log(3).length),

  'isolated-returns': climax(
    on.rule('leaderStepsDown', 1),
    (at) => at.leaders.length === 0 && at.server(5).role === 'candidate',
  ),
  prevote: climax(
    [on.action('rejoin', 5), on.rule('refusePreVote', 4)],
    (at) => led(1)(at) && at.server(5).currentTerm === at.server(1).currentTerm,
  ),
  'removed-server': climax(on.rule('ignoreWhileLed', 3), (at) => led(1)(at) && at.server(4).role === 'candidate'),
  'check-quorum': climax(on.rule('quorumLost', 1), (at) => at.leaders.length === 0),
  transfer: climax(on.elected(3), (at) => at.leaders[0] === 3),
  'transfer-fails': climax(on.rule('abandonTransfer', 1), led(1)),
  priorities: climax(on.rule('yieldToPriority', 1), led(1)),
  'read-index': climax(
    [on.action('partition'), on.rule('beginRead', 1)],
    (at) => led(3, 1)(at) && at.value(3, 'x') === '2',
  ),
  'stale-read': climax(on.rule('readStale', 1), (at) => at.value(1, 'x') === '1' && at.value(3, 'x') === '2'),
  'lease-read': climax([on.action('partition'), on.rule('readByLease', 1)], led(1)),
  'new-leader-read': climax(on.rule('readAwaitsOwnTerm', 2), (at) => at.leaders[0] === 2),
  'exactly-once': climax(on.commit(3, 1), (at) => at.log(1).length === 3 && at.value(1, 'x') === '1'),
  'add-first': climax(
    [on.action('crash', 4), on.rule('acceptCommand', 1)],
    (at) => led(1)(at) && at.crashed.join() === '3,4' && at.majority === 3,
  ),
  'two-servers': climax(on.rule('electAgain', 2), (at) => at.crashed.join() === '1' && at.majority === 2),
  'quorum-lost': climax(
    on.electionStart(3),
    (at) => at.crashed.join() === '1,2' && at.log(3).length < at.log(1).length,
  ),
  'slow-disk': climax([on.action('setDisk'), on.elected()], (at) => at.leaders.length === 2 && at.leaders.includes(1)),
  witness: climax(on.rule('refuseStaleLog', 3), (at) => at.leaders.length === 0 && at.holders(3, 1).join() === '1,3'),
  'wiped-disk': climax(
    on.elected(2),
    (at) => led(2)(at) && logOf(at, 2) === '1,2' && logOf(at, 1) === '1,1' && at.log(3).length === 0,
  ),
  'wiped-replaced': climax(on.elected(2), (at) => led(2)(at) && at.value(2, 'x') === '1' && at.value(4, 'x') === '1'),
  'broken-link': climax(
    on.rule('leaderStepsDown', 1),
    (at) => at.transition.flight?.packet.from === 2 && at.crashed.length === 0,
  ),
  'hung-disk': climax(
    [on.action('setDisk'), on.elected()],
    (at) => at.leaders.length === 2 && at.host(1).writeDoneAt > at.time,
  ),
  'send-only': climax(
    on.allOf(
      on.rule('appendEntries'),
      on.condition(({ hosts }) => hosts.every(({ server }) => server.log.index === 2)),
    ),
    (at) => led(1)(at) && at.holders(2, 1).length === 3 && at.server(1).commitIndex === 1,
  ),
  'three-indexes': climax(on.rule('acceptCommand', 2), (at) => {
    const { commitIndex, matchIndex, nextIndex } = at.server(2);
    return [commitIndex, matchIndex[3], nextIndex[3], matchIndex[5], nextIndex[5]].join() === '3,3,4,0,3';
  }),
  'slow-follower': climax(on.commit(2, 1), (at) => led(1)(at) && at.host(5).writeDoneAt > at.time),
  'patient-disk': climax(on.commit(2, 1), (at) => led(1)(at) && at.host(1).disk.max > at.host(2).disk.max),
  'far-apart': climax(on.elected(3), (at) => at.leaders[0] === 3 && at.crashed.length === 0),
  'far-patient': climax(on.elected(3), (at) => led(3)(at) && at.crashed.join() === '1'),
  'one-comes-back': climax(on.elected(3), (at) => led(3)(at) && logOf(at, 3) === '1,1,1,2'),
  'from-survivor': climax(
    on.commit(4, 1),
    (at) => at.server(1).configuration.voters.join() === '1' && at.value(1, 'x') === '1',
  ),
  'remove-first': climax(on.commit(5, 1), (at) => at.crashed.join() === '3,4' && at.majority === 2),
  'all-leave': climax(
    on.condition(({ hosts }) => [1, 2].every((i) => hosts[i].server.role === 'candidate')),
    (at) => at.crashed.join() === '1' && at.leaders.length === 0,
  ),
  'pressed-twice': climax(on.commit(3, 1), (at) => at.value(1, 'x') === '2'),
  'on-condition': climax(on.commit(3, 1), (at) => at.value(1, 'x') === '1'),
  'seven-servers': climax(on.commit(3, 1), (at) => at.crashed.join() === '5,6,7' && at.majority === 4),
  'follower-read': climax(on.rule('followerRead', 4), (at) => led(1)(at) && at.value(4, 'x') === '2'),
  'multi-raft': climax(
    on.action('crash', 2),
    (at) => at.leaders.join() === '1' && [2, 3].every((n) => at.group(n).leaders.length === 0),
  ),
  'many-groups': climax(on.action('crash', 2), (at) => at.leaders.join() === '1' && at.group(2).leaders.length === 0),
  'config-jump': climax(AT_FIRST_VIOLATION, led(1)),
  'early-change': climax(AT_FIRST_VIOLATION, (at) => at.leaders.includes(1)),
  'logs-grow': climax(on.rule('takeSnapshot', 1), (at) => at.server(1).snapshot !== null),
  'tail-stays': climax(
    on.rule('installSnapshot', 3),
    (at) => at.server(3).snapshot?.last.index === 4 && at.log(3).length === 5,
  ),

  'one-server': climax(on.action('crash', 1), (at) => at.holders(1, 1).join() === '1'),
  'three-servers': climax(on.commit(1, 1), (at) => at.holders(1, 1).join() === '1,2,3'),
  'two-sides': climax(
    on.commit(4, 3),
    (at) => led(3, 1)(at) && at.holders(4, 2).length === 3 && at.server(1).commitIndex === 2,
  ),
  'replicated-state': climax(on.elected(2), (at) => led(2)(at) && at.crashed.join() === '1' && at.log(2).length >= 4),
  'cut-or-crash': climax(on.electionStart(3), (at) => led(1)(at) && at.isPartitioned(1, 3)),
  'term-clock': climax(on.rule('leaderStepsDown', 2), led(3)),
  election: climax(on.elected(1), (at) => led(1)(at) && at.crashed.join() === '4'),
  'stale-candidate': climax(
    on.rule('refuseStaleLog', 3),
    (at) => at.leaders.length === 0 && at.server(5).role === 'candidate',
  ),
  'cut-writes': climax(
    on.commit(4, 4),
    (at) => led(4, 1)(at) && at.value(4, 'x') === '9' && at.server(1).commitIndex === 2,
  ),
  'crash-before': climax(on.action('crash', 1), (at) => at.ids.every((id) => at.log(id).length === 2)),
  'crash-alone': climax(on.action('crash', 1), (at) => at.holders(3, 1).join() === '1'),
  'crash-some': climax(on.action('crash', 1), (at) => at.holders(3, 1).join() === '1,2'),
  'crash-all': climax(on.action('crash', 1), (at) => at.holders(3, 1).join() === '1,2,4,5'),
  'crash-committed': climax(on.action('crash', 1), (at) =>
    at.ids.slice(1).every((id) => at.server(id).commitIndex === 2),
  ),
  'crash-answer': climax(on.action('drop'), (at) => at.server(1).commitIndex === 3),
  'reads-compared': climax(on.rule('readStale', 4), (at) => at.value(1, 'x') === '2' && at.value(4, 'x') === '1'),
  'read-alone': climax(
    on.allOf(on.receive('ClientRequest', 1), asksToRead),
    (at) => led(3, 1)(at) && at.value(1, 'x') === '1' && at.value(3, 'x') === '2',
  ),
  'leader-lost': climax(on.commit(3, 2), (at) => at.leaders.join() === '2' && at.log(2).length === 3),
  'leader-cut': climax(on.elected(2), led(2, 1)),
  // The next response to a client violates linearizability.
  'break-readLocal': climax([on.elected(2), on.allOf(on.receive('ClientRequest', 1), asksToRead)], led(2, 1)),
  'break-readNoNoop': climax(on.rule('serveRead', 2), (at) => led(2)(at) && at.log(2).length === 1),
  'break-leaseDrift': climax(on.rule('readByLease', 1), led(2, 1)),
  'break-noDedup': climax(on.commit(4, 2), led(2)),
  // Without these rules only time or an election is lost.
  'break-noPreVote': climax(on.rule('leaderStepsDown', 1), (at) => at.leaders.length === 0),
  'break-preVoteIgnoresLowerTerm': climax(
    [on.action('crash', 2), on.receive('PreVote', 1)],
    (at) => at.leaders.length === 0,
  ),
  'break-timerOnAnyRpc': climax(on.rule('electAgain', 5), (at) => at.leaders.length === 0),
  'break-removeSelfEarly': climax(on.rule('countRefusal', 2), (at) => at.leaders.length === 0),
  'break-noCheckQuorum': climax([on.action('cut'), on.rule('acceptCommand', 1)], led(1)),
  'break-termAndLength': climax(on.rule('refuseStaleLog', 1), (at) => at.leaders.length === 0),
};

const BROKEN = climax(AT_FIRST_VIOLATION, () => true);

/** A scenario's climax, or null if it has none. */
export const scenarioClimaxOf = ({ id, breaking }: Scenario): Climax | null =>
  CLIMAXES[id] ?? (breaking === undefined ? null : BROKEN);

/** When the scenario makes its point, or null if it has no climax. */
export function scenarioClimaxTime(scenario: Scenario): Microseconds | null {
  return findScenarioClimaxTransition(scenario)?.at ?? null;
}

/** The transition with which the scenario makes its point. */
export function findScenarioClimaxTransition(scenario: Scenario): Pick<Transition, 'at' | 'seq'> | null {
  const { run, until } = scenario;
  const when = scenarioClimaxOf(scenario)?.when;
  if (when === undefined) return null;
  if (when === AT_FIRST_VIOLATION) return findViolations(run, until)[0] ?? null;
  let matched = 0;
  let found: Transition | null = null;
  simulateRaftRun(runOfRaftGroup(run, 1), until, (transition, cluster) => {
    if (matched === when.length || !when[matched](transition, cluster)) return;
    found = transition;
    matched++;
  });
  return matched === when.length ? found : null;
}

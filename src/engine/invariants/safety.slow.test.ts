import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FIGURE_8_TIMES, findScenario, type Scenario } from '../../content/scenarios';
import { allFeaturesChaosRun, chaosRun } from '../../lab';
import { runArbitrary } from '../../testing/arbitrary/arbitrary-actions';
import { EMPTY_LOG, entryAt, termAt } from '../cluster-model';
import { defaultRaftOptions, RULE_IDS, type RuleId, type RuleSwitch } from '../raft';
import { type Run, SECOND, simulateRaftRun, type Transition } from '../sim';
import { SAFETY_PROPERTY_IDS } from './property-ids';
import { findViolations } from './safety-monitor';
import type { ProofStep, PropertyId, Violation } from './safety-property';

const LENGTH = 20 * SECOND;

const chaosWithout = (seed: number, rule: RuleSwitch, servers = 5): Run =>
  chaosRun(seed, servers, LENGTH, { ...defaultRaftOptions(), off: [rule] });

/** The first of 40 chaos runs without the rule that violates the property, or null. */
function findBreach(property: PropertyId, rule: RuleSwitch, servers = 5): Run | null {
  for (let seed = 0; seed < 40; seed++) {
    const run = chaosWithout(seed, rule, servers);
    if (findViolations(run, LENGTH, 40).some((violation) => violation.property === property)) return run;
  }
  return null;
}

function findBroken(run: Run, property: PropertyId): Violation {
  return findViolations(run, LENGTH, 40).find((violation) => violation.property === property) as Violation;
}

/** For each property, a broken rule that violates it. */
const PLANTED: Record<PropertyId, RuleSwitch> = {
  electionSafety: 'voteTwice',
  leaderAppendOnly: 'acceptStaleLeader',
  logMatching: 'noConsistencyCheck',
  leaderCompleteness: 'noElectionRestriction',
  stateMachineSafety: 'noConsistencyCheck',
  linearizability: 'noElectionRestriction',
};

describe('the safety properties of Figure 3', () => {
  it.each(SAFETY_PROPERTY_IDS)('%s: a planted fault is detected, and without it the same run is safe', (property) => {
    const run = findBreach(property, PLANTED[property]);
    expect(run).not.toBeNull();
    if (run === null) return;
    const mended = { ...run, config: { ...run.config, options: { ...run.config.options, off: [] } } };
    expect(findViolations(mended, LENGTH)).toEqual([]);
  });

  it('counting half of the servers as a majority elects two leaders in one term', () => {
    expect(findBreach('electionSafety', 'quorumHalf', 4)).not.toBeNull();
  });

  it('hold in runs with many failures, with 3 to 9 servers', () => {
    for (let seed = 100; seed < 114; seed++) {
      const servers = 3 + (seed % 7);
      expect(findViolations(chaosRun(seed, servers, LENGTH), LENGTH)).toEqual([]);
    }
  });

  it('hold with every option of the protocol', () => {
    for (let n = 0; n < 8; n++) {
      const options = {
        ...defaultRaftOptions(),
        noop: (n & 1) === 0,
        conflictHint: (n & 2) !== 0,
        pipeline: (n & 4) !== 0,
      };
      expect(findViolations(chaosRun(200 + n, 5, LENGTH, { ...options, batchMax: 1 + n }), LENGTH)).toEqual([]);
    }
  });

  it('hold with membership changes, snapshots, transfers and all kinds of reads', () => {
    for (let seed = 300; seed < 324; seed++) {
      expect(findViolations(allFeaturesChaosRun(seed, 3 + (seed % 5), LENGTH), LENGTH)).toEqual([]);
    }
  });

  it('hold in any run of correct Raft, whatever the actions', async () => {
    await fc.assert(
      fc.property(runArbitrary, (run) => {
        expect(findViolations(honest(run), 3 * SECOND)).toEqual([]);
      }),
      { numRuns: 150 },
    );
  });

  it('and such runs fire nearly every rule', () => {
    const fired = new Set<RuleId>();
    for (let seed = 1; seed < 100; seed++) {
      simulateRaftRun(allFeaturesChaosRun(seed, 3 + (seed % 4), LENGTH), LENGTH, ({ rules }) => {
        for (const rule of rules) fired.add(rule);
      });
    }
    // These four never fire here: no decision is overridden, `heartbeatsWait` needs its own option, `giveUpCatchUp`
    // needs a slower network, and `abandonRead` needs a longer pause in the reads.
    expect(RULE_IDS.filter((id) => !fired.has(id))).toEqual([
      'overruled',
      'heartbeatsWait',
      'giveUpCatchUp',
      'abandonRead',
    ]);
  });

  it('a violation names the servers, the time and the transition', () => {
    const run = findBreach('electionSafety', 'voteTwice');
    const violation = findBroken(run as Run, 'electionSafety');
    expect(violation.servers).toHaveLength(2);
    expect(violation.at).toBeGreaterThan(0);
    expect(violation.seq).toBeGreaterThan(0);
    expect(violation.text).toMatch(/^S\d and S\d both led term \d+$/);
  });

  it.each<[PropertyId, string]>([
    ['electionSafety', 'voted voted elected elected'],
    ['leaderAppendOnly', 'overwrote'],
    ['logMatching', 'appended appendedOther'],
    ['leaderCompleteness', 'committed electedWithout'],
    ['stateMachineSafety', 'applied appliedOther'],
    ['linearizability', 'asked answered'],
  ])('%s: a few transitions prove the violation, and the last one causes it', (property, roles) => {
    const run = findBreach(property, PLANTED[property]) as Run;
    const violation = findBroken(run, property);
    const { proof } = violation;
    const found = proof.map(({ role }) => role).filter((role) => role !== 'answeredBefore');
    // The order is not compared, because both votes of a server may come after the first leader's election.
    expect(found.sort()).toEqual(roles.split(' ').sort());
    expect(proof.at(-1)).toMatchObject({ at: violation.at, seq: violation.seq });
    const transitions = transitionsOf(run, violation.at);
    for (const step of proof) {
      const transition = transitions[step.seq - 1];
      expect(transition.at).toBe(step.at);
      expect(proves(step, transition)).toBe(true);
    }
  });

  it('Figure 8 with the rule of §5.4.2 off violates two of them, in the order of the figure', () => {
    const safe = findScenario('figure-8') as Scenario;
    const unsafe = findScenario('figure-8-unsafe') as Scenario;
    const [first, second] = findViolations(unsafe.run, FIGURE_8_TIMES.d, 2);
    expect([first.property, first.servers]).toEqual(['leaderCompleteness', [1, 5]]);
    expect([second.property, second.servers]).toEqual(['stateMachineSafety', [1, 5]]);
    expect(second.at).toBeGreaterThan(first.at);
    expect(findViolations(safe.run, FIGURE_8_TIMES.d)).toEqual([]);
  });
});

/**
 * Makes a run satisfy Raft's assumptions, by removing overridden decisions, disk wipes, initial logs, disabled rules,
 * and the clock and timer changes that would break leases.
 */
function honest(run: Run): Run {
  const { config } = run;
  const isLeased =
    config.options.stickyLeader ||
    run.actions.some(({ action }) => action.type === 'setOptions' && action.options.stickyLeader);
  const actions = run.actions
    .filter(({ action: { type } }) => type !== 'setClock' && type !== 'decide' && type !== 'wipe')
    .filter(({ action: { type } }) => !(isLeased && /^(expire|align|spread)Timer/.test(type)))
    .map(({ at, action }) =>
      action.type === 'setOptions'
        ? { at, action: { ...action, options: { ...action.options, off: [] } } }
        : { at, action },
    );
  return { ...run, config: { ...config, options: { ...config.options, off: [] }, initial: null }, actions };
}

function transitionsOf(run: Run, until: number): Transition[] {
  const transitions: Transition[] = [];
  simulateRaftRun(run, until, (transition) => transitions.push(transition));
  return transitions;
}

/** Whether a transition really does what the proof step claims. */
function proves(step: ProofStep, { server, before, after, events, action }: Transition): boolean {
  if (step.client === null && (server !== step.server || before === null || after === null)) return false;
  const log = after?.log ?? EMPTY_LOG;
  switch (step.role) {
    case 'voted':
      return after?.votedFor === step.other && after?.currentTerm === step.term;
    case 'wiped':
      return action?.type === 'wipe';
    case 'elected':
    case 'electedWithout':
      return before?.role !== 'leader' && after?.role === 'leader' && after.currentTerm === step.term;
    case 'ledOn':
      return before?.role === 'leader' && after?.role === 'leader' && after.currentTerm === step.term;
    case 'committed':
      return after?.commitIndex === step.index && termAt(log, step.index) === step.entryTerm;
    case 'overwrote':
      return before?.log.index === step.index && entryAt(log, step.index) !== before.log;
    case 'appended':
    case 'appendedOther':
      return termAt(log, step.index) === step.entryTerm && entryAt(before?.log ?? EMPTY_LOG, step.index) !== log;
    case 'applied':
    case 'appliedOther':
      return events.some((event) => event.type === 'apply' && event.entry.index === step.index);
    case 'asked':
      return events.some((event) => event.type === 'invoke' && event.client === step.client);
    case 'answered':
    case 'answeredBefore':
      return events.some((event) => event.type === 'return' && event.value === step.value);
    case 'decided':
    case 'chosen':
    case 'ledWithout':
      // Only other protocols use these roles.
      return false;
  }
}

import { describe, expect, it } from 'vitest';
import { SAFETY_PROPERTY_IDS } from '../../engine/invariants/property-ids';
import { findViolations } from '../../engine/invariants/safety-monitor';
import { LIVENESS_RULES, mayLoseWritesWithout, RULE_IDS, RULE_SWITCHES, type RuleId } from '../../engine/raft';
import { MILLISECOND, runOfRaftGroup, simulateRaftRun } from '../../engine/sim';
import { expectGolden } from '../../testing/golden';
import { formatRunForGoldenFile } from '../../testing/runs/format-run-for-golden-file';
import { counterexampleScenarioFor, SCENARIOS, type Scenario } from '.';

/** The run as text, one part for each group. */
function dialogues({ run, until }: Scenario): string[] {
  const { groups } = run.config;
  if (groups === 1) return [formatRunForGoldenFile(run, until)];
  return Array.from(
    { length: groups },
    (_, i) => `## Group ${i + 1}\n${formatRunForGoldenFile(runOfRaftGroup(run, i + 1), until)}`,
  );
}

describe('every scenario', () => {
  for (const scenario of SCENARIOS) {
    it(`${scenario.id}: has the expected events`, () => {
      expectGolden(`scenario-${scenario.id}`, `# ${scenario.about}\n${dialogues(scenario).join('\n')}`);
    });

    it(`${scenario.id}: violates a safety property exactly if a rule that protects it is off, or an empty server runs`, () => {
      const unsafe = scenario.run.config.options.off.length > 0 && scenario.breaking?.property !== null;
      const { hosts, wiped = [] } = simulateRaftRun(scenario.run, scenario.until);
      const runsEmpty = wiped.some((id) => hosts[id - 1].status === 'up');
      expect(findViolations(scenario.run, scenario.until).length > 0).toBe(unsafe || runsEmpty);
    });
  }

  it('every rule that can be switched off has one that breaks it', () => {
    const broken = SCENARIOS.flatMap(({ breaking }) => breaking?.rule ?? []);
    expect(broken.toSorted()).toEqual([...RULE_SWITCHES].sort());
    const timeOnly = SCENARIOS.filter(({ breaking }) => breaking?.property === null);
    expect(timeOnly.map(({ breaking }) => breaking?.rule).sort()).toEqual([...LIVENESS_RULES].sort());
  });

  it('a write may be lost without a rule if that breaks more than a read past the log', () => {
    const reads = ({ run }: Scenario) =>
      run.actions.some(({ action }) => action.type === 'clientRequest' && action.operation.type === 'read');
    const losing = RULE_SWITCHES.filter((rule) => {
      const scenario = counterexampleScenarioFor(rule);
      return scenario.breaking?.property !== null && !reads(scenario);
    });
    expect(RULE_SWITCHES.filter(mayLoseWritesWithout)).toEqual(losing);
  });

  it('together they fire every rule', () => {
    const used = new Set<RuleId>();
    for (const { run, until } of SCENARIOS) {
      simulateRaftRun(run, until, ({ rules }) => {
        for (const rule of rules) used.add(rule);
      });
    }
    // `overruled` applies only when a person decides in a server's place, which no scenario does. The other two only
    // clean up after a failure, and have runs in `RAFT_EXTENSION_TEST_RUNS`.
    expect(RULE_IDS.filter((rule) => !used.has(rule))).toEqual(['overruled', 'cancelCatchUp', 'abandonRead']);
  });
});

/** Time for everything in progress at the end to finish. */
const LATER = 500 * MILLISECOND;

describe.each(RULE_SWITCHES)('without %s', (rule) => {
  const { run, until, breaking } = counterexampleScenarioFor(rule);

  it('only that rule is off', () => {
    expect(run.config.options.off).toEqual([rule]);
    expect(breaking?.rule).toBe(rule);
  });

  it('the property it protects is the first one violated, at the end of the run', () => {
    const [first, ...rest] = findViolations(run, until, SAFETY_PROPERTY_IDS.length);
    expect(first?.property ?? null).toBe(breaking?.property ?? null);
    // The same transition may violate further properties, but no later one may.
    expect(rest.filter(({ seq }) => seq !== first.seq)).toEqual([]);
    const last = run.actions[run.actions.length - 1].at;
    if (first !== undefined) expect(first.at).toBeGreaterThan(last);
  });

  it('nothing is violated in the same run with the rule', () => {
    const options = { ...run.config.options, off: [] };
    expect(findViolations({ ...run, config: { ...run.config, options } }, until + LATER)).toEqual([]);
  });

  it('is hardly longer than the shortest known schedule', () => {
    const { steps = 0, shortest = null } = breaking ?? {};
    if (shortest === null) return;
    expect(steps).toBeGreaterThanOrEqual(shortest);
    expect(steps).toBeLessThanOrEqual(2 * shortest);
    expect(run.actions.length).toBeLessThanOrEqual(2 * shortest);
  });
});

it('a shortest schedule is known of 22 rules', () => {
  const known = SCENARIOS.filter(({ breaking }) => typeof breaking?.shortest === 'number');
  expect(known).toHaveLength(22);
});

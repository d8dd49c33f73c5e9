import { describe, expect, test } from 'vitest';
import type { NonRaftProtocolId } from '../../engine/protocols/protocol-definition';
import { type AnyRun, SECOND } from '../../engine/sim';
import { findProtocolViolations } from '../../testing/runs/protocol-run-helpers';
import { COUNTEREXAMPLE_PLANS } from './counterexamples';
import { scenarioFromPlan } from './scenario-plan';

const PLANS = (Object.keys(COUNTEREXAMPLE_PLANS) as NonRaftProtocolId[]).flatMap((id) =>
  (COUNTEREXAMPLE_PLANS[id] ?? []).map((plan) => [id, plan] as const),
);

const END = 4 * SECOND;

/** These runs lose an acknowledged write even without their last action, which is another write. */
const WRITE_AGAIN = ['greatest-number', 'minority-commits'];

const withRules = (run: AnyRun): AnyRun => ({
  ...run,
  config: { ...run.config, options: { ...run.config.options, off: [] } },
});

test.each(PLANS.map(([id, plan]) => [plan.rule, id, plan] as const))(
  '%s of %s is needed, and each action of its run, too',
  async (rule, id, plan) => {
    const { run, climax } = scenarioFromPlan(id, plan);
    expect(run.config.options.off).toEqual([rule]);
    expect(await findProtocolViolations(withRules(run), END)).toEqual([]);
    const [first] = await findProtocolViolations(run, END);
    expect(first?.at).toBeLessThanOrEqual(climax);
    if (first.property === 'agreement') {
      expect(first.proof.at(-1)?.at).toBe(first.at);
      expect(new Set(first.proof.map(({ value }) => value)).size).toBeGreaterThan(1);
    }
    if (first.property === 'confirmed' && id !== 'copying') {
      expect(first.proof.map(({ role }) => role)).toEqual(['decided', 'ledWithout']);
    }
    for (const action of run.actions) {
      const actions = run.actions.filter((other) => other !== action);
      const still = await findProtocolViolations({ ...run, actions }, END);
      const left = WRITE_AGAIN.includes(plan.id) && action === run.actions.at(-1) ? ['confirmed'] : [];
      expect(
        still.map(({ property }) => property),
        `without ${JSON.stringify(action)}`,
      ).toEqual(left);
    }
  },
);

describe('three rules of each protocol have such a run', () => {
  test.each(['two-phase-commit', 'paxos', 'zab', 'viewstamped-replication'] as const)('%s', (id) => {
    expect(new Set(COUNTEREXAMPLE_PLANS[id]?.map(({ rule }) => rule)).size).toBeGreaterThanOrEqual(3);
  });
});

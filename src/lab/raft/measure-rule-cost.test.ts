import { describe, expect, test } from 'vitest';
import { LIVENESS_RULES, type LivenessRule } from '../../engine/raft';
import { MILLISECOND } from '../../engine/sim';
import { runGeneratorToEnd } from '../run-generator-task';
import {
  measureRuleCost,
  RULE_COST_SETUPS,
  type RuleCostComparison,
  type RuleCostMetric,
  type RuleCostProgress,
} from './measure-rule-cost';

const made = new Map<LivenessRule, RuleCostComparison>();

function comparison(rule: LivenessRule): RuleCostComparison {
  const known = made.get(rule) ?? runGeneratorToEnd(measureRuleCost, { rule });
  made.set(rule, known);
  return known;
}

function figure(rule: LivenessRule, measure: RuleCostMetric) {
  const found = comparison(rule).figures.find((other) => other.measure === measure);
  if (found === undefined) throw new Error(`${measure} is not measured for ${rule}`);
  return found;
}

const within = (value: number | null, from: number, to: number) => {
  expect(value).not.toBeNull();
  expect(value).toBeGreaterThanOrEqual(from * MILLISECOND);
  expect(value).toBeLessThanOrEqual(to * MILLISECOND);
};

describe('the cost of breaking a liveness rule', () => {
  test('noPreVote: a server that was away returns with a newer term and deposes a healthy leader', () => {
    const terms = figure('noPreVote', 'terms');
    expect(terms.withRule).toBe(0);
    expect(terms.without).toBeGreaterThan(5);
    const time = figure('noPreVote', 'leaderless');
    expect(time.withRule).toBe(0);
    within(time.without, 100, 400);
  });

  test('timerOnAnyRpc: with the setup of Figure 16, the median time without a leader is half as long again', () => {
    const { withRule, without } = figure('timerOnAnyRpc', 'leaderless');
    within(withRule, 240, 360);
    within(without, 380, 600);
  });

  test('preVoteIgnoresLowerTerm: no leader is elected any more', () => {
    const { withRule, without } = figure('preVoteIgnoresLowerTerm', 'leaderless');
    within(withRule, 150, 700);
    expect(without).toBeNull();
  });

  test('removeSelfEarly: the remaining server waits for a vote forever', () => {
    const { withRule, without } = figure('removeSelfEarly', 'leaderless');
    within(withRule, 100, 500);
    expect(without).toBeNull();
  });

  test('noCheckQuorum: a client never gets an answer', () => {
    const { withRule, without } = figure('noCheckQuorum', 'answer');
    within(withRule, 200, 1500);
    expect(without).toBeNull();
  });
});

describe('a comparison', () => {
  test('is reproducible and reports its progress', () => {
    const input = { rule: 'removeSelfEarly', runs: 4 } as const;
    const steps = measureRuleCost(input);
    const progress: RuleCostProgress[] = [];
    for (;;) {
      const step = steps.next();
      if (step.done) {
        expect(step.value).toEqual(runGeneratorToEnd(measureRuleCost, input));
        break;
      }
      progress.push(step.value);
    }
    expect(progress).toEqual([1, 2, 3, 4].map((done) => ({ done, of: 4 })));
  });

  test('exists for each rule that only costs time', () => {
    expect(Object.keys(RULE_COST_SETUPS).sort()).toEqual([...LIVENESS_RULES].sort());
  });
});

import { describe, expect, test } from 'vitest';
import { withRulesDisabled } from '../../engine/protocols/default-config';
import { findProtocolKit } from '../../engine/protocols/kit-registry';
import type { NonRaftProtocolId } from '../../engine/protocols/protocol-definition';
import { MILLISECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { nonRaftProtocolTexts as en } from '../../i18n/en/protocols/protocols';
import { nonRaftProtocolTexts as zh } from '../../i18n/zh/protocols/protocols';
import { findProtocolViolations, transitionsOf } from '../../testing/runs/protocol-run-helpers';
import { raftGroupClusterAt } from '../chapters/locate-steps';
import { nonRaftScenarioById, SCENARIO_PLANS } from '.';

const ids = Object.keys(SCENARIO_PLANS) as NonRaftProtocolId[];

/** The scenarios whose point is a safety violation. */
const BROKEN: readonly string[] = ['lost-answer', 'giving-up', 'ignored-value', 'highest-id', 'short-memory'];

describe.each(ids)('%s', (id) => {
  test.each(SCENARIO_PLANS[id].map((plan) => plan.id))('the scenario %s comes to its point', async (scenario) => {
    const { run, climax } = nonRaftScenarioById(id, scenario);
    expect(climax).toBeLessThan(1_500_000);
    const broken = await findProtocolViolations(run, climax + 3_000_000);
    expect(broken.length > 0).toBe(BROKEN.includes(scenario));
    for (const { scenes } of [en, zh]) expect(Object.keys(scenes)).toContain(scenario);
  });

  test('every scenario can be drawn at its point', () => {
    for (const { id: scenario } of SCENARIO_PLANS[id]) {
      const { run, climax } = nonRaftScenarioById(id, scenario);
      expect(frameAt(createTrace(run), climax).servers).toHaveLength(5);
    }
  });

  test('has words for its rules and for all that its servers do', () => {
    for (const { switches, states } of [en, zh]) {
      expect(Object.keys(switches)).toEqual(expect.arrayContaining([...(findProtocolKit(id)?.switches ?? [])]));
      for (const { id: scenario } of SCENARIO_PLANS[id]) {
        const { run, climax } = nonRaftScenarioById(id, scenario);
        const at = raftGroupClusterAt(run, 1, climax);
        for (const server of at.ids) {
          const { state, numbers } = at.stateLabel(server);
          expect(states[state](numbers)).not.toContain('undefined');
        }
      }
    }
  });
});

// The tests below check what happens in particular scenarios.
test('a coordinator that crashes in time leaves everybody waiting', () => {
  const { run, climax } = nonRaftScenarioById('two-phase-commit', 'coordinator-gone');
  for (const time of [climax, climax + 60_000_000]) {
    expect(raftGroupClusterAt(run, 1, time).who('inDoubt')).toEqual([2, 3, 4, 5]);
  }
});

test('duelling proposers choose nothing for ten seconds', () => {
  const { run } = nonRaftScenarioById('paxos', 'duel');
  const decisions = transitionsOf(run, 10_000_000).filter(({ events }) => events.some(({ type }) => type === 'decide'));
  expect(decisions).toEqual([]);
});

test('in an election of Zab, those votes stand out that change a mind, or reach whom they are for', () => {
  const trace = createTrace(nonRaftScenarioById('zab', 'first-leader').run);
  const seen = Array.from({ length: 150 }, (_, i) => frameAt(trace, i * MILLISECOND).messages);
  // At first, every server has voted for itself.
  const first = seen.find(({ length }) => length === 20);
  for (const { from, to, minor } of first ?? []) expect(minor).toBe(from < to);
  const last = seen.findLast((messages) => messages.some(({ candidate, minor }) => candidate === 5 && !minor));
  for (const { to, minor } of last ?? []) expect(minor).toBe(to !== 5);
  expect(first).toBeDefined();
});

test('a second value breaks the agreement of Paxos, though nobody had learned the first', async () => {
  const { run } = nonRaftScenarioById('paxos', 'late-proposer');
  const [broken] = await findProtocolViolations(withRulesDisabled(run, ['adoptValue']), 1000 * MILLISECOND);
  expect(broken).toMatchObject({ property: 'agreement', text: 'Slot 1: x=5 for a majority, x=7 for S5.' });
  expect(broken.proof.map(({ role, value }) => `${role} ${value}`)).toEqual(['chosen x=5', 'decided x=7']);
});

test('so does a second value with a majority, though all learn the first', async () => {
  const { run, climax } = nonRaftScenarioById('paxos', 'broken-promise');
  const broken = (await findProtocolViolations(run, climax)).find(({ property }) => property === 'agreement');
  expect(broken?.proof.map(({ role, value }) => `${role} ${value}`)).toEqual(['chosen x=7', 'decided x=5']);
});

test('a write that Zab loses breaks a promise, though nobody writes again', async () => {
  const { run } = nonRaftScenarioById('zab', 'latest-history');
  const broken = await findProtocolViolations(withRulesDisabled(run, ['latestHistory']), 2000 * MILLISECOND);
  expect(broken.map(({ text }) => text)).toEqual(['S4 begins epoch 2 without 1.1, which was delivered.']);
});

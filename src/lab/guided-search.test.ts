import { expect, test } from 'vitest';
import { COUNTEREXAMPLE_PLANS } from '../content/protocols';
import { scenarioFromPlan } from '../content/protocols/scenario-plan';
import { loadAllProtocols } from '../engine/protocols/kit-registry';
import type { NonRaftProtocolId } from '../engine/protocols/protocol-definition';
import { IS_FULL_TEST, sampleUnlessFull } from '../testing/seeded-sample';
import { createWorkerPool } from '../workers';
import { createMainThreadWorkerPort } from '../workers/main-thread-port';
import { searchMovesPerRound } from './guided-search';
import { ROUNDS_BEFORE_CORNER_CASE_SEARCH } from './raft/raft-only-searches';

/** Runs the search as the page does, in slices and while the protocol loads. */
async function hunt(protocol: string, off: readonly string[], rounds: number, moves = 20_000, seed = 1) {
  const pool = createWorkerPool(1, createMainThreadWorkerPort);
  const inputs = Array.from({ length: rounds }, (_, round) => ({ protocol, off, seed, round, moves }));
  const enough = ({ findings }: { readonly findings: readonly unknown[] }) => findings.length > 0;
  const findings = (await pool.start('explore', inputs, { enough }).result).at(-1)?.findings ?? [];
  const [shortest] = findings.length === 0 ? [] : await pool.start('shrinkAll', [findings]).result;
  pool.close();
  return shortest?.best ?? null;
}

const RULES = [
  ['two-phase-commit', 'waitInDoubt'],
  ['two-phase-commit', 'needAllVotes'],
  ['paxos', 'persistFirst'],
  ['paxos', 'adoptValue'],
  ['zab', 'cutExtra'],
  ['zab', 'needMajority'],
  ['viewstamped-replication', 'needMajority'],
  ['viewstamped-replication', 'recoverFirst'],
] as const;

test.each(sampleUnlessFull(RULES, 2))(
  'a run in which %s breaks a promise without %s is as short as the one we know',
  async (protocol: NonRaftProtocolId, rule) => {
    // About one seed in four finds Zab's bug within seconds.
    const found = await hunt(protocol, [rule], 3, 20_000, rule === 'cutExtra' ? 3 : 1);
    expect(found?.run.config.options.off).toEqual([rule]);
    await loadAllProtocols();
    const plan = COUNTEREXAMPLE_PLANS[protocol]?.find((one) => one.rule === rule);
    const most = plan === undefined ? 0 : scenarioFromPlan(protocol, plan).run.actions.length;
    expect(found?.run.actions.length).toBeLessThanOrEqual(most);
  },
);

test('the rounds that all protocols share find a fault of Raft, too', async () => {
  const found = await hunt('raft', ['noElectionRestriction'], ROUNDS_BEFORE_CORNER_CASE_SEARCH);
  expect(found?.run.config.options.off).toEqual(['noElectionRestriction']);
});

test('with all its rules a protocol keeps its promises', async () => {
  expect(await hunt('two-phase-commit', [], 2, IS_FULL_TEST ? 2000 : 400)).toBeNull();
});

test('a round that finds nothing makes as many moves as it announces', async () => {
  const pool = createWorkerPool(1, createMainThreadWorkerPort);
  const round = { protocol: 'two-phase-commit', off: [], seed: 1, round: 0, moves: 250 };
  const [{ moves }] = await pool.start('explore', [round]).result;
  pool.close();
  // The search finishes its last series of moves, so the count may differ slightly.
  expect(Math.abs(moves - searchMovesPerRound(round))).toBeLessThan(10);
});

test('what is wrong as it is breaks with all its rules', async () => {
  expect((await hunt('copying', [], 1))?.run).toMatchObject({ protocol: 'copying' });
});

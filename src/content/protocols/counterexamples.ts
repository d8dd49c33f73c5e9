/**
 * A counterexample for each safety rule: a short run that violates a property when the rule is disabled. With the rule,
 * the same run violates none.
 */
import type { NonRaftProtocolId } from '../../engine/protocols/protocol-definition';
import { act, on } from '../vocabulary';
import { CONSTANT_LATENCY_CONFIG, loseMessagePlanStep, type ScenarioPlan } from './scenario-plan';

const THREE = { ...CONSTANT_LATENCY_CONFIG, servers: 3 };

/** Two clients that wait a long time before they retry. */
const TWO_CLIENTS = { count: 2, interval: 0, timeout: 5_000_000, patience: 30_000_000, isTrick: true };

const without = (id: string, mode: string | null = null) => ({ options: { off: [id], mode } });

export const COUNTEREXAMPLE_PLANS: Readonly<Partial<Record<NonRaftProtocolId, readonly ScenarioPlan[]>>> = {
  'two-phase-commit': [
    {
      id: 'forgotten-promise',
      rule: 'persistFirst',
      config: { ...THREE, ...without('persistFirst') },
      steps: [
        { when: 30, act: act.put('x', '5') },
        { when: on.rule('voteYes', 2), after: 0.3, act: act.crash(2) },
        { when: 'then', after: 3, act: act.restart(2) },
      ],
      climax: on.decision(2),
    },
    {
      id: 'nobody-waits',
      rule: 'waitInDoubt',
      config: { ...THREE, ...without('waitInDoubt') },
      steps: [
        { when: 30, act: act.put('x', '5') },
        { when: on.decision(1), act: act.isolate(1) },
      ],
      climax: on.rule('breakPromise'),
    },
    {
      id: 'silence-is-yes',
      rule: 'needAllVotes',
      config: { ...THREE, ...without('needAllVotes') },
      steps: [
        { when: 10, act: act.crash(3) },
        { when: 30, act: act.put('x', '5') },
      ],
      climax: on.decision(1),
    },
  ],
  paxos: [
    {
      id: 'lost-value',
      rule: 'persistFirst',
      config: { ...THREE, ...without('persistFirst', 'one'), clients: TWO_CLIENTS },
      steps: [
        { when: 10, act: act.cut(1, 3) },
        { when: 30, act: act.put('x', '5', { to: 1 }) },
        { when: on.rule('accept', 2), after: 0.3, act: act.crash(2) },
      ],
      climax: on.rule('choose', 1),
    },
    {
      id: 'broken-promise',
      rule: 'keepPromise',
      config: { ...THREE, ...without('keepPromise', 'one'), clients: TWO_CLIENTS },
      steps: [
        { when: 10, act: act.cut(3, 1) },
        { when: 30, act: act.put('x', '5', { to: 1 }) },
        { when: 55, act: act.put('x', '7', { client: 2, to: 3 }) },
      ],
      climax: on.rule('learn', 2),
    },
    {
      id: 'own-value',
      rule: 'adoptValue',
      config: { ...THREE, ...without('adoptValue', 'one'), clients: TWO_CLIENTS },
      steps: [
        { when: 30, act: act.put('x', '5', { to: 1 }) },
        { when: 81.5, act: act.put('x', '7', { client: 2, to: 3 }) },
        { when: on.rule('choose', 1), after: 2, act: act.isolate(1) },
      ],
      climax: on.rule('choose', 3),
    },
  ],
  zab: [
    {
      id: 'early-answer',
      rule: 'persistFirst',
      config: { ...THREE, ...without('persistFirst'), clients: TWO_CLIENTS },
      steps: [
        { when: on.rule('activate'), after: 80, act: act.cut(3, 1) },
        { when: 'then', after: 5, act: act.put('x', '5', { to: 3 }) },
        { when: on.rule('storeProposal', 2), after: 0.3, act: act.crash(2) },
        { when: on.rule('deliver', 3), after: 5, act: act.crash(3) },
        { when: 'then', after: 5, act: act.restart(2) },
      ],
      climax: on.rule('activate', 2),
    },
    {
      id: 'greatest-number',
      rule: 'latestHistory',
      config: { ...THREE, ...without('latestHistory'), clients: TWO_CLIENTS },
      steps: [
        { when: on.rule('activate'), after: 80, act: act.cut(3, 2) },
        { when: 'then', after: 5, act: act.put('x', '5', { to: 3 }) },
        { when: on.rule('deliver', 1), after: 5, act: act.crash(3) },
        { when: on.rule('activate'), after: 60, act: act.put('x', '7', { client: 2, to: 2 }) },
      ],
      climax: on.rule('deliver', 2),
    },
    {
      id: 'nothing-cut',
      rule: 'cutExtra',
      config: { ...THREE, ...without('cutExtra'), clients: TWO_CLIENTS },
      steps: [
        { when: on.rule('activate'), after: 80, act: act.isolate(3) },
        { when: 'then', after: 5, act: act.put('x', '5', { to: 3 }) },
        { when: on.rule('activate'), after: 60, act: act.put('x', '7', { client: 2, to: 1 }) },
        { when: on.rule('deliver', 1), after: 30, act: act.rejoin(3) },
      ],
      climax: on.rule('deliver', 3),
    },
    {
      id: 'minority-commits',
      rule: 'needMajority',
      config: { ...THREE, ...without('needMajority'), clients: TWO_CLIENTS },
      steps: [
        { when: on.rule('activate'), after: 80, act: act.isolate(3) },
        { when: 'then', after: 5, act: act.put('x', '5', { to: 3 }) },
        { when: on.rule('activate'), after: 60, act: act.put('x', '7', { client: 2, to: 1 }) },
      ],
      climax: on.rule('deliver', 1),
    },
  ],
  'viewstamped-replication': [
    {
      id: 'alone-in-view',
      rule: 'needMajority',
      config: { ...THREE, ...without('needMajority'), clients: TWO_CLIENTS },
      steps: [
        { when: 20, act: act.isolate(1) },
        { when: 30, act: act.put('x', '5', { to: 1 }) },
      ],
      climax: on.rule('startView', 2),
    },
    {
      id: 'missed-write',
      rule: 'bestLog',
      config: { ...THREE, ...without('bestLog'), clients: TWO_CLIENTS },
      steps: [
        { when: 20, act: act.cut(1, 2) },
        { when: 30, act: act.put('x', '5', { to: 1 }) },
      ],
      climax: on.rule('startView', 2),
    },
    {
      id: 'empty-handed',
      rule: 'recoverFirst',
      config: { ...THREE, ...without('recoverFirst'), clients: TWO_CLIENTS },
      steps: [
        { when: 20, act: act.cut(1, 3) },
        { when: 30, act: act.put('x', '5', { to: 1 }) },
        { when: on.rule('commit', 1), after: 5, act: act.crash(1) },
        { when: 'then', after: 5, act: act.crash(2) },
        { when: 'then', after: 20, act: act.restart(2) },
      ],
      climax: on.rule('startView', 2),
    },
    {
      id: 'forgotten-word',
      rule: 'ignoreForgotten',
      // With this seed S2 recovers before S3 crashes, so at most one server has failed, as the paper requires.
      seed: 18_519,
      config: {
        servers: 3,
        // Some messages are ten times slower than others, and no timer expires by itself.
        network: { latency: { min: 10_000, max: 40_000 }, shape: 'tail', loss: 0, duplication: 0 },
        timing: { patience: { min: 2_000_000, max: 3_000_000 }, repeat: 1_000_000 },
        ...without('ignoreForgotten'),
        clients: TWO_CLIENTS,
      },
      steps: [
        { when: 30, act: act.expireTimer(2) },
        loseMessagePlanStep('StartViewChange', 2, 1),
        { when: 'then', after: 1, act: act.crash(2) },
        { when: 'then', after: 1, act: act.restart(2) },
        loseMessagePlanStep('StartViewChange', 3, 1),
        { when: 'then', after: 1, act: act.crash(3) },
        { when: 'then', after: 1, act: act.restart(3) },
        { when: on.rule('recovered', 3), after: 1, act: act.put('x', '5', { to: 1 }) },
      ],
      climax: on.rule('startView', 2),
    },
  ],
};

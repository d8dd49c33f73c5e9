/**
 * A counterexample for each rule: the fewest actions that violate a property when the rule is disabled. With the rule,
 * the same run violates none.
 */
import type { NonRaftProtocolId } from '../../engine/protocols/protocol-definition';
import {
  CONSTANT_LATENCY_CONFIG,
  crashServerAction,
  cutLinkAction,
  loseMessagePlanStep,
  matchDecisionLearned,
  matchRuleFired,
  putKeyXAction,
  restartServerAction,
  type ScenarioPlan,
} from './scenario-plan';

const THREE = { ...CONSTANT_LATENCY_CONFIG, servers: 3 };

/** One value is to be chosen, and two clients want different ones. */
const TWO_CLIENTS = { count: 2, interval: 0, timeout: 5_000_000, patience: 30_000_000 };

const without = (id: string, mode: string | null = null) => ({ options: { off: [id], mode } });

export const COUNTEREXAMPLE_PLANS: Readonly<Partial<Record<NonRaftProtocolId, readonly ScenarioPlan[]>>> = {
  'two-phase-commit': [
    {
      id: 'forgotten-promise',
      rule: 'persistFirst',
      config: { ...THREE, ...without('persistFirst') },
      steps: [
        { when: 30, act: putKeyXAction('5') },
        { when: matchRuleFired('voteYes', 2), after: 0.3, act: crashServerAction(2) },
        { when: 'then', after: 3, act: restartServerAction(2) },
      ],
      moment: matchDecisionLearned(2),
    },
    {
      id: 'nobody-waits',
      rule: 'waitInDoubt',
      config: { ...THREE, ...without('waitInDoubt') },
      steps: [
        { when: 30, act: putKeyXAction('5') },
        { when: matchDecisionLearned(1), act: { type: 'isolate', server: 1 } },
      ],
      moment: matchRuleFired('breakPromise'),
    },
    {
      id: 'silence-is-yes',
      rule: 'needAllVotes',
      config: { ...THREE, ...without('needAllVotes') },
      steps: [
        { when: 10, act: crashServerAction(3) },
        { when: 30, act: putKeyXAction('5') },
      ],
      moment: matchDecisionLearned(1),
    },
  ],
  paxos: [
    {
      id: 'lost-value',
      rule: 'persistFirst',
      config: { ...THREE, ...without('persistFirst', 'one'), clients: TWO_CLIENTS },
      steps: [
        { when: 10, act: cutLinkAction(1, 3) },
        { when: 30, act: putKeyXAction('5', 1, 1) },
        { when: matchRuleFired('accept', 2), after: 0.3, act: crashServerAction(2) },
      ],
      moment: matchRuleFired('choose', 1),
    },
    {
      id: 'broken-promise',
      rule: 'keepPromise',
      config: { ...THREE, ...without('keepPromise', 'one'), clients: TWO_CLIENTS },
      steps: [
        { when: 10, act: cutLinkAction(3, 1) },
        { when: 30, act: putKeyXAction('5', 1, 1) },
        { when: 55, act: putKeyXAction('7', 2, 3) },
      ],
      moment: matchRuleFired('learn', 2),
    },
    {
      id: 'own-value',
      rule: 'adoptValue',
      config: { ...THREE, ...without('adoptValue', 'one'), clients: TWO_CLIENTS },
      steps: [
        { when: 30, act: putKeyXAction('5', 1, 1) },
        { when: 81.5, act: putKeyXAction('7', 2, 3) },
        { when: matchRuleFired('choose', 1), after: 2, act: { type: 'isolate', server: 1 } },
      ],
      moment: matchRuleFired('choose', 3),
    },
  ],
  zab: [
    {
      id: 'early-answer',
      rule: 'persistFirst',
      config: { ...THREE, ...without('persistFirst'), clients: TWO_CLIENTS },
      steps: [
        { when: matchRuleFired('activate'), after: 80, act: cutLinkAction(3, 1) },
        { when: 'then', after: 5, act: putKeyXAction('5', 1, 3) },
        { when: matchRuleFired('storeProposal', 2), after: 0.3, act: crashServerAction(2) },
        { when: matchRuleFired('deliver', 3), after: 5, act: crashServerAction(3) },
        { when: 'then', after: 5, act: restartServerAction(2) },
      ],
      moment: matchRuleFired('activate', 2),
    },
    {
      id: 'greatest-number',
      rule: 'latestHistory',
      config: { ...THREE, ...without('latestHistory'), clients: TWO_CLIENTS },
      steps: [
        { when: matchRuleFired('activate'), after: 80, act: cutLinkAction(3, 2) },
        { when: 'then', after: 5, act: putKeyXAction('5', 1, 3) },
        { when: matchRuleFired('deliver', 1), after: 5, act: crashServerAction(3) },
        { when: matchRuleFired('activate'), after: 60, act: putKeyXAction('7', 2, 2) },
      ],
      moment: matchRuleFired('deliver', 2),
    },
    {
      id: 'nothing-cut',
      rule: 'cutExtra',
      config: { ...THREE, ...without('cutExtra'), clients: TWO_CLIENTS },
      steps: [
        { when: matchRuleFired('activate'), after: 80, act: { type: 'isolate', server: 3 } },
        { when: 'then', after: 5, act: putKeyXAction('5', 1, 3) },
        { when: matchRuleFired('activate'), after: 60, act: putKeyXAction('7', 2, 1) },
        { when: matchRuleFired('deliver', 1), after: 30, act: { type: 'rejoin', server: 3 } },
      ],
      moment: matchRuleFired('deliver', 3),
    },
    {
      id: 'minority-commits',
      rule: 'needMajority',
      config: { ...THREE, ...without('needMajority'), clients: TWO_CLIENTS },
      steps: [
        { when: matchRuleFired('activate'), after: 80, act: { type: 'isolate', server: 3 } },
        { when: 'then', after: 5, act: putKeyXAction('5', 1, 3) },
        { when: matchRuleFired('activate'), after: 60, act: putKeyXAction('7', 2, 1) },
      ],
      moment: matchRuleFired('deliver', 1),
    },
  ],
  'viewstamped-replication': [
    {
      id: 'alone-in-view',
      rule: 'needMajority',
      config: { ...THREE, ...without('needMajority'), clients: TWO_CLIENTS },
      steps: [
        { when: 20, act: { type: 'isolate', server: 1 } },
        { when: 30, act: putKeyXAction('5', 1, 1) },
      ],
      moment: matchRuleFired('startView', 2),
    },
    {
      id: 'missed-write',
      rule: 'bestLog',
      config: { ...THREE, ...without('bestLog'), clients: TWO_CLIENTS },
      steps: [
        { when: 20, act: cutLinkAction(1, 2) },
        { when: 30, act: putKeyXAction('5', 1, 1) },
      ],
      moment: matchRuleFired('startView', 2),
    },
    {
      id: 'empty-handed',
      rule: 'recoverFirst',
      config: { ...THREE, ...without('recoverFirst'), clients: TWO_CLIENTS },
      steps: [
        { when: 20, act: cutLinkAction(1, 3) },
        { when: 30, act: putKeyXAction('5', 1, 1) },
        { when: matchRuleFired('commit', 1), after: 5, act: crashServerAction(1) },
        { when: 'then', after: 5, act: crashServerAction(2) },
        { when: 'then', after: 20, act: restartServerAction(2) },
      ],
      moment: matchRuleFired('startView', 2),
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
        { when: 30, act: { type: 'expireTimer', server: 2 } },
        loseMessagePlanStep('StartViewChange', 2, 1),
        { when: 'then', after: 1, act: crashServerAction(2) },
        { when: 'then', after: 1, act: restartServerAction(2) },
        loseMessagePlanStep('StartViewChange', 3, 1),
        { when: 'then', after: 1, act: crashServerAction(3) },
        { when: 'then', after: 1, act: restartServerAction(3) },
        { when: matchRuleFired('recovered', 3), after: 1, act: putKeyXAction('5', 1, 1) },
      ],
      moment: matchRuleFired('startView', 2),
    },
  ],
};

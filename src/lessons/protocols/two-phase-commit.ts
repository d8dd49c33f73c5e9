import type { AnyAction } from '../../engine/sim';
import {
  CONSTANT_LATENCY_CONFIG,
  crashServerAction,
  cutLinkAction,
  matchDecisionLearned,
  matchDiskWriteDone,
  matchRuleFired,
  putKeyXAction,
  restartServerAction,
  type ScenarioPlan,
} from './scenario-plan';

export const voteNoAction = (server: number, refuses = true): AnyAction => ({ type: 'refuse', server, refuses });

/** Only S2 hears of the decision; then the coordinator is gone. */
const ONE_KNOWS: ScenarioPlan['steps'] = [
  { when: 30, act: putKeyXAction('5') },
  { when: matchRuleFired('commitWhenAll'), act: [cutLinkAction(1, 3), cutLinkAction(1, 4), cutLinkAction(1, 5)] },
  { when: matchDecisionLearned(2), act: crashServerAction(1) },
  { when: matchRuleFired('askAgain'), after: 0.5, act: { type: 'heal' } },
];

export const TWO_PHASE_COMMIT_SCENARIO_PLANS: readonly ScenarioPlan[] = [
  { id: 'all-say-yes', steps: [{ when: 30, act: putKeyXAction('5') }], moment: matchRuleFired('forget') },
  {
    id: 'one-says-no',
    steps: [
      { when: 10, act: voteNoAction(4) },
      { when: 30, act: putKeyXAction('5') },
    ],
    moment: matchRuleFired('forget'),
  },
  {
    id: 'coordinator-gone',
    steps: [
      { when: 30, act: putKeyXAction('5') },
      { when: matchRuleFired('commitWhenAll'), act: crashServerAction(1) },
    ],
    moment: matchRuleFired('askAgain'),
    momentAfter: 8,
  },
  { id: 'one-knows', steps: ONE_KNOWS, moment: matchRuleFired('answerInquiry', 2), momentAfter: 6 },
  {
    id: 'promise-survives',
    steps: [
      { when: 30, act: putKeyXAction('5') },
      { when: matchDiskWriteDone(3), act: crashServerAction(3) },
      { when: matchRuleFired('commitWhenAll'), after: 120, act: restartServerAction(3) },
    ],
    moment: matchDecisionLearned(3),
  },
  {
    id: 'lost-vote',
    steps: [
      { when: 30, act: putKeyXAction('5') },
      {
        when: matchDiskWriteDone(4),
        after: 6,
        act: ({ events }) => {
          const sent = events.find((event) => event.type === 'send');
          return { type: 'drop', message: sent?.type === 'send' ? sent.flight.key : 0 };
        },
      },
    ],
    moment: matchRuleFired('abortOnSilence'),
    momentAfter: 18,
  },
  {
    id: 'slowest-disk',
    steps: [
      { when: 10, act: { type: 'setDisk', server: 5, latency: { min: 110_000, max: 110_000 } } },
      { when: 30, act: putKeyXAction('5') },
    ],
    moment: matchRuleFired('voteYes', 5),
    momentAfter: 70,
  },
  {
    id: 'giving-up',
    config: { ...CONSTANT_LATENCY_CONFIG, options: { off: ['waitInDoubt'], mode: null } },
    steps: ONE_KNOWS.slice(0, 3),
    moment: matchRuleFired('breakPromise'),
  },
];

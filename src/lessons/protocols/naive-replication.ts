import {
  crashServerAction,
  cutLinkAction,
  matchRuleFired,
  putKeyXAction,
  restartServerAction,
  type ScenarioPlan,
} from './scenario-plan';

export const NAIVE_REPLICATION_SCENARIO_PLANS: readonly ScenarioPlan[] = [
  {
    id: 'copies',
    steps: [{ when: 30, act: putKeyXAction('5') }],
    moment: matchRuleFired('takeCopy', 5),
    momentAfter: 4,
  },
  {
    id: 'lost-answer',
    steps: [
      { when: 30, act: putKeyXAction('5') },
      {
        when: matchRuleFired('takeCopy', 2),
        after: 60,
        act: [cutLinkAction(1, 2), cutLinkAction(1, 3), cutLinkAction(1, 4), cutLinkAction(1, 5), putKeyXAction('7')],
      },
      { when: matchRuleFired('answerAtOnce'), after: 25, act: [crashServerAction(1), { type: 'heal' }] },
    ],
    moment: matchRuleFired('takeOver'),
  },
  {
    id: 'two-in-charge',
    steps: [
      { when: 30, act: putKeyXAction('5') },
      { when: matchRuleFired('takeCopy', 2), after: 60, act: crashServerAction(1) },
      { when: matchRuleFired('takeOver'), after: 80, act: restartServerAction(1) },
    ],
    moment: ({ flight, server }) => flight?.packet.from === 1 && server !== null && server > 1,
    momentAfter: 6,
  },
];

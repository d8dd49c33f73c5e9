import { act, on } from '../vocabulary';
import type { ScenarioPlan } from './scenario-plan';

export const NAIVE_REPLICATION_SCENARIO_PLANS: readonly ScenarioPlan[] = [
  {
    id: 'copies',
    steps: [{ when: 30, act: act.put('x', '5') }],
    climax: on.rule('takeCopy', 5),
    climaxAfter: 4,
  },
  {
    id: 'lost-answer',
    steps: [
      { when: 30, act: act.put('x', '5') },
      {
        when: on.rule('takeCopy', 2),
        after: 60,
        act: [act.cut(1, 2), act.cut(1, 3), act.cut(1, 4), act.cut(1, 5), act.put('x', '7')],
      },
      { when: on.rule('answerAtOnce'), after: 25, act: [act.crash(1), act.heal()] },
    ],
    climax: on.rule('takeOver'),
  },
  {
    id: 'two-in-charge',
    steps: [
      { when: 30, act: act.put('x', '5') },
      { when: on.rule('takeCopy', 2), after: 60, act: act.crash(1) },
      { when: on.rule('takeOver'), after: 80, act: act.restart(1) },
    ],
    climax: ({ flight, server }) => flight?.packet.from === 1 && server !== null && server > 1,
    climaxAfter: 6,
  },
];

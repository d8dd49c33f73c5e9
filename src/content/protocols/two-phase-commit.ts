import { act, on } from '../vocabulary';
import { CONSTANT_LATENCY_CONFIG, type ScenarioPlan } from './scenario-plan';

/** Only S2 hears the decision before the coordinator crashes. */
const ONE_KNOWS: ScenarioPlan['steps'] = [
  { when: 30, act: act.put('x', '5') },
  { when: on.rule('commitWhenAll'), act: [act.cut(1, 3), act.cut(1, 4), act.cut(1, 5)] },
  { when: on.decision(2), act: act.crash(1) },
  { when: on.rule('askAgain'), after: 0.5, act: act.heal() },
];

export const TWO_PHASE_COMMIT_SCENARIO_PLANS: readonly ScenarioPlan[] = [
  { id: 'all-say-yes', steps: [{ when: 30, act: act.put('x', '5') }], climax: on.rule('forget') },
  {
    id: 'one-says-no',
    steps: [
      { when: 10, act: act.voteNo(4) },
      { when: 30, act: act.put('x', '5') },
    ],
    climax: on.rule('forget'),
  },
  {
    id: 'coordinator-gone',
    steps: [
      { when: 30, act: act.put('x', '5') },
      { when: on.rule('commitWhenAll'), act: act.crash(1) },
    ],
    climax: on.rule('askAgain'),
    climaxAfter: 8,
  },
  { id: 'one-knows', steps: ONE_KNOWS, climax: on.rule('answerInquiry', 2), climaxAfter: 6 },
  {
    id: 'promise-survives',
    steps: [
      { when: 30, act: act.put('x', '5') },
      { when: on.diskWrite(3), act: act.crash(3) },
      { when: on.rule('commitWhenAll'), after: 120, act: act.restart(3) },
    ],
    climax: on.decision(3),
  },
  {
    id: 'lost-vote',
    steps: [
      { when: 30, act: act.put('x', '5') },
      {
        when: on.diskWrite(4),
        after: 6,
        act: ({ events }) => {
          const sent = events.find((event) => event.type === 'send');
          return { type: 'drop', message: sent?.type === 'send' ? sent.flight.key : 0 };
        },
      },
    ],
    climax: on.rule('abortOnSilence'),
    climaxAfter: 18,
  },
  {
    id: 'slowest-disk',
    steps: [
      { when: 10, act: act.diskLatency(5, 110) },
      { when: 30, act: act.put('x', '5') },
    ],
    climax: on.rule('voteYes', 5),
    climaxAfter: 70,
  },
  {
    id: 'giving-up',
    config: { ...CONSTANT_LATENCY_CONFIG, options: { off: ['waitInDoubt'], mode: null } },
    steps: ONE_KNOWS.slice(0, 3),
    climax: on.rule('breakPromise'),
  },
];

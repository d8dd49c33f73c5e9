import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { KIT as PAXOS } from '../../../engine/protocols/paxos';
import { decideEventsOf } from '../../../engine/protocols/protocol-definition';
import { actRunOfPlan } from '../../protocols/chapter-helpers';
import {
  CONSTANT_LATENCY,
  crashServerAction,
  type TransitionMatcher,
  whenActionDone,
  whenRuleFires,
  writeXAction,
} from '../../protocols/scenario-plan';
import { type Chapter, countFact, numberFact, serversFact } from '../chapter-types';
import type { CueState } from '../cue-state';

registerProtocolKit(PAXOS);

const PAPER = 'Lamport (2001)';
const CLIENTS = { count: 2, interval: 0, timeout: 5_000_000, patience: 30_000_000 };
const one = (off: readonly string[] = []) => ({ ...CONSTANT_LATENCY, clients: CLIENTS, options: { off, mode: 'one' } });

/** The proposal number that a server uses. */
const numberOf = (at: CueState, id: number) => numberFact(Number(at.says(id).numbers[0]));

const RIVALS = [
  { when: 30, act: writeXAction('5', 1, 1) },
  { when: 61.5, act: writeXAction('7', 2, 5) },
];

export const chapter: Chapter = {
  id: 'paxos',
  logs: true,
  client: false,
  still: 'adopt',
  acts: [
    {
      scenario: actRunOfPlan('paxos', { config: one(), steps: [{ when: 30, act: writeXAction('5', 1, 1) }] }),
      cues: [
        {
          id: 'one-value',
          part: 'choose',
          when: whenActionDone('clientRequest'),
          section: PAPER,
          holds: (at) => at.keepers('x=5').length === 0,
        },
        {
          id: 'prepare',
          when: whenRuleFires('prepare'),
          pause: 9000,
          section: PAPER,
          facts: (at) => ({ asks: serversFact(1), number: numberOf(at, 1) }),
          holds: (at) => at.flights('Prepare').length === 4,
        },
        {
          id: 'promise',
          when: whenRuleFires('promise'),
          pause: 8000,
          section: PAPER,
          facts: (at) => ({ number: numberFact(Number(at.says(2).numbers[0])) }),
          holds: (at) => at.who('promised').length === 4 && at.flights('Promise').length === 4,
          point: (at) => ({ type: 'message', key: at.flights('Promise')[0].key }),
        },
        {
          id: 'propose',
          when: whenRuleFires('proposeOwn'),
          pause: 9000,
          section: PAPER,
          facts: () => ({ asks: serversFact(1) }),
          holds: (at) => at.flights('Accept').length === 4,
        },
        {
          id: 'chosen',
          when: whenRuleFires('choose'),
          section: PAPER,
          holds: (at) => at.keepers('x=5').length >= 3,
        },
      ],
    },
    {
      scenario: actRunOfPlan('paxos', {
        config: one(),
        steps: [
          { when: 30, act: writeXAction('5', 1, 1) },
          { when: whenRuleFires('accept', 3), act: crashServerAction(1) },
          { when: whenRuleFires('accept'), after: 30, act: writeXAction('7', 2, 5) },
        ],
      }),
      cues: [
        {
          id: 'crash',
          part: 'late',
          when: whenActionDone('crash'),
          pause: 4000,
          section: PAPER,
          facts: (at) => ({ dead: serversFact(...at.who('crashed')), holders: countFact(at.keepers('x=5').length) }),
          holds: (at) => at.who('crashed').join() === '1' && at.keepers('x=5', 'sure').length === 0,
        },
        {
          id: 'late',
          when: whenRuleFires('prepare', 5),
          pause: 9000,
          section: PAPER,
          facts: (at) => ({ late: serversFact(5), number: numberOf(at, 5) }),
          holds: (at) => at.who('preparing').join() === '5',
        },
        {
          id: 'adopt',
          when: whenRuleFires('adoptValue', 5),
          pause: 6000,
          section: PAPER,
          facts: () => ({ late: serversFact(5) }),
          holds: (at) => at.flights('Accept').length > 0 && at.who('proposing').join() === '5',
        },
        {
          id: 'again',
          when: whenRuleFires('choose', 5),
          section: PAPER,
          holds: (at) => at.keepers('x=7').length === 0 && at.keepers('x=5', 'sure').join() === '5',
        },
      ],
    },
    {
      scenario: actRunOfPlan('paxos', { config: one(['randomWait']), steps: RIVALS }),
      cues: [
        {
          id: 'rivals',
          part: 'duel',
          when: whenRuleFires('refuse'),
          pause: 8000,
          section: PAPER,
          holds: (at) => at.flights('Refuse').length > 0,
        },
        {
          id: 'duel',
          when: (({ at, rules }) => at > 700_000 && rules.includes('tryAgain')) satisfies TransitionMatcher,
          section: PAPER,
          facts: (at) => ({ number: numberOf(at, 5) }),
          holds: (at) => at.keepers('x=5', 'sure').length + at.keepers('x=7', 'sure').length === 0,
        },
      ],
    },
    {
      scenario: actRunOfPlan('paxos', { config: one(), steps: RIVALS }),
      cues: [
        {
          id: 'patience',
          part: 'patience',
          when: whenRuleFires('choose'),
          section: PAPER,
          facts: (at) => ({ winner: serversFact(at.transition.server ?? 0) }),
          holds: (at) => at.keepers('x=5', 'sure').length + at.keepers('x=7', 'sure').length > 0,
        },
      ],
    },
    {
      scenario: actRunOfPlan('paxos', {
        config: { clients: CLIENTS },
        steps: [
          { when: whenRuleFires('lead'), after: 60, act: writeXAction('1') },
          { when: whenRuleFires('choose'), after: 5, act: writeXAction('2') },
          { when: whenRuleFires('choose'), after: 5, act: writeXAction('3') },
        ],
      }),
      cues: [
        {
          id: 'leader',
          part: 'leader',
          when: whenRuleFires('lead'),
          section: PAPER,
          facts: (at) => ({ leader: serversFact(...at.who('leading')) }),
          holds: (at) => at.who('leading').length === 1 && at.keepers('x=1').length === 0,
        },
        {
          id: 'slots',
          tryAt: 'propose',
          when: ((step) =>
            step.rules.includes('choose') &&
            decideEventsOf(step).some(({ id }) => id === '3')) satisfies TransitionMatcher,
          section: PAPER,
          holds: (at) => ['x=1', 'x=2', 'x=3'].every((text) => at.keepers(text, 'sure').length > 0),
        },
      ],
    },
  ],
};

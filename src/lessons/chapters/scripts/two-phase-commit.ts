import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { KIT as TWO_PHASE_COMMIT } from '../../../engine/protocols/two-phase-commit';
import { actRunOfPlan } from '../../protocols/chapter-helpers';
import {
  CONSTANT_LATENCY,
  crashServerAction,
  cutLinkAction,
  restartServerAction,
  type TransitionMatcher,
  whenActionDone,
  whenDecided,
  whenRuleFires,
  writeXAction,
} from '../../protocols/scenario-plan';
import { voteNoAction } from '../../protocols/two-phase-commit';
import { type Chapter, countFact, serversFact } from '../chapter-types';

registerProtocolKit(TWO_PHASE_COMMIT);

const GRAY = 'Gray (1978)';
const MOHAN = 'Mohan et al. (1986)';
const TERMINATION = 'Bernstein et al. (1987)';

export const chapter: Chapter = {
  id: 'two-phase-commit',
  logs: true,
  client: false,
  still: 'crash',
  acts: [
    {
      scenario: actRunOfPlan('two-phase-commit', { steps: [{ when: 30, act: writeXAction('5') }] }),
      cues: [
        {
          id: 'all-or-none',
          part: 'agree',
          when: whenActionDone('clientRequest'),
          section: GRAY,
          holds: (at) => at.keepers('x=5').length === 0,
        },
        {
          id: 'ask',
          when: whenRuleFires('askAll'),
          pause: 8000,
          section: GRAY,
          facts: () => ({ asks: serversFact(1) }),
          holds: (at) => at.flights('Prepare').length === 4,
        },
        {
          id: 'promise',
          when: whenRuleFires('voteYes'),
          pause: 4000,
          section: GRAY,
          facts: (at) => ({ first: serversFact(at.who('inDoubt')[0]) }),
          holds: (at) => at.who('inDoubt').length > 0 && at.flights('Vote').length > 0,
        },
        {
          id: 'decided',
          when: whenRuleFires('commitWhenAll'),
          section: GRAY,
          facts: (at) => ({ all: countFact(at.who('inDoubt').length) }),
          holds: (at) => at.who('inDoubt').length === 4 && at.who('writingCommit').join() === '1',
        },
        {
          id: 'done',
          when: whenRuleFires('forget'),
          section: GRAY,
          holds: (at) => at.keepers('x=5', 'sure').length === 5 && at.who('inDoubt').length === 0,
        },
      ],
    },
    {
      scenario: actRunOfPlan('two-phase-commit', {
        steps: [
          { when: 10, act: voteNoAction(4) },
          { when: 30, act: writeXAction('5') },
        ],
      }),
      cues: [
        {
          id: 'no',
          part: 'no',
          when: whenRuleFires('voteNo'),
          pause: 6000,
          section: GRAY,
          facts: (at) => ({ says: serversFact(...at.who('refuses')) }),
          holds: (at) => at.who('refuses').join() === '4',
        },
        {
          id: 'called-off',
          when: whenRuleFires('forget'),
          section: GRAY,
          holds: (at) => at.who('inDoubt').length === 0 && at.keepers('x=5', 'void').length >= 4,
        },
      ],
    },
    {
      scenario: actRunOfPlan('two-phase-commit', {
        steps: [
          { when: 30, act: writeXAction('5') },
          { when: whenRuleFires('commitWhenAll'), act: crashServerAction(1) },
          { when: 'then', after: 600, act: restartServerAction(1) },
        ],
      }),
      cues: [
        {
          id: 'crash',
          part: 'stuck',
          when: whenActionDone('crash'),
          section: GRAY,
          holds: (at) => at.who('inDoubt').length === 4 && at.who('crashed').join() === '1',
        },
        {
          id: 'neither',
          when: whenRuleFires('askAgain', 2),
          pause: 8000,
          section: TERMINATION,
          facts: () => ({ asks: serversFact(2) }),
          holds: (at) =>
            at.flights('Inquiry').some(({ packet }) => packet.from === 2) && at.who('inDoubt').length === 4,
        },
        {
          id: 'locked',
          // Participants keep asking for the decision. Match a repeat long after the crash.
          when: (({ at, rules }) => at > 500_000 && rules.includes('askAgain')) satisfies TransitionMatcher,
          pause: 5000,
          section: MOHAN,
          holds: (at) => at.who('inDoubt').length === 4 && at.time > 500_000,
        },
        {
          id: 'recover',
          when: whenRuleFires('recover'),
          pause: 6000,
          section: MOHAN,
          holds: (at) => at.who('tellingAbort').join() === '1',
        },
        {
          id: 'free',
          when: whenRuleFires('forget'),
          section: MOHAN,
          holds: (at) => at.who('inDoubt').length === 0 && at.keepers('x=5', 'void').length === 5,
        },
      ],
    },
    {
      scenario: actRunOfPlan('two-phase-commit', {
        config: { ...CONSTANT_LATENCY, options: { off: ['waitInDoubt'], mode: null } },
        steps: [
          { when: 30, act: writeXAction('5') },
          {
            when: whenRuleFires('commitWhenAll'),
            act: [cutLinkAction(1, 3), cutLinkAction(1, 4), cutLinkAction(1, 5)],
          },
          { when: whenDecided(2), act: crashServerAction(1) },
        ],
      }),
      cues: [
        {
          id: 'impatient',
          part: 'impatient',
          when: whenDecided(2),
          pause: 5000,
          section: MOHAN,
          facts: (at) => ({ knows: serversFact(2), others: countFact(at.who('inDoubt').length) }),
          holds: (at) => at.keepers('x=5', 'sure').join() === '1,2' && at.who('inDoubt').join() === '3,4,5',
        },
        {
          id: 'torn',
          tryAt: 'all-or-none',
          when: whenRuleFires('breakPromise'),
          pause: 1500,
          section: MOHAN,
          facts: (at) => ({ has: serversFact(2), gave: serversFact(at.keepers('x=5', 'void')[0]) }),
          holds: (at) => at.keepers('x=5', 'void').length > 0 && at.keepers('x=5', 'sure').includes(2),
        },
      ],
    },
  ],
};

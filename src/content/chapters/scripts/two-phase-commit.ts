import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { PROTOCOL_KIT as TWO_PHASE_COMMIT } from '../../../engine/protocols/two-phase-commit';
import { chapterActRunOfPlan } from '../../protocols/chapter-helpers';
import { CONSTANT_LATENCY_CONFIG } from '../../protocols/scenario-plan';
import { act, fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';

registerProtocolKit(TWO_PHASE_COMMIT);

const GRAY = 'Gray (1978)';
const MOHAN = 'Mohan et al. (1986)';
const TERMINATION = 'Bernstein et al. (1987)';

export const chapter: Chapter = {
  id: 'two-phase-commit',
  without: ['indexes', 'logs'],
  acts: [
    {
      scenario: chapterActRunOfPlan('two-phase-commit', { steps: [{ when: 30, act: act.put('x', '5') }] }),
      steps: [
        {
          id: 'all-or-none',
          part: 'agree',
          when: on.action('clientRequest'),
          section: GRAY,
          about: { client: true },
          holds: (at) => at.serversStoring('x=5').length === 0,
        },
        {
          id: 'ask',
          when: on.rule('askAll'),
          pause: 8000,
          section: GRAY,
          facts: () => ({ asks: fact.servers(1) }),
          about: { servers: [1] },
          holds: (at) => at.flights('Prepare').length === 4,
        },
        {
          id: 'promise',
          when: on.rule('voteYes'),
          pause: 4000,
          section: GRAY,
          facts: (at) => ({ first: fact.servers(at.who('inDoubt')[0]) }),
          about: { servers: [2], disk: true },
          holds: (at) => at.who('inDoubt').length > 0 && at.flights('Vote').length > 0,
        },
        {
          id: 'decided',
          when: on.rule('commitWhenAll'),
          section: GRAY,
          about: { servers: [1], disk: true },
          shows: ['tallies'],
          holds: (at) => at.who('inDoubt').length === 4 && at.who('writingCommit').join() === '1',
        },
        {
          id: 'tell',
          when: on.send('Commit', 1),
          pause: 8000,
          section: GRAY,
          about: { servers: [1] },
          holds: (at) => at.flights('Commit').length === 4 && at.who('inDoubt').length === 4,
        },
        {
          id: 'done',
          when: on.rule('forget'),
          section: GRAY,
          stage: 'logs',
          shows: ['logs'],
          holds: (at) => at.serversStoring('x=5', 'sure').length === 5 && at.who('inDoubt').length === 0,
        },
      ],
    },
    {
      scenario: chapterActRunOfPlan('two-phase-commit', {
        steps: [
          { when: 10, act: act.voteNo(4) },
          { when: 30, act: act.put('x', '5') },
        ],
      }),
      steps: [
        {
          id: 'no',
          part: 'no',
          when: on.rule('voteNo'),
          pause: 6000,
          section: GRAY,
          facts: (at) => ({ says: fact.servers(...at.who('refuses')) }),
          about: { servers: [4] },
          holds: (at) => at.who('refuses').join() === '4',
        },
        {
          id: 'called-off',
          when: on.rule('forget'),
          section: GRAY,
          stage: 'logs',
          shows: ['logs'],
          holds: (at) => at.who('inDoubt').length === 0 && at.serversStoring('x=5', 'void').length >= 4,
        },
      ],
    },
    {
      scenario: chapterActRunOfPlan('two-phase-commit', {
        steps: [
          { when: 30, act: act.put('x', '5') },
          { when: on.rule('commitWhenAll'), act: act.crash(1) },
          { when: 'then', after: 600, act: act.restart(1) },
        ],
      }),
      steps: [
        {
          id: 'crash',
          part: 'stuck',
          when: on.action('crash'),
          section: GRAY,
          about: { servers: [1, 2] },
          holds: (at) => at.who('inDoubt').length === 4 && at.who('crashed').join() === '1',
        },
        {
          id: 'neither',
          when: on.rule('askAgain', 2),
          pause: 8000,
          section: TERMINATION,
          facts: () => ({ asks: fact.servers(2) }),
          about: { servers: [2, 1] },
          holds: (at) =>
            at.flights('Inquiry').some(({ packet }) => packet.from === 2) && at.who('inDoubt').length === 4,
        },
        {
          id: 'locked',
          // Participants keep asking for the decision. Match a repeat long after the crash.
          when: (({ at, rules }) => at > 500_000 && rules.includes('askAgain')) satisfies on.TransitionMatcher,
          pause: 5000,
          section: MOHAN,
          about: { messages: false },
          holds: (at) => at.who('inDoubt').length === 4 && at.time > 500_000,
        },
        {
          id: 'recover',
          aside: true,
          when: on.rule('recover'),
          pause: 6000,
          section: MOHAN,
          about: { servers: [1] },
          holds: (at) => at.who('tellingAbort').join() === '1',
        },
        {
          id: 'free',
          when: on.rule('forget'),
          section: MOHAN,
          about: { servers: [1] },
          stage: 'logs',
          shows: ['logs'],
          holds: (at) => at.who('inDoubt').length === 0 && at.serversStoring('x=5', 'void').length === 5,
        },
      ],
    },
    {
      scenario: chapterActRunOfPlan('two-phase-commit', {
        config: { ...CONSTANT_LATENCY_CONFIG, options: { off: ['waitInDoubt'], mode: null } },
        steps: [
          { when: 30, act: act.put('x', '5') },
          {
            when: on.rule('commitWhenAll'),
            act: [act.cut(1, 3), act.cut(1, 4), act.cut(1, 5)],
          },
          { when: on.decision(2), act: act.crash(1) },
        ],
      }),
      steps: [
        {
          id: 'impatient',
          part: 'impatient',
          when: on.decision(2),
          pause: 5000,
          section: MOHAN,
          facts: () => ({ knows: fact.servers(2) }),
          about: { servers: [2, 1], messages: false },
          holds: (at) => at.serversStoring('x=5', 'sure').join() === '1,2' && at.who('inDoubt').join() === '3,4,5',
        },
        {
          id: 'torn',
          when: on.rule('breakPromise'),
          pause: 1500,
          section: MOHAN,
          tryAt: 'all-or-none',
          facts: (at) => ({ has: fact.servers(2), gave: fact.servers(at.serversStoring('x=5', 'void')[0]) }),
          about: { servers: [4, 2], messages: false },
          focus: { servers: [2, 4] },
          stage: 'logs',
          shows: ['logs', 'verdicts'],
          holds: (at) =>
            at.serversStoring('x=5', 'void').includes(4) &&
            at.serversStoring('x=5', 'sure').includes(2) &&
            at.host(2).status === 'up' &&
            !at.isPartitioned(2, 4),
        },
      ],
    },
  ],
};

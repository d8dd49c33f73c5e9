import { manyGroupsScenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep } from '../step-builders';

const [ALPHA, BETA, GAMMA] = [1, 2, 3];
const leads = (at: ClusterAtStep, group: number) => at.group(group).leaders.join();
const running = (at: ClusterAtStep) => at.ids.filter((id) => at.host(id).status === 'up');

export const chapter: Chapter = {
  id: 'many-groups',
  basics: 'tour/ready',
  without: ['logs', 'indexes', 'terms'],
  acts: [
    {
      scenario: manyGroupsScenario,
      steps: [
        defineStep('split', on.action('clientRequest'), 'D§2.2', {
          part: 'split',
          group: ALPHA,
          pause: ms(-8),
          facts: (at) => ({ groups: fact.count(at.groupCount) }),
          about: { messages: false },
          holds: (at) => leads(at, ALPHA) === '1' && leads(at, BETA) === '2' && leads(at, GAMMA) === '2',
        }),
        defineStep('alpha', on.commit(2, 1), 'D§2.2', {
          aside: true,
          group: ALPHA,
          about: { servers: [1] },
          shows: ['logs'],
          holds: (at) => at.value(1, 'x') === '1' && [BETA, GAMMA].every((g) => at.group(g).log(1).length === 1),
        }),
        defineStep('beta', on.commit(2, 2), 'D§2.2', {
          group: BETA,
          about: { servers: [2] },
          shows: ['logs'],
          holds: (at) => at.value(2, 'x') === '7' && at.group(ALPHA).value(1, 'x') === '1' && at.leaders.join() === '2',
        }),
        defineStep('load', on.action('transfer'), 'D§3.10', {
          part: 'spread',
          group: GAMMA,
          pause: 'midway',
          facts: () => ({ heir: fact.servers(4) }),
          about: { servers: [2, 4], messages: false },
          holds: (at) =>
            at.server(2).transfer?.to === 4 && leads(at, BETA) === '2' && at.flights('TimeoutNow').length === 1,
        }),
        defineStep('spread', on.elected(4), '§5.2; D§3.10', {
          group: GAMMA,
          about: { servers: [4] },
          holds: (at) =>
            leads(at, ALPHA) === '1' && leads(at, BETA) === '2' && at.leaders.join() === '4' && at.term === 2,
        }),
        defineStep('crash', on.action('crash', 2), '§5.2', {
          part: 'crash',
          group: BETA,
          about: { servers: [2] },
          holds: (at) =>
            [ALPHA, BETA, GAMMA].every((g) => at.group(g).crashed.join() === '2') && at.leaders.length === 0,
        }),
        defineStep('on', on.commit(3, 1), '§5.3', {
          aside: true,
          group: ALPHA,
          about: { servers: [1] },
          shows: ['logs'],
          holds: (at) => at.crashed.join() === '2' && at.leaders.join() === '1' && at.server(1).commitIndex === 3,
        }),
        defineStep('wait', on.electionStart(3), '§5.2', {
          aside: true,
          group: BETA,
          about: { servers: [3] },
          holds: (at) =>
            at.leaders.length === 0 &&
            at.server(3).currentTerm === 2 &&
            leads(at, GAMMA) === '4' &&
            leads(at, ALPHA) === '1',
        }),
        defineStep('won', on.rule('yieldToLeader', 5), '§5.2', {
          group: BETA,
          about: { servers: [3] },
          holds: (at) =>
            at.leaders.join() === '3' &&
            at.group(ALPHA).term === 1 &&
            [ALPHA, BETA, GAMMA].every((g) => at.group(g).candidates.length === 0),
        }),
        defineStep('back', on.action('restart', 2), '§5.3', {
          part: 'back',
          aside: true,
          group: BETA,
          facts: () => ({ back: fact.servers(2) }),
          about: { servers: [2] },
          holds: (at) =>
            [ALPHA, BETA, GAMMA].every((group) => at.group(group).server(2).role === 'follower') &&
            at.leaders.join() === '3' &&
            at.server(2).log.index < at.server(3).log.index,
        }),
        defineStep('same', on.commit(3, 2), 'D§2.2', {
          group: BETA,
          facts: () => ({ back: fact.servers(2) }),
          about: { servers: [2] },
          holds: (at) => at.ids.every((id) => at.log(id).join() === '1,1,2') && running(at).length === 5,
        }),
      ],
    },
  ],
};

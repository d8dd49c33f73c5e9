import type { RuleSwitch } from '../../../engine/raft';
import { assert } from '../../../engine/utils';
import { type Scenario, sevenServersScenario, twoServersScenario } from '../../scenarios';
import { electionCounterexamples } from '../../scenarios/shortest/elections';
import { fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells } from '../step-builders';

const without = (rule: RuleSwitch): Scenario => {
  const found = electionCounterexamples.find(({ breaking }) => breaking?.rule === rule);
  assert(found !== undefined, `a scenario breaks ${rule}`);
  return found;
};
const isOff = (at: ClusterAtStep, rule: string) => at.server(1).options.off.join() === rule;

export const chapter: Chapter = {
  id: 'cluster-size',
  basics: 'tour/kept',
  without: ['terms', 'indexes'],
  acts: [
    {
      scenario: twoServersScenario,
      without: ['logs'],
      steps: [
        defineStep('pair', on.action('crash', 1), '§5.2', {
          part: 'few',
          about: { claim: { type: 'members', of: [2], count: 'running' } },
          holds: (at) => at.ids.length === 2 && at.crashed.join() === '1',
        }),
        defineStep('worse', on.rule('electAgain', 2), '§5.2', {
          aside: true,
          question: 'one-of-two',
          about: { servers: [2] },
          shows: ['tallies'],
          holds: (at) => at.ids.length === 2 && at.majority === 2 && at.candidates.join() === '2',
        }),
      ],
    },
    {
      scenario: sevenServersScenario,
      steps: [
        defineStep(
          'many',
          on.allOf(
            on.send('AppendEntries', 1),
            on.condition(({ hosts }) => hosts[0].server.log.index === 2),
          ),
          '§5.3',
          {
            part: 'many',
            pause: 'midway',
            question: 'cluster-size',
            facts: (at) => ({ others: fact.count(at.ids.length - 1) }),
            about: { servers: [1], cells: [logCells([1], 2)] },
            holds: (at) => at.ids.length === 7 && at.majority === 4 && at.server(1).commitIndex < 2,
          },
        ),
        defineStep('withstands', on.commit(3, 1), '§5.3', {
          question: 'cluster-size',
          facts: (at) => ({ dead: fact.count(at.crashed.length), few: fact.count(3), some: fact.count(5) }),
          about: { claim: { type: 'members', of: [1], count: 'running' } },
          holds: (at) => at.crashed.length === 3 && at.value(1, 'x') === '2',
        }),
      ],
    },
    {
      scenario: without('voteTwice'),
      stage: 'ring',
      shows: ['terms'],
      without: ['logs'],
      steps: [
        defineStep('first', on.elected(1), '§2', {
          part: 'lies',
          facts: () => ({ liar: fact.servers(2), away: fact.servers(3) }),
          about: { servers: [2, 1, 3], claim: { type: 'members', of: [1], count: 'votes' } },
          holds: (at) => isOff(at, 'voteTwice') && at.isPartitioned(1, 3) && `${at.leaders} ${at.candidates}` === '1 2',
        }),
        defineStep('liar', on.elected(2), '§5.2; Figure 3', {
          question: 'malice',
          facts: () => ({ liar: fact.servers(1), need: fact.count(4), liars: fact.count(1) }),
          about: { servers: [1, 2], claim: { type: 'members', of: [2], count: 'votes' } },
          shows: ['verdicts'],
          holds: (at) => at.leaders.length === 2 && at.server(1).currentTerm === at.server(2).currentTerm,
        }),
      ],
    },
    {
      scenario: without('ackBeforeFsync'),
      steps: [
        defineStep('promised', on.commit(1, 1), 'D§3.8', {
          part: 'disk',
          facts: () => ({ away: fact.servers(2), other: fact.servers(3) }),
          about: { servers: [3, 1, 2], disk: true },
          holds: (at) => at.isPartitioned(1, 2) && at.host(3).writeDoneAt > at.time && at.log(3).length === 1,
        }),
        defineStep('forgotten', on.action('crash', 3), 'D§3.8', {
          question: 'lying-disk',
          facts: () => ({ dead: fact.servers(3) }),
          about: { servers: [3], disk: true, claim: { type: 'copies', server: 1, index: 1 } },
          holds: (at) => at.log(3).length === 0 && at.server(1).commitIndex === 1,
        }),
        defineStep('gone', on.elected(2), '§5.4; Figure 3', {
          question: 'lying-disk',
          tryAt: 'many',
          facts: () => ({ away: fact.servers(1), other: fact.servers(3) }),
          about: { servers: [2, 3, 1], cells: [logCells([1], 1)] },
          shows: ['verdicts'],
          holds: (at) => at.isPartitioned(1, 2) && at.log(2).length === 0 && at.server(1).commitIndex === 1,
        }),
      ],
    },
  ],
};

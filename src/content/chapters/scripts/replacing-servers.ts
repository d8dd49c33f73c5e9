import type { Run } from '../../../engine/sim';
import { addBeforeRemoveScenario, allMembersLeaveScenario, removeBeforeAddScenario } from '../../scenarios';
import { act, fact, ms, on } from '../../vocabulary';
import type { Chapter, ChapterLook, StepCaptionValues } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells } from '../step-builders';

const members = (at: ClusterAtStep, id = 1) => at.server(id).configuration.voters;
/** How many members the leader's configuration has, and how many make a majority. */
const count = (at: ClusterAtStep): StepCaptionValues => ({
  count: fact.count(members(at).length),
  need: fact.count(Math.floor(members(at).length / 2) + 1),
});
const running = (at: ClusterAtStep) => members(at).filter((id) => at.host(id).status === 'up').length;

const WITH_LOGS: ChapterLook = { stage: 'logs', shows: ['logs'] };

/** In the scenario, S2 has always voted for itself by the time S3 asks, so it never gets to compare their logs. */
const S3_ASKS_FIRST: Run = {
  ...allMembersLeaveScenario.run,
  actions: [...allMembersLeaveScenario.run.actions, { at: ms(1000), action: act.expireTimer(3), by: 'script' }],
};

export const chapter: Chapter = {
  id: 'replacing-servers',
  basics: 'tour-3/swap',
  logs: false,
  without: ['terms'],
  acts: [
    {
      scenario: addBeforeRemoveScenario,
      steps: [
        defineStep('dead', on.action('crash', 3), 'D§4.1', {
          part: 'add',
          facts: (at) => ({ ...count(at), dead: fact.servers(3) }),
          about: { servers: [3], claim: { type: 'members', of: [1], count: 'running' } },
          holds: (at) => members(at).join() === '1,2,3' && running(at) === 2,
        }),
        defineStep('added', on.commit(3, 1), 'D§4.1', {
          facts: (at) => ({ ...count(at), fresh: fact.servers(4) }),
          about: { servers: [4], claim: { type: 'members', of: [1], count: 'running' } },
          holds: (at) => members(at).join() === '1,2,3,4' && at.crashed.join() === '3',
        }),
        defineStep('fails', on.action('crash', 4), 'D§4.1', {
          aside: true,
          facts: (at) => ({
            fresh: fact.servers(4),
            left: fact.count(running(at)),
            count: fact.count(members(at).length),
          }),
          about: { servers: [4], claim: { type: 'members', of: [1], count: 'running' } },
          holds: (at) => members(at).join() === '1,2,3,4' && running(at) === 2,
        }),
        defineStep('stuck', on.rule('acceptCommand', 1), 'D§4.1', {
          question: 'replace-member',
          about: { client: true, messages: false, claim: { type: 'members', of: [1], count: 'running' } },
          holds: (at) => at.server(1).commitIndex < at.server(1).log.index && running(at) < at.majority,
        }),
      ],
    },
    {
      scenario: removeBeforeAddScenario,
      steps: [
        defineStep('removed', on.commit(3, 1), 'D§4.1', {
          part: 'remove',
          facts: (at) => ({ count: count(at).count, dead: fact.servers(3) }),
          about: { servers: [3], claim: { type: 'members', of: [1], count: 'running' } },
          holds: (at) => members(at).join() === '1,2' && at.crashed.join() === '3',
        }),
        defineStep('joined', on.commit(4, 1), 'D§4.1', {
          question: 'dead-members',
          facts: (at) => ({ ...count(at), fresh: fact.servers(4) }),
          about: { servers: [4], claim: { type: 'members', of: [1], count: 'running' } },
          holds: (at) => members(at).join() === '1,2,4' && at.majority === 2,
        }),
        defineStep('goes-on', on.commit(5, 1), 'D§4.1', {
          question: 'replace-member',
          facts: () => ({ fresh: fact.servers(4) }),
          about: { servers: [4], client: true, claim: { type: 'members', of: [1], count: 'running' } },
          holds: (at) => at.crashed.join() === '3,4' && at.value(1, 'x') === '2',
        }),
      ],
    },
    {
      scenario: { ...allMembersLeaveScenario, id: null, run: S3_ASKS_FIRST },
      stopsGracefully: true,
      without: ['indexes'],
      steps: [
        defineStep('leaves', on.commit(3, 1), 'D§4.1', {
          part: 'leave',
          question: 'leave-or-fail',
          facts: () => ({ gone: fact.servers(3) }),
          about: { servers: [3], claim: { type: 'members', of: [1], count: 'running' } },
          holds: (at) => members(at).join() === '1,2' && at.crashed.length === 0,
        }),
        defineStep('alone', on.commit(5, 1), 'D§4.1', {
          facts: () => ({ gone: fact.servers(2) }),
          about: { servers: [2, 1], claim: { type: 'members', of: [1], count: 'running' } },
          holds: (at) => members(at).join() === '1' && at.value(1, 'x') === '2' && at.holders(5, 1).join() === '1',
        }),
        defineStep('last', on.action('crash', 1), 'D§4.1', {
          ...WITH_LOGS,
          facts: () => ({ last: fact.servers(1) }),
          about: { servers: [1], variables: ['configuration'] },
          holds: (at) => at.crashed.length === 3 && at.ids.every((id) => members(at, id).length === id),
        }),
        defineStep('back', on.action('restart', 2), 'D§4.1', {
          ...WITH_LOGS,
          facts: () => ({ one: fact.servers(2), absent: fact.servers(1) }),
          about: { servers: [2, 1], variables: ['configuration'] },
          holds: (at) => members(at, 2).join() === '1,2' && at.crashed.includes(1),
        }),
        defineStep('strangers', on.electionStart(3), 'D§4.1', {
          ...WITH_LOGS,
          question: 'leave-or-fail',
          facts: () => ({ one: fact.servers(2), other: fact.servers(3) }),
          about: { servers: [2, 3], variables: ['configuration'] },
          holds: (at) => at.candidates.join() === '2,3' && !members(at, 2).includes(3),
        }),
        defineStep('behind', on.rule('refuseStaleLog', 2), 'D§4.1, §5.4.1', {
          ...WITH_LOGS,
          shows: ['logs', 'indexes', 'verdicts'],
          question: 'leave-or-fail',
          tryAt: 'dead',
          facts: () => ({ one: fact.servers(2), other: fact.servers(3), absent: fact.servers(1) }),
          about: { servers: [3, 2, 1], cells: [logCells([2], 3)], variables: ['configuration'] },
          holds: (at) => at.crashed.join() === '1' && `${at.log(3)} ${at.log(2)}` === '1,1 1,1,1',
        }),
      ],
    },
  ],
};

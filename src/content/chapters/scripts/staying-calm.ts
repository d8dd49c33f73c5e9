import {
  checkQuorumScenario,
  failedTransferScenario,
  leadershipTransferScenario,
  noPreVoteScenario,
  preVoteScenario,
  prioritiesScenario,
  removedServerScenario,
} from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import { defineStep, logCells } from '../step-builders';

export const chapter: Chapter = {
  id: 'staying-calm',
  basics: 'tour/five',
  logs: false,
  acts: [
    {
      scenario: noPreVoteScenario,
      steps: [
        defineStep('cut', on.action('isolate'), '§5.2; D§9.6', {
          part: 'returns',
          facts: () => ({ away: fact.servers(5) }),
          about: { servers: [5] },
          holds: (at) => at.isPartitioned(5, 1) && at.leaders.join() === '1' && !at.isPartitioned(1, 4),
        }),
        defineStep(
          'grows',
          on.allOf(
            on.rule('electAgain', 5),
            on.condition(({ hosts }) => hosts[4].server.currentTerm === 5),
          ),
          '§5.2; D§9.6',
          {
            about: { servers: [5], timers: true },
            holds: (at) =>
              at.server(5).currentTerm === 5 && at.server(1).currentTerm === 1 && at.leaders.join() === '1',
          },
        ),
        defineStep(
          'back',
          on.allOf(
            on.send('RequestVote', 5),
            on.condition(({ network }) => !network.isolated[4]),
          ),
          '§5.4.1; D§9.6',
          {
            aside: true,
            pause: 'midway',
            about: { servers: [5], cells: [logCells([1], 2)] },
            stage: 'logs',
            holds: (at) => at.server(5).log.index === 1 && at.log(1).length === 2 && !at.isPartitioned(5, 1),
          },
        ),
        defineStep('deposed', on.rule('leaderStepsDown', 1), '§5.1; D§9.6', {
          about: { servers: [1] },
          holds: (at) => at.leaders.length === 0 && at.server(1).currentTerm === 6 && at.server(1).role === 'follower',
        }),
        defineStep('again', on.elected(3), '§5.2; D§9.6', {
          aside: true,
          tryAt: 'cut',
          facts: () => ({ rival: fact.servers(4) }),
          about: { servers: [3, 4] },
          holds: (at) => at.leaders.join() === '3' && at.candidates.join() === '4' && at.server(4).currentTerm === 7,
        }),
      ],
    },
    {
      scenario: preVoteScenario,
      steps: [
        defineStep('ask', on.rule('askPreVote', 5), 'D§9.6', {
          part: 'prevote',
          about: { servers: [5] },
          shows: ['tallies'],
          holds: (at) =>
            at.server(5).role === 'precandidate' && at.server(5).currentTerm === 1 && at.server(5).options.preVote,
        }),
        defineStep(
          'would',
          on.allOf(
            on.send('PreVote', 5),
            on.condition(({ network }) => !network.isolated[4]),
          ),
          'D§9.6',
          {
            pause: 'midway',
            about: { servers: [5] },
            holds: (at) => at.flights('PreVote').length === 4 && !at.isPartitioned(5, 1) && at.term === 1,
          },
        ),
        defineStep('refuse', on.rule('refusePreVote', 3), 'D§9.6', {
          about: { servers: [5, 3], messages: true },
          holds: (at) => at.term === 1 && at.server(3).leader === 1 && at.server(3).log.index > at.server(5).log.index,
        }),
        defineStep('calm', on.rule('yieldToLeader', 5), 'D§9.6', {
          about: { servers: [5] },
          holds: (at) => at.server(5).role === 'follower' && at.leaders.join() === '1' && at.term === 1,
        }),
      ],
    },
    {
      scenario: removedServerScenario,
      steps: [
        defineStep('removed', on.commit(2, 1), 'D§4.2.3', {
          part: 'removed',
          facts: () => ({ gone: fact.servers(4) }),
          about: { servers: [4] },
          holds: (at) =>
            at.server(1).configuration.voters.length === 3 && at.server(4).configuration.voters.length === 4,
        }),
        defineStep('stray', on.send('RequestVote', 4), 'D§4.2.3', {
          aside: true,
          pause: 'midway',
          about: { servers: [4] },
          holds: (at) => at.flights('RequestVote').length === 3 && at.leaders.join() === '1',
        }),
        defineStep('ignore', on.rule('ignoreWhileLed', 1), '§6; D§4.2.3', {
          facts: (at) => ({ gone: fact.servers(4), raised: fact.number(at.server(4).currentTerm) }),
          about: { servers: [4, 1] },
          shows: ['verdicts'],
          holds: (at) =>
            at.server(1).role === 'leader' && at.server(1).currentTerm === 1 && at.server(4).currentTerm === 2,
        }),
      ],
    },
    {
      scenario: checkQuorumScenario,
      steps: [
        defineStep('deaf', ({ action }) => action?.type === 'cut' && action.from === 3, 'D§6.2', {
          part: 'quorum',
          about: { servers: [1] },
          holds: (at) => at.cluster.network.cuts.filter((cut) => cut).length === 2 && at.leaders.join() === '1',
        }),
        defineStep('unheard', on.send('AppendEntries', 1), 'D§6.2', {
          aside: true,
          pause: 'midway',
          about: { heartbeats: true, timers: true },
          holds: (at) => at.flights('AppendEntries').length === 2 && at.leaders.join() === '1',
        }),
        defineStep('lost', on.rule('quorumLost', 1), 'D§6.2', {
          about: { servers: [1] },
          holds: (at) => at.leaders.length === 0 && at.server(1).currentTerm === 1 && at.server(1).options.checkQuorum,
        }),
        defineStep('heard', on.elected(3), 'D§6.2', {
          about: { servers: [3] },
          holds: (at) => at.leaders.join() === '3' && at.server(3).votesGranted.toSorted().join() === '2,3',
        }),
      ],
    },
    {
      scenario: leadershipTransferScenario,
      steps: [
        defineStep('begin', on.rule('beginTransfer', 1), 'D§3.10', {
          part: 'transfer',
          pause: 'midway',
          facts: () => ({ heir: fact.servers(3) }),
          about: { servers: [1, 3] },
          holds: (at) => at.server(1).transfer?.to === 3 && at.server(1).matchIndex[3] === at.server(1).log.index,
        }),
        defineStep('hold', on.rule('holdForTransfer', 1), 'D§3.10', {
          aside: true,
          facts: () => ({ heir: fact.servers(3) }),
          about: { servers: [1, 3], client: true },
          shows: ['verdicts'],
          holds: (at) =>
            at.server(1).transfer?.sent === true && at.server(1).log.index === 2 && at.client.pending.length > 0,
        }),
        defineStep('stand', on.rule('electAtOnce', 3), 'D§3.10', {
          aside: true,
          about: { servers: [3] },
          holds: (at) => at.server(3).role === 'candidate' && at.server(1).role === 'leader' && at.term === 2,
        }),
        defineStep('handed', on.elected(3), 'D§3.10', {
          about: { servers: [3] },
          shows: ['tallies'],
          holds: (at) => at.leaders.join() === '3' && at.server(1).votedFor === 3,
        }),
      ],
    },
    {
      scenario: failedTransferScenario,
      steps: [
        defineStep('lose', on.rule('holdForTransfer', 1), 'D§3.10', {
          part: 'fails',
          pause: ms(18),
          facts: () => ({ heir: fact.servers(3) }),
          about: { servers: [3, 1], client: true, messages: false },
          holds: (at) =>
            at.server(1).transfer?.to === 3 && at.isPartitioned(1, 3) && at.flights('TimeoutNow').length === 0,
        }),
        defineStep('abandon', on.rule('abandonTransfer', 1), 'D§3.10', {
          facts: () => ({ heir: fact.servers(3) }),
          about: { servers: [1, 3] },
          shows: ['verdicts'],
          holds: (at) =>
            at.server(1).transfer === null && `${at.leaders} ${at.candidates}` === '1 3' && at.isPartitioned(1, 3),
        }),
      ],
    },
    {
      scenario: prioritiesScenario,
      steps: [
        defineStep('wanted', on.rule('yieldToPriority', 1), 'D§3.10', {
          part: 'wanted',
          facts: () => ({ heir: fact.servers(3) }),
          about: { servers: [3, 1], messages: true },
          holds: (at) => {
            const { priorities } = at.server(1).options;
            return priorities[2] > priorities[0] && at.server(1).transfer?.to === 3;
          },
        }),
        defineStep('never', on.rule('stayQuiet', 5), 'D§3.10', {
          tryAt: 'again',
          about: { servers: [5, 3] },
          shows: ['verdicts'],
          holds: (at) =>
            at.leaders.join() === '3' &&
            at.server(5).options.priorities[4] === 0 &&
            at.server(3).votesGranted.includes(5) &&
            at.server(5).role === 'follower',
        }),
      ],
    },
  ],
};

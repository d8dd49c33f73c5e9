import type { ServerId } from '../../../engine/cluster-model';
import { MILLISECOND } from '../../../engine/sim';
import { electionScenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, serverHighlightTarget } from '../step-builders';

/** Running servers by the time left on their election timers, least first. */
function byTimer(at: ClusterAtStep): ServerId[] {
  return at.ids
    .filter((id) => at.host(id).status === 'up')
    .sort((a, b) => at.host(a).electionAt - at.host(b).electionAt);
}

const left = (at: ClusterAtStep, id: ServerId) => Math.round((at.host(id).electionAt - at.time) / MILLISECOND);
const votes = (at: ClusterAtStep, id: ServerId) => at.server(id).votesGranted.length;

export const chapter: Chapter = {
  id: 'leader-election',
  showsAll: true,
  logs: false,
  client: false,
  acts: [
    {
      scenario: electionScenario,
      steps: [
        defineStep('timers', on.electionStart(), '§5.2', {
          part: 'timeout',
          pause: ms(-60),
          facts: (at) => ({
            first: fact.servers(byTimer(at)[0]),
            left: fact.number(left(at, byTimer(at)[0])),
          }),
          about: { servers: [4], timers: true },
          holds: (at) => at.leaders.length === 0 && new Set(at.ids.map((id) => at.host(id).electionAt)).size === 5,
          point: (at) => ({ type: 'server', id: byTimer(at)[0] }),
        }),
        defineStep('timeout', on.electionStart(4), '§5.2', {
          about: { servers: [4], timers: true },
          without: ['verdicts'],
          holds: (at) => at.server(4).votedFor === 4 && at.server(4).leader === null,
          point: serverHighlightTarget(4),
        }),
        defineStep('requests', on.send('RequestVote', 4), '§5.2', {
          part: 'votes',
          pause: 'midway',
          facts: (at) => ({
            candidate: fact.servers(4),
            count: fact.count(at.flights('RequestVote').length),
            votes: fact.count(votes(at, 4)),
          }),
          about: { servers: [4] },
          holds: (at) => at.flights('RequestVote').length === 4 && at.candidates.join() === '4' && votes(at, 4) === 1,
        }),
        defineStep('vote', on.rule('grantVote'), '§5.2', {
          facts: () => ({ candidate: fact.servers(4) }),
          about: { servers: [5, 4] },
          holds: (at) => at.transition.before?.votedFor === null && at.voters(4).length === 2,
          point: (at) => ({ type: 'server', id: at.transition.server ?? 1 }),
        }),
        defineStep('disk', on.send('RequestVoteResponse'), 'Figure 2, State; §5.2', {
          pause: 'midway',
          about: { servers: [5], disk: true },
          holds: (at) => {
            const voter = at.transition.server ?? 0;
            return at.transition.kind === 'diskWrite' && at.host(voter).durable.votedFor === 4;
          },
          point: (at) => ({ type: 'message', key: at.flights('RequestVoteResponse')[0].key }),
        }),
        defineStep('counted', on.rule('countVote', 4), '§5.2', {
          facts: (at) => ({
            votes: fact.count(votes(at, 4)),
            flying: fact.count(at.flights('RequestVoteResponse', { to: 4 }).length),
          }),
          about: { messages: true, servers: [4] },
          holds: (at) => votes(at, 4) === 2 && at.majority === 3 && at.server(4).role === 'candidate',
          point: serverHighlightTarget(4),
        }),
        defineStep('wins', on.elected(4), '§5.2', {
          facts: (at) => ({ votes: fact.count(votes(at, 4)) }),
          about: { servers: [4] },
          holds: (at) => votes(at, 4) === at.majority && at.flights('RequestVoteResponse', { to: 4 }).length === 2,
          point: serverHighlightTarget(4),
        }),
        defineStep('announce', on.send('AppendEntries', 4), '§5.2, §8', {
          part: 'leader',
          pause: 'midway',
          about: { servers: [4] },
          holds: (at) => at.flights('AppendEntries', { from: 4 }).length === 4 && at.log(4).join() === '1',
        }),
        defineStep('reset', on.receive('AppendEntries'), '§5.2', {
          about: { servers: [1], timers: true },
          holds: (at) => at.host(at.transition.server ?? 0).electionSetAt === at.time && at.leaders.join() === '4',
          point: (at) => ({ type: 'server', id: at.transition.server ?? 1 }),
        }),
        defineStep('heartbeat', on.allOf(on.send('AppendEntries', 4), on.rule('heartbeat')), '§5.2', {
          pause: 'midway',
          facts: (at) => ({ interval: fact.number(at.cluster.timing.heartbeat / MILLISECOND) }),
          about: { servers: [4], heartbeats: true },
          holds: (at) =>
            at.cluster.timing.heartbeat < at.cluster.timing.electionMin &&
            at
              .flights('AppendEntries', { from: 4 })
              .every(({ packet }) => 'entries' in packet && !packet.entries.length),
        }),
        defineStep('crash', on.action('crash', 4), '§5.2', {
          part: 'crash',
          facts: () => ({ dead: fact.servers(4) }),
          about: { servers: [4] },
          holds: (at) => at.crashed.join() === '4' && at.leaders.length === 0 && at.candidates.length === 0,
          point: serverHighlightTarget(4),
        }),
        defineStep('silence', on.electionStart(), '§5.2', {
          pause: ms(-30),
          facts: (at) => {
            const [first, second] = byTimer(at);
            return {
              first: fact.servers(first),
              left: fact.number(left(at, first)),
              second: fact.servers(second),
              more: fact.number(left(at, second) - left(at, first)),
            };
          },
          about: { servers: [1, 2], timers: true },
          holds: (at) => at.leaders.length + at.candidates.length === 0 && at.flights('AppendEntries').length === 0,
          point: (at) => ({ type: 'server', id: byTimer(at)[0] }),
        }),
        defineStep('both', on.electionStart(2), '§5.2', {
          facts: () => ({ first: fact.servers(1) }),
          about: { messages: true, servers: [1, 2] },
          holds: (at) =>
            at.candidates.join() === '1,2' &&
            at.server(1).currentTerm === at.server(2).currentTerm &&
            at.flights('RequestVote', { from: 1, to: 2 }).length === 1,
          point: serverHighlightTarget(2),
        }),
        defineStep('second', on.rule('refuseSecondVote', 3), '§5.2', {
          facts: (at) => ({ chosen: fact.servers(at.server(3).votedFor ?? 0), late: fact.servers(2) }),
          about: { servers: [2, 3, 1] },
          holds: (at) => at.server(3).votedFor === 1 && at.transition.flight?.packet.from === 2,
          point: serverHighlightTarget(3),
        }),
        defineStep('wins-again', on.elected(1), '§5.2', {
          facts: (at) => ({
            votes: fact.count(votes(at, 1)),
            other: fact.servers(2),
            own: fact.count(votes(at, 2)),
          }),
          about: { servers: [1, 2] },
          holds: (at) => votes(at, 1) === 3 && votes(at, 2) === 1,
          point: serverHighlightTarget(1),
        }),
        defineStep('yields', on.rule('yieldToLeader', 2), '§5.2', {
          about: { servers: [2, 1] },
          holds: (at) => at.server(2).role === 'follower' && at.leaders.join() === '1' && at.candidates.length === 0,
          point: serverHighlightTarget(2),
        }),
      ],
    },
  ],
};

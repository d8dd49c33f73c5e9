import { MILLISECOND } from '../../../engine/sim';
import { splitVoteScenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, serverHighlightTarget } from '../step-builders';

const votes = (at: ClusterAtStep, id: number) => at.server(id).votesGranted.length;

/** Matches once S2 and S4 have received all the responses that they'll get in a term. */
const answered = (term: number) =>
  on.condition(({ hosts }) =>
    [hosts[1], hosts[3]].every(({ server }) => server.currentTerm === term && server.votesRefused.length === 2),
  );

const tie = (at: ClusterAtStep) =>
  at.candidates.join() === '2,4' && votes(at, 2) === 2 && votes(at, 4) === 2 && at.majority === 3;

export const chapter: Chapter = {
  id: 'split-votes',
  showsAll: true,
  logs: false,
  client: false,
  acts: [
    {
      scenario: splitVoteScenario,
      steps: [
        defineStep('crash', on.action('crash', 1), '§5.2', {
          part: 'tie',
          facts: (at) => ({ dead: fact.servers(1), left: fact.count(at.ids.length - at.crashed.length) }),
          about: { servers: [1] },
          holds: (at) => at.crashed.join() === '1' && at.candidates.length + at.leaders.length === 0 && at.term === 1,
          point: serverHighlightTarget(1),
        }),
        defineStep('both', on.electionStart(4), '§5.2', {
          facts: (at) => ({ both: fact.servers(...at.candidates) }),
          about: { servers: [2, 4], timers: true },
          holds: (at) => at.candidates.join() === '2,4' && at.candidates.every((id) => at.server(id).votedFor === id),
        }),
        defineStep('crossing', on.send('RequestVote', 4), '§5.2', {
          pause: ms(4),
          facts: () => ({
            a: fact.servers(3),
            forA: fact.servers(2),
            b: fact.servers(5),
            forB: fact.servers(4),
          }),
          about: { messages: true, servers: [3, 2, 5, 4] },
          holds: (at) => at.flights('RequestVote').length === 8 && at.voters(2).length + at.voters(4).length === 2,
        }),
        defineStep('given', on.rule('grantVote', 5), '§5.2', {
          facts: () => ({
            a: fact.servers(3),
            forA: fact.servers(2),
            b: fact.servers(5),
            forB: fact.servers(4),
          }),
          about: { servers: [3, 2, 5, 4] },
          holds: (at) => at.voters(2).join() === '2,3' && at.voters(4).join() === '4,5',
        }),
        defineStep('late', on.rule('refuseSecondVote', 5), '§5.2', {
          facts: (at) => ({ late: fact.servers(2), chosen: fact.servers(at.server(5).votedFor ?? 0) }),
          about: { servers: [2, 5, 4] },
          holds: (at) => at.server(5).votedFor === 4 && at.transition.flight?.packet.from === 2,
          point: serverHighlightTarget(5),
        }),
        defineStep('tie', answered(2), '§5.2', {
          facts: () => ({ both: fact.servers(2, 4), votes: fact.count(2), dead: fact.servers(1) }),
          about: { servers: [2, 4, 1] },
          holds: (at) => tie(at) && at.crashed.join() === '1' && at.flights('RequestVoteResponse').length === 0,
        }),
        defineStep('wait', on.electionStart(4), '§5.2', {
          part: 'again',
          pause: ms(-90),
          facts: () => ({ both: fact.servers(2, 4) }),
          about: { servers: [2, 4], timers: true },
          holds: (at) => tie(at) && at.term === 2 && at.host(2).electionAt !== at.host(4).electionAt,
        }),
        defineStep('again', on.electionStart(2), '§5.2', {
          facts: (at) => ({
            first: fact.servers(4),
            gap: fact.number(Math.round((at.host(2).electionSetAt - at.host(4).electionSetAt) / MILLISECOND)),
          }),
          about: { servers: [2, 4] },
          holds: (at) =>
            at.candidates.join() === '2,4' && at.server(2).currentTerm === 3 && at.server(4).currentTerm === 3,
          point: serverHighlightTarget(2),
        }),
        defineStep('tie-again', answered(3), '§5.2', {
          facts: () => ({ votes: fact.count(2) }),
          holds: (at) => tie(at) && at.leaders.length === 0 && at.ids.every((id) => at.log(id).join() === '1'),
        }),
        defineStep('first', on.electionStart(3), '§5.2', {
          part: 'settled',
          facts: (at) => {
            const next = Math.min(...[2, 4, 5].map((id) => at.host(id).electionAt));
            return { lead: fact.number(Math.round((next - at.time) / MILLISECOND)) };
          },
          about: { servers: [3, 5] },
          holds: (at) => at.server(3).currentTerm === 4 && [2, 4, 5].every((id) => at.server(id).currentTerm === 3),
          point: serverHighlightTarget(3),
        }),
        defineStep('votes', on.rule('grantVote', 4), '§5.1, §5.2', {
          facts: () => ({ both: fact.servers(2, 4), candidate: fact.servers(3) }),
          about: { servers: [3, 2, 4] },
          holds: (at) => at.voters(3).join() === '2,3,4' && at.candidates.join() === '3',
          point: serverHighlightTarget(4),
        }),
        defineStep('too-late', on.electionStart(5), '§5.2', {
          facts: () => ({ voters: fact.servers(2, 4) }),
          about: { servers: [5, 2, 4] },
          holds: (at) =>
            at.server(5).currentTerm === 4 && [2, 4].every((id) => at.server(id).votedFor === 3) && at.term === 4,
          point: serverHighlightTarget(5),
        }),
        defineStep('wins', on.elected(3), '§5.2', {
          facts: (at) => ({ votes: fact.count(votes(at, 3)) }),
          about: { servers: [3] },
          holds: (at) => at.leaders.join() === '3' && votes(at, 3) === 3,
          point: serverHighlightTarget(3),
        }),
        defineStep('end', on.rule('yieldToLeader', 5), '§5.2, §9.3', {
          about: { servers: [5, 3] },
          holds: (at) => at.server(5).role === 'follower' && at.leaders.join() === '3' && at.candidates.length === 0,
        }),
      ],
    },
  ],
};

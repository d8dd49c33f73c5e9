import { termsAsClockScenario } from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import { defineStep, serverHighlightTarget } from '../step-builders';

/** Matches once S2 is reconnected and S3 is the leader. */
const isBack = on.condition(({ network, hosts }) => !network.isolated[1] && hosts[2].server.role === 'leader');

export const chapter: Chapter = {
  id: 'terms-and-roles',
  showsAll: true,
  logs: false,
  client: false,
  knows: ['role', 'message', 'vote'],
  acts: [
    {
      scenario: termsAsClockScenario,
      steps: [
        defineStep('quiet', on.start, '§5.1, §5.2', {
          part: 'roles',
          introduces: ['timer'],
          about: { timers: true },
          holds: (at) => at.term === 0 && at.ids.every((id) => at.server(id).role === 'follower'),
        }),
        defineStep('candidate', on.electionStart(2), '§5.2', {
          introduces: ['term'],
          about: { servers: [2], timers: true },
          without: ['verdicts'],
          holds: (at) => at.candidates.join() === '2' && at.server(2).votedFor === 2 && at.leaders.length === 0,
          point: serverHighlightTarget(2),
        }),
        defineStep('requests', on.send('RequestVote', 2), '§5.1', {
          pause: 'midway',
          facts: (at) => ({ count: fact.count(at.flights('RequestVote').length) }),
          about: { servers: [2] },
          holds: (at) =>
            at.flights('RequestVote').length === 4 &&
            at.flights('RequestVote').every(({ packet }) => 'term' in packet && packet.term === at.term),
        }),
        defineStep('adopts', on.rule('adoptNewerTerm'), '§5.1', {
          facts: (at) => ({ old: fact.number(at.transition.before?.currentTerm ?? -1) }),
          about: { servers: [1] },
          holds: (at) => at.transition.after?.currentTerm === 1 && at.transition.before?.currentTerm === 0,
          point: (at) => ({ type: 'server', id: at.transition.server ?? 1 }),
        }),
        defineStep('leader', on.elected(2), '§5.2', {
          facts: (at) => ({ votes: fact.count(at.server(2).votesGranted.length) }),
          about: { servers: [2] },
          holds: (at) => at.leaders.join() === '2' && at.server(2).votesGranted.length === at.majority,
          point: serverHighlightTarget(2),
        }),
        defineStep('cut', on.action('isolate', 2), '§5.2', {
          part: 'clock',
          about: { servers: [2] },
          holds: (at) => at.leaders.join() === '2' && at.ids.every((id) => id === 2 || at.isPartitioned(2, id)),
          point: serverHighlightTarget(2),
        }),
        defineStep('next', on.electionStart(3), '§5.1, §5.2', {
          about: { servers: [3], timers: true },
          holds: (at) => at.server(3).currentTerm === 2 && at.server(2).currentTerm === 1,
          point: serverHighlightTarget(3),
        }),
        defineStep('two', on.elected(3), '§5.1', {
          facts: (at) => ({
            old: fact.servers(at.leaders[1]),
            oldTerm: fact.number(at.server(at.leaders[1]).currentTerm),
          }),
          about: { servers: [3, 2] },
          holds: (at) => at.leaders.join() === '3,2' && at.server(3).currentTerm === 2,
          point: serverHighlightTarget(3),
        }),
        defineStep('back', on.allOf(on.send('AppendEntries', 2), isBack), '§5.1', {
          part: 'yield',
          pause: 'midway',
          facts: (at) => ({ old: fact.servers(2), oldTerm: fact.number(at.server(2).currentTerm) }),
          about: { servers: [2], heartbeats: true },
          holds: (at) =>
            !at.isPartitioned(2, 3) &&
            at.flights('AppendEntries', { from: 2 }).length === 4 &&
            at.server(2).role === 'leader',
          point: (at) => ({ type: 'message', key: at.flights('AppendEntries', { from: 2 })[0].key }),
        }),
        defineStep('refuse', on.rule('refuseOlderTerm'), '§5.1', {
          facts: (at) => ({ oldTerm: fact.number(at.server(2).currentTerm) }),
          about: { servers: [4] },
          holds: (at) => at.flights('AppendEntriesResponse', { to: 2 }).length > 0 && at.server(2).role === 'leader',
          point: (at) => ({ type: 'server', id: at.transition.server ?? 1 }),
        }),
        defineStep('down', on.rule('leaderStepsDown', 2), '§5.1', {
          about: { servers: [2] },
          holds: (at) =>
            at.transition.before?.role === 'leader' &&
            at.server(2).role === 'follower' &&
            at.transition.flight?.packet.type === 'AppendEntriesResponse',
          point: serverHighlightTarget(2),
        }),
        defineStep('end', on.receive('AppendEntries', 2, 3), '§5.1', {
          about: { servers: [3] },
          holds: (at) => at.leaders.join() === '3' && at.ids.every((id) => at.server(id).currentTerm === 2),
        }),
      ],
    },
  ],
};

import { MILLISECOND } from '../../../engine/sim';
import { slowDiskLongTimeoutsScenario, slowDiskScenario, slowFollowerScenario } from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter, StepCaptionValue } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep } from '../step-builders';

const diskOf = (at: ClusterAtStep, id: number): number => Math.round(at.host(id).disk.max / MILLISECOND);
const isSlow = (at: ClusterAtStep, id: number): boolean => diskOf(at, id) === 400;
/** How long the client has been waiting, in milliseconds. */
const waited = (at: ClusterAtStep): StepCaptionValue =>
  fact.number(Math.round((at.time - at.cluster.clients[0].pending[0].invokedAt) / MILLISECOND));
/** Servers that this leader knows to store an entry, including itself. */
const known = (at: ClusterAtStep, id: number, index: number) =>
  at.ids.filter((other) => at.server(id).matchIndex[other] >= index);

export const chapter: Chapter = {
  id: 'slow-disks',
  basics: 'tour/raft',
  logs: false,
  acts: [
    {
      scenario: slowDiskScenario,
      steps: [
        defineStep('slow', on.action('setDisk', 1), '§5.6', {
          part: 'leader',
          facts: (at) => ({ ms: fact.number(diskOf(at, 1)) }),
          about: { servers: [1], disk: true },
          holds: (at) => at.leaders.join() === '1' && isSlow(at, 1) && at.term === 1,
        }),
        defineStep(
          'waits',
          on.allOf(
            on.rule('heartbeatsWait', 1),
            on.condition(({ hosts }) => hosts[0].disk.max > 100 * MILLISECOND),
          ),
          'D§10.2.1',
          {
            question: 'etcd-slow-disk',
            about: { servers: [1], disk: true, timers: true },
            holds: (at) => at.host(1).writeDoneAt > at.time && at.flights('AppendEntries', { from: 1 }).length === 0,
          },
        ),
        defineStep('stands', on.electionStart(4), '§5.2', {
          aside: true,
          facts: () => ({ old: fact.servers(1) }),
          about: { servers: [4, 1], timers: true },
          holds: (at) => at.leaders.join() === '1' && at.candidates.join() === '4' && at.host(1).writeDoneAt > at.time,
        }),
        defineStep('replaced', on.rule('yieldToLeader', 2), '§5.2', {
          question: 'etcd-slow-disk',
          facts: () => ({ old: fact.servers(1) }),
          about: { servers: [4, 1], disk: true },
          holds: (at) => at.leaders.join() === '4,1' && at.candidates.length === 0 && at.crashed.length === 0,
        }),
        defineStep('late', on.rule('refuseOlderTerm', 4), '§5.1', {
          question: 'late-heartbeat',
          facts: () => ({ old: fact.servers(1) }),
          about: { servers: [1, 4], heartbeats: true },
          holds: (at) => at.transition.flight?.packet.from === 1 && at.leaders.join() === '4,1',
        }),
        defineStep('down', on.rule('leaderStepsDown', 1), '§5.1', {
          about: { servers: [1], disk: true },
          holds: (at) => at.leaders.join() === '4' && isSlow(at, 1),
        }),
      ],
    },
    {
      scenario: slowFollowerScenario,
      steps: [
        defineStep('follower', on.commit(2, 1), '§5.3', {
          part: 'follower',
          about: { servers: [5], disk: true, client: true, claim: { type: 'members', of: [1], count: 2 } },
          holds: (at) => isSlow(at, 5) && known(at, 1, 2).length >= at.majority && at.host(5).writeDoneAt > at.time,
        }),
        defineStep('blame', on.commit(3, 1), '§5.3', {
          aside: true,
          question: 'late-heartbeat',
          facts: () => ({ slow: fact.servers(5) }),
          about: { servers: [5], disk: true },
          holds: (at) => isSlow(at, 5) && at.leaders.join() === '1' && at.term === 1 && at.server(1).matchIndex[5] < 2,
        }),
      ],
    },
    {
      scenario: slowDiskLongTimeoutsScenario,
      steps: [
        defineStep('patient', on.commit(2, 1), '§5.6', {
          part: 'cure',
          facts: (at) => ({ ms: waited(at) }),
          about: { servers: [1], disk: true, client: true, timers: true },
          holds: (at) =>
            isSlow(at, 1) && at.leaders.join() === '1' && at.cluster.timing.electionMin > 5 * at.host(1).disk.max,
        }),
        defineStep('hand-over', on.elected(3), 'D§3.10', {
          facts: () => ({ old: fact.servers(1) }),
          about: { servers: [3, 1] },
          holds: (at) => at.leaders.join() === '3' && isSlow(at, 1) && !isSlow(at, 3),
        }),
        defineStep('quick', on.commit(4, 3), '§5.6', {
          question: 'etcd-slow-disk',
          tryAt: 'follower',
          facts: (at) => ({ ms: waited(at), old: fact.servers(1) }),
          about: { servers: [3, 1], client: true },
          holds: (at) => isSlow(at, 1) && at.leaders.join() === '3' && at.value(3, 'x') === '2',
        }),
      ],
    },
  ],
};

import { MILLISECOND } from '../../../engine/sim';
import { slowDiskLongTimeoutsScenario, slowDiskScenario, slowFollowerScenario } from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter, StepCaptionValue } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, serverHighlightTarget } from '../step-builders';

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
  logs: true,
  client: false,
  // No caption mentions an index, and the disk's long label needs the space between the rows.
  without: ['indexes'],
  acts: [
    {
      scenario: slowDiskScenario,
      steps: [
        defineStep('slow', on.action('setDisk', 1), '§5.6', {
          part: 'leader',
          facts: (at) => ({ ms: fact.number(diskOf(at, 1)) }),
          about: { servers: [1], disk: true },
          holds: (at) => at.leaders.join() === '1' && isSlow(at, 1) && at.term === 1,
          point: serverHighlightTarget(1),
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
            about: { servers: [1], disk: true, heartbeats: true },
            holds: (at) => at.host(1).writeDoneAt > at.time && at.flights('AppendEntries', { from: 1 }).length === 0,
            point: serverHighlightTarget(1),
          },
        ),
        defineStep('stands', on.electionStart(4), '§5.2', {
          facts: () => ({ old: fact.servers(1) }),
          about: { servers: [4, 1] },
          holds: (at) => at.leaders.join() === '1' && at.candidates.join() === '4' && at.host(1).writeDoneAt > at.time,
          point: serverHighlightTarget(4),
        }),
        defineStep('replaced', on.elected(4), '§5.2', {
          question: 'etcd-slow-disk',
          facts: () => ({ old: fact.servers(1) }),
          about: { servers: [4, 1], messages: false },
          holds: (at) => at.leaders.join() === '4,1' && at.crashed.length === 0,
          point: serverHighlightTarget(4),
        }),
        defineStep('late', on.rule('refuseOlderTerm', 4), '§5.1', {
          question: 'late-heartbeat',
          facts: () => ({ old: fact.servers(1) }),
          about: { servers: [1, 4], heartbeats: true },
          holds: (at) => at.transition.flight?.packet.from === 1 && at.leaders.join() === '4,1',
          point: serverHighlightTarget(4),
        }),
        defineStep('down', on.rule('leaderStepsDown', 1), '§5.1', {
          about: { servers: [1], disk: true, messages: false },
          holds: (at) => at.leaders.join() === '4' && isSlow(at, 1),
          point: serverHighlightTarget(1),
        }),
      ],
    },
    {
      scenario: slowFollowerScenario,
      steps: [
        defineStep('follower', on.commit(2, 1), '§5.3', {
          part: 'follower',
          facts: (at) => ({ slow: fact.servers(5), known: fact.servers(...known(at, 1, 2)) }),
          about: { servers: [5, 1, 3, 4], disk: true, client: true },
          holds: (at) => isSlow(at, 5) && known(at, 1, 2).length >= at.majority && at.host(5).writeDoneAt > at.time,
          point: serverHighlightTarget(5),
        }),
        defineStep('blame', on.commit(3, 1), '§5.3', {
          question: 'late-heartbeat',
          facts: () => ({ slow: fact.servers(5) }),
          about: { servers: [5, 1], disk: true, heartbeats: true },
          holds: (at) => isSlow(at, 5) && at.leaders.join() === '1' && at.term === 1 && at.server(1).matchIndex[5] < 2,
          point: serverHighlightTarget(1),
        }),
      ],
    },
    {
      scenario: slowDiskLongTimeoutsScenario,
      steps: [
        defineStep('patient', on.commit(2, 1), '§5.6', {
          part: 'cure',
          facts: (at) => ({ ms: waited(at) }),
          about: { servers: [1], disk: true, client: true },
          holds: (at) =>
            isSlow(at, 1) && at.leaders.join() === '1' && at.cluster.timing.electionMin > 5 * at.host(1).disk.max,
          point: serverHighlightTarget(1),
        }),
        defineStep('hand-over', on.elected(3), 'D§3.10', {
          facts: () => ({ old: fact.servers(1) }),
          about: { servers: [3, 1], disk: true },
          holds: (at) => at.leaders.join() === '3' && isSlow(at, 1) && !isSlow(at, 3),
          point: serverHighlightTarget(3),
        }),
        defineStep('quick', on.commit(4, 3), '§5.6', {
          tryAt: 'follower',
          question: 'etcd-slow-disk',
          facts: (at) => ({ ms: waited(at) }),
          about: { servers: [3], client: true },
          holds: (at) => at.leaders.join() === '3' && at.value(3, 'x') === '2',
          point: serverHighlightTarget(3),
        }),
      ],
    },
  ],
};

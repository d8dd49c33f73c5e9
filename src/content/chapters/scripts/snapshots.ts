import { entriesBetween, entryAt, type ServerId } from '../../../engine/cluster-model';
import { snapshotLastIndex } from '../../../engine/raft';
import { entryAfterSnapshotKeptScenario, installSnapshotScenario, logsGrowScenario } from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells } from '../step-builders';

const x = (at: ClusterAtStep, id: ServerId) => fact.text(at.value(id, 'x') ?? '');
/** The index of the last entry that a server has discarded. */
const base = (at: ClusterAtStep, id: ServerId) => snapshotLastIndex(at.server(id));
/** Number of entries still in a server's log. */
const held = (at: ClusterAtStep, id: ServerId) => {
  const { log } = at.server(id);
  return entriesBetween(log, base(at, id) + 1, log.index).length;
};
const snapshotFlight = (at: ClusterAtStep) => at.flights('InstallSnapshot')[0];
const sent = (at: ClusterAtStep) => {
  const packet = snapshotFlight(at)?.packet;
  return packet?.type === 'InstallSnapshot' ? packet.lastIncludedIndex : 0;
};

export const chapter: Chapter = {
  id: 'snapshots',
  basics: 'tour-3/grows',
  without: ['terms'],
  acts: [
    {
      scenario: logsGrowScenario,
      steps: [
        defineStep('grow', on.commit(4, 1), '§7', {
          part: 'grow',
          aside: true,
          facts: (at) => ({ value: x(at, 1), length: fact.count(held(at, 1)) }),
          about: { cells: [logCells([1], 1, 4)], value: true },
          holds: (at) => held(at, 1) === 4 && at.value(1, 'x') === '3' && at.host(1).store.values.size === 1,
        }),
        defineStep('full', on.append(6, 2), '§7', {
          aside: true,
          about: { value: true },
          holds: (at) => held(at, 1) === 6 && held(at, 2) === 6 && at.host(1).store.values.size === 1,
        }),
        defineStep('take', on.rule('takeSnapshot', 1), '§7', {
          part: 'take',
          aside: true,
          facts: (at) => ({ dropped: fact.count(base(at, 1)) }),
          about: { servers: [1], cells: [logCells([1], 6)], value: true },
          holds: (at) => base(at, 1) === 6 && held(at, 1) === 0 && at.host(1).durable.snapshot === null,
        }),
        defineStep(
          'last',
          on.condition(({ hosts }) => hosts[0].durable.snapshot !== null),
          '§7',
          {
            aside: true,
            about: { cells: [logCells([1], 6)], value: true },
            shows: ['terms'],
            holds: (at) => at.host(1).durable.snapshot?.last.index === 6 && base(at, 2) === 0 && base(at, 3) === 0,
          },
        ),
        defineStep('own', on.rule('takeSnapshot', 3), '§7', {
          aside: true,
          about: { servers: [2, 3], value: true },
          holds: (at) => at.ids.every((id) => base(at, id) === 6) && at.flights('InstallSnapshot').length === 0,
        }),
        defineStep('on', on.append(7, 2), '§7, §5.3', {
          facts: (at) => ({ entry: fact.number(at.server(2).log.index) }),
          about: { cells: [logCells([2], 7)], value: true },
          holds: (at) => base(at, 2) === 6 && held(at, 2) === 1,
        }),
        defineStep('down', on.action('crash', 2), '§7', {
          part: 'restart',
          facts: () => ({ dead: fact.servers(2) }),
          about: { servers: [2], cells: [logCells([2], 6, 7)], value: true },
          holds: (at) =>
            at.crashed.join() === '2' && at.host(2).durable.snapshot?.last.index === 6 && held(at, 2) === 1,
        }),
        defineStep('restart', on.action('restart', 2), '§7', {
          facts: (at) => ({ back: fact.servers(2), value: x(at, 2) }),
          about: { servers: [2], cells: [logCells([2], 6)], value: true },
          holds: (at) => at.server(2).lastApplied === 6 && at.value(2, 'x') === '5' && held(at, 2) === 1,
        }),
        defineStep('applied', on.commit(7, 2), '§7, §5.3', {
          about: { servers: [2], cells: [logCells([2], 7)], value: true },
          holds: (at) => at.ids.every((id) => at.value(id, 'x') === '6') && at.server(2).lastApplied === 7,
        }),
      ],
    },
    {
      scenario: installSnapshotScenario,
      steps: [
        defineStep('behind', on.action('compact'), '§7', {
          part: 'behind',
          aside: true,
          facts: () => ({ late: fact.servers(3) }),
          about: { servers: [3, 1], cells: [logCells([1], 6)] },
          holds: (at) => at.crashed.join() === '3' && at.server(3).log.index === 1 && base(at, 1) === 6,
        }),
        defineStep('send', on.allOf(on.send('InstallSnapshot', 1, 3), on.rule('sendSnapshot', 1)), '§7, Figure 13', {
          pause: 'midway',
          facts: () => ({ late: fact.servers(3) }),
          about: { servers: [3, 1] },
          holds: (at) => at.server(1).nextIndex[3] <= base(at, 1) && sent(at) === 6 && at.crashed.length === 0,
        }),
        defineStep('install', on.rule('installSnapshot', 3), '§7, Figure 13', {
          about: { servers: [3], cells: [logCells([3], 6)] },
          holds: (at) => base(at, 3) === 6 && held(at, 3) === 0 && at.value(3, 'x') === at.value(1, 'x'),
        }),
        defineStep('known', on.receive('InstallSnapshotResponse', 1), '§7, Figure 13', {
          aside: true,
          facts: (at) => ({
            late: fact.servers(3),
            index: fact.number(at.server(1).matchIndex[3]),
            next: fact.number(at.server(1).nextIndex[3]),
          }),
          about: { servers: [1, 3] },
          stage: 'next',
          holds: (at) => at.server(1).matchIndex[3] === 6 && at.server(1).nextIndex[3] === 7,
        }),
        defineStep('usual', on.append(7, 3), '§7, §5.3', {
          aside: true,
          about: { servers: [3], cells: [logCells([3], 7)] },
          holds: (at) => base(at, 3) === 6 && held(at, 3) === 1 && base(at, 2) === 0,
        }),
      ],
    },
    {
      scenario: entryAfterSnapshotKeptScenario,
      steps: [
        defineStep('tail', on.send('InstallSnapshot', 1, 3), '§7, Figure 13', {
          part: 'tail',
          pause: 'midway',
          facts: (at) => ({ other: fact.servers(3), has: fact.number(at.server(3).log.index) }),
          about: { servers: [3, 1], cells: [logCells([3], 5)] },
          holds: (at) => at.server(3).log.index === 5 && sent(at) === 4 && at.server(1).matchIndex[3] < 4,
        }),
        defineStep('stays', on.rule('keepAfterSnapshot', 3), '§7, Figure 13', {
          facts: (at) => ({ kept: fact.number(at.server(3).log.index) }),
          about: { servers: [3], cells: [logCells([3], 4, 5)] },
          holds: (at) =>
            base(at, 3) === 4 &&
            held(at, 3) === 1 &&
            at.server(3).log.index === 5 &&
            entryAt(at.transition.before!.log, 4)?.term === at.log(2)[3],
        }),
        defineStep('late', on.rule('ignoreOldSnapshot', 3), '§7, Figure 13', {
          tryAt: 'applied',
          about: { servers: [3], cells: [logCells([3], 4)] },
          shows: ['verdicts'],
          holds: (at) => at.server(3).commitIndex === 4 && base(at, 3) === 4 && at.cluster.network.cuts.includes(true),
        }),
      ],
    },
  ],
};

import { entriesBetween, type ServerId } from '../../../engine/cluster-model';
import { snapshotLastIndex } from '../../../engine/raft';
import { entryAfterSnapshotKeptScenario, installSnapshotScenario, logsGrowScenario } from '../../scenarios';
import {
  type Chapter,
  countCaptionValue,
  numberCaptionValue,
  serversCaptionValue,
  textCaptionValue,
} from '../chapter-types';
import type { ClusterAtCue } from '../cluster-at-cue';
import {
  cueOnAction,
  cueOnAllOf,
  cueOnCommit,
  cueOnCondition,
  cueOnEntryAppended,
  cueOnReceive,
  cueOnRule,
  cueOnSend,
  defineCue,
  logCells,
  serverHighlightTarget,
} from '../cue-matchers';

const x = (at: ClusterAtCue, id: ServerId) => textCaptionValue(at.value(id, 'x') ?? '');
/** The index of the last entry that a server has discarded. */
const base = (at: ClusterAtCue, id: ServerId) => snapshotLastIndex(at.server(id));
/** Number of entries still in a server's log. */
const held = (at: ClusterAtCue, id: ServerId) => {
  const { log } = at.server(id);
  return entriesBetween(log, base(at, id) + 1, log.index).length;
};
const snapshotFlight = (at: ClusterAtCue) => at.flights('InstallSnapshot')[0];
const sent = (at: ClusterAtCue) => {
  const packet = snapshotFlight(at)?.packet;
  return packet?.type === 'InstallSnapshot' ? packet.lastIncludedIndex : 0;
};

export const chapter: Chapter = {
  id: 'snapshots',
  logs: true,
  client: false,
  stage: 'logs',
  acts: [
    {
      scenario: logsGrowScenario,
      cues: [
        defineCue('grow', cueOnCommit(4, 1), '§7', {
          part: 'grow',
          facts: (at) => ({ value: x(at, 1), length: countCaptionValue(held(at, 1)) }),
          about: { servers: [1], cells: [logCells([1], 1, 4)], client: true },
          holds: (at) => held(at, 1) === 4 && at.value(1, 'x') === '3' && at.host(1).store.values.size === 1,
          point: serverHighlightTarget(1),
        }),
        defineCue('full', cueOnEntryAppended(6, 2), '§7', {
          facts: (at) => ({ length: countCaptionValue(held(at, 1)) }),
          holds: (at) => held(at, 1) === 6 && held(at, 2) === 6 && at.host(1).store.values.size === 1,
        }),
        defineCue('take', cueOnRule('takeSnapshot', 1), '§7', {
          part: 'take',
          facts: (at) => ({ value: x(at, 1), dropped: countCaptionValue(base(at, 1)) }),
          about: { servers: [1], cells: [logCells([1], 6)] },
          holds: (at) => base(at, 1) === 6 && held(at, 1) === 0 && at.host(1).durable.snapshot === null,
          point: serverHighlightTarget(1),
        }),
        defineCue(
          'last',
          cueOnCondition(({ hosts }) => hosts[0].durable.snapshot !== null),
          '§7',
          {
            facts: (at) => ({
              index: numberCaptionValue(at.host(1).durable.snapshot?.last.index ?? 0),
              of: numberCaptionValue(at.host(1).durable.snapshot?.last.term ?? 0),
            }),
            about: { cells: [logCells([1], 6)] },
            holds: (at) => at.host(1).durable.snapshot?.last.index === 6 && base(at, 2) === 0 && base(at, 3) === 0,
            point: serverHighlightTarget(1),
          },
        ),
        defineCue('own', cueOnRule('takeSnapshot', 3), '§7', {
          facts: () => ({ others: serversCaptionValue(2, 3) }),
          about: { servers: [2, 3] },
          holds: (at) => at.ids.every((id) => base(at, id) === 6) && at.flights('InstallSnapshot').length === 0,
        }),
        defineCue('on', cueOnEntryAppended(7, 2), '§7, §5.3', {
          facts: (at) => ({
            index: numberCaptionValue(base(at, 2)),
            entry: numberCaptionValue(at.server(2).log.index),
          }),
          about: { servers: [2], cells: [logCells([2], 6, 7)] },
          holds: (at) => base(at, 2) === 6 && held(at, 2) === 1,
          point: serverHighlightTarget(2),
        }),
        defineCue('restart', cueOnAction('restart', 2), '§7', {
          part: 'restart',
          facts: (at) => ({
            back: serversCaptionValue(2),
            value: x(at, 2),
            entry: numberCaptionValue(at.server(2).log.index),
          }),
          about: { servers: [2], cells: [logCells([2], 6, 7)] },
          holds: (at) => at.server(2).lastApplied === 6 && at.value(2, 'x') === '5' && held(at, 2) === 1,
          point: serverHighlightTarget(2),
        }),
        defineCue('applied', cueOnCommit(7, 2), '§7, §5.3', {
          facts: (at) => ({ value: x(at, 2) }),
          about: { servers: [2], cells: [logCells([2], 7)] },
          holds: (at) => at.ids.every((id) => at.value(id, 'x') === '6') && at.server(2).lastApplied === 7,
          point: serverHighlightTarget(2),
        }),
      ],
    },
    {
      scenario: installSnapshotScenario,
      cues: [
        defineCue('behind', cueOnAction('compact'), '§7', {
          part: 'behind',
          facts: (at) => ({
            late: serversCaptionValue(3),
            has: numberCaptionValue(at.server(3).log.index),
            index: numberCaptionValue(base(at, 1)),
          }),
          about: { servers: [3, 1], cells: [logCells([1], 6), logCells([3], 1)] },
          holds: (at) => at.crashed.join() === '3' && at.server(3).log.index === 1 && base(at, 1) === 6,
          point: serverHighlightTarget(3),
        }),
        defineCue(
          'send',
          cueOnAllOf(cueOnSend('InstallSnapshot', 1, 3), cueOnRule('sendSnapshot', 1)),
          '§7, Figure 13',
          {
            pause: 'midway',
            facts: (at) => ({
              late: serversCaptionValue(3),
              needed: numberCaptionValue(at.server(1).nextIndex[3]),
              index: numberCaptionValue(sent(at)),
            }),
            about: { servers: [3, 1], cells: [logCells([1], 6)] },
            holds: (at) => at.server(1).nextIndex[3] <= base(at, 1) && sent(at) === 6 && at.crashed.length === 0,
            point: (at) => ({ type: 'message', key: snapshotFlight(at).key }),
          },
        ),
        defineCue('install', cueOnRule('installSnapshot', 3), '§7, Figure 13', {
          facts: (at) => ({ index: numberCaptionValue(base(at, 3)), value: x(at, 3) }),
          about: { servers: [3], cells: [logCells([3], 6)] },
          holds: (at) => base(at, 3) === 6 && held(at, 3) === 0 && at.value(3, 'x') === at.value(1, 'x'),
          point: serverHighlightTarget(3),
        }),
        defineCue('known', cueOnReceive('InstallSnapshotResponse', 1), '§7, Figure 13', {
          facts: (at) => ({
            late: serversCaptionValue(3),
            index: numberCaptionValue(at.server(1).matchIndex[3]),
            next: numberCaptionValue(at.server(1).nextIndex[3]),
          }),
          about: { servers: [1, 3], cells: [logCells([1, 3], 6)] },
          holds: (at) => at.server(1).matchIndex[3] === 6 && at.server(1).nextIndex[3] === 7,
          point: serverHighlightTarget(1),
        }),
        defineCue('usual', cueOnEntryAppended(7, 3), '§7, §5.3', {
          about: { servers: [3], cells: [logCells([3], 7)] },
          holds: (at) => base(at, 3) === 6 && held(at, 3) === 1 && base(at, 2) === 0,
          point: serverHighlightTarget(3),
        }),
      ],
    },
    {
      scenario: entryAfterSnapshotKeptScenario,
      cues: [
        defineCue('tail', cueOnSend('InstallSnapshot', 1, 3), '§7, Figure 13', {
          part: 'tail',
          pause: 'midway',
          facts: (at) => ({
            other: serversCaptionValue(3),
            index: numberCaptionValue(sent(at)),
            has: numberCaptionValue(at.server(3).log.index),
          }),
          about: { servers: [3, 1], cells: [logCells([1], 4), logCells([3], 5)] },
          holds: (at) => at.server(3).log.index === 5 && sent(at) === 4 && at.server(1).matchIndex[3] < 4,
          point: (at) => ({ type: 'message', key: snapshotFlight(at).key }),
        }),
        defineCue('stays', cueOnRule('keepAfterSnapshot', 3), '§7, Figure 13', {
          facts: (at) => ({ index: numberCaptionValue(base(at, 3)), kept: numberCaptionValue(at.server(3).log.index) }),
          about: { servers: [3], cells: [logCells([3], 4, 5)] },
          holds: (at) => base(at, 3) === 4 && held(at, 3) === 1 && at.server(3).log.index === 5,
          point: serverHighlightTarget(3),
        }),
        defineCue('late', cueOnRule('ignoreOldSnapshot', 3), '§7, Figure 13', {
          tryAt: 'applied',
          facts: (at) => ({ known: numberCaptionValue(at.server(3).commitIndex) }),
          about: { servers: [3], cells: [logCells([3], 4)] },
          holds: (at) => at.server(3).commitIndex === 4 && base(at, 3) === 4 && at.cluster.network.cuts.includes(true),
          point: serverHighlightTarget(3),
        }),
      ],
    },
  ],
};

import { leaderLostScenario, leaderPartitionedScenario } from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { diagramDecisionTime, diagramLaneStateAt, diagramResponsesTo, type ProtocolDiagram } from '../protocol-diagram';
import { defineDiagramStep, defineStep, logCells, serverHighlightTarget } from '../step-builders';
import {
  paxosCrashDiagram,
  paxosPartitionDiagram,
  twoPhaseCrashDiagram,
  twoPhasePartitionDiagram,
  zabCrashDiagram,
  zabPartitionDiagram,
} from './protocol-comparison-diagrams';

const x = (at: ClusterAtStep, id: number) => fact.text(at.value(id, 'x') ?? '');

/** Whether a process is blocked at the start, middle, and end of a period. */
const isHeldUp = (diagram: ProtocolDiagram, lane: string, from: number, to: number) =>
  [from, (from + to) / 2, to].every((time) => diagramLaneStateAt(diagram, lane, time) === 'stuck');

export const chapter: Chapter = {
  id: 'where-raft-stands',
  showsAll: true,
  logs: true,
  client: false,
  acts: [
    {
      scenario: leaderLostScenario,
      steps: [
        defineStep('asked', on.action('clientRequest'), '§10', {
          part: 'lost',
          facts: () => ({ client: fact.number(1) }),
          about: { servers: [1], client: true },
          holds: (at) => at.leaders.join() === '1' && at.client.pending.length === 1 && at.log(1).length === 1,
          point: serverHighlightTarget(1),
        }),
        defineDiagramStep('commit-lost', twoPhaseCrashDiagram, 'Gray & Lamport (2006) §3', {
          facts: () => ({
            coordinator: fact.text('C'),
            one: fact.text('A'),
            other: fact.text('B'),
          }),
          holds: (d) =>
            diagramLaneStateAt(d, 'C', 60) === 'down' &&
            isHeldUp(d, 'A', 46, 83) &&
            isHeldUp(d, 'B', 46, 83) &&
            d.cut === undefined,
        }),
        defineDiagramStep('paxos-lost', paxosCrashDiagram, 'Lamport (2001) §2', {
          facts: () => ({
            dead: fact.text('P1'),
            fresh: fact.text('P2'),
            acceptor: fact.text('A1'),
            value: fact.text('v'),
          }),
          holds: (d) =>
            diagramLaneStateAt(d, 'P1', 60) === 'down' &&
            diagramResponsesTo(d, 'P2', 'promiseV').some(({ from }) => from === 'A1') &&
            (diagramDecisionTime(d, 'P2') ?? 0) > 60 &&
            d.cut === undefined,
        }),
        defineDiagramStep('zab-lost', zabCrashDiagram, 'Junqueira et al. (2011); §10', {
          facts: () => ({ dead: fact.text('Z1'), fresh: fact.text('Z3') }),
          holds: (d) =>
            diagramLaneStateAt(d, 'Z1', 60) === 'down' &&
            diagramLaneStateAt(d, 'Z3', 60) === 'leads' &&
            diagramResponsesTo(d, 'Z2', 'newLeader').length === 1 &&
            diagramResponsesTo(d, 'Z2', 'newLeader')[0].sent < (diagramDecisionTime(d, 'Z3') ?? 0),
        }),
        defineStep('raft-lost', on.action('crash', 1), '§5.3', {
          part: 'raft-lost',
          facts: (at) => ({
            dead: fact.servers(1),
            entry: fact.number(2),
            holders: fact.servers(...at.holders(2, 1).filter((id) => id !== 1)),
          }),
          about: {
            servers: [1, 2, 3],
            cells: [logCells([1, 2, 3], 2)],
            claim: { type: 'copies', server: 2, index: 2 },
          },
          holds: (at) =>
            at.crashed.join() === '1' &&
            at.holders(2, 1).join() === '1,2,3' &&
            at.ids.every((id) => at.server(id).commitIndex < 2),
          point: serverHighlightTarget(1),
        }),
        defineStep('raft-elects', on.elected(2), '§5.2, §5.4.1', {
          facts: (at) => ({ count: fact.count(at.server(2).votesGranted.length), entry: fact.number(2) }),
          about: { servers: [2], cells: [logCells([2], 2)] },
          holds: (at) => at.leaders.join() === '2' && at.log(2).join() === '1,1,2' && at.holders(2, 1).length === 3,
          point: serverHighlightTarget(2),
        }),
        defineStep('raft-goes-on', on.commit(3, 2), '§5.4.2', {
          facts: (at) => ({ old: fact.number(2), value: x(at, 2) }),
          about: { servers: [2], cells: [logCells([2], 2, 3)] },
          holds: (at) => at.server(2).commitIndex === 3 && at.value(2, 'x') === '1' && at.crashed.join() === '1',
          point: serverHighlightTarget(2),
        }),
      ],
    },
    {
      scenario: leaderPartitionedScenario,
      steps: [
        defineStep('parted', on.action('partition'), '§5.2', {
          part: 'cut',
          facts: () => ({ old: fact.servers(1), many: fact.servers(2, 3) }),
          about: { servers: [1, 2, 3] },
          holds: (at) => at.leaders.join() === '1' && at.isPartitioned(1, 2) && !at.isPartitioned(2, 3),
        }),
        defineDiagramStep('commit-cut', twoPhasePartitionDiagram, 'Gray & Lamport (2006) §3', {
          facts: () => ({ one: fact.text('A'), other: fact.text('B') }),
          holds: (d) =>
            d.cut !== undefined &&
            isHeldUp(d, 'B', 46, 94) &&
            (diagramDecisionTime(d, 'A') ?? 100) < (diagramDecisionTime(d, 'B') ?? 0),
        }),
        defineDiagramStep('paxos-cut', paxosPartitionDiagram, 'Lamport (2001) §2', {
          facts: (d) => ({
            few: fact.text('P1'),
            many: fact.text('P2'),
            promises: fact.count(diagramResponsesTo(d, 'P1', 'promise').length),
            acceptors: fact.count(d.lanes.filter(({ role }) => role === 'acceptor').length),
          }),
          holds: (d) =>
            diagramResponsesTo(d, 'P1', 'promise').length === 1 &&
            d.lanes.filter(({ role }) => role === 'acceptor').length === 3 &&
            (diagramDecisionTime(d, 'P2') ?? 100) < (d.cut?.to ?? 0),
        }),
        defineDiagramStep('zab-cut', zabPartitionDiagram, 'Junqueira et al. (2011); §10', {
          facts: () => ({ old: fact.text('Z1'), fresh: fact.text('Z3') }),
          holds: (d) =>
            diagramLaneStateAt(d, 'Z1', 50) === 'asks' &&
            diagramLaneStateAt(d, 'Z3', 50) === 'leads' &&
            diagramResponsesTo(d, 'Z1', 'newLeader').every(({ sent }) => sent > (d.cut?.to ?? 100)),
        }),
        defineStep('raft-two', on.elected(2), '§5.1, §5.2', {
          part: 'raft-cut',
          facts: (at) => ({
            old: fact.servers(1),
            oldTerm: fact.number(at.server(1).currentTerm),
            count: fact.count(at.server(2).votesGranted.length),
          }),
          about: { servers: [2, 1], cells: [logCells([1], 2)] },
          holds: (at) => at.leaders.join() === '2,1' && at.server(1).commitIndex === 1 && at.log(1).length === 2,
          point: serverHighlightTarget(2),
        }),
        defineStep('raft-told', on.clientResponse(), '§5.3', {
          facts: (at) => ({
            told: fact.number(2),
            waiting: fact.number(1),
            value: x(at, 2),
            old: fact.servers(1),
          }),
          about: { servers: [1, 2], cells: [logCells([1], 2), logCells([2], 3)], client: true },
          holds: (at) => at.client.pending.length === 1 && at.value(2, 'x') === '2' && at.isPartitioned(1, 2),
          point: serverHighlightTarget(2),
        }),
        defineStep('raft-heals', on.rule('truncateConflict', 1), '§5.1, §5.3', {
          facts: () => ({ entry: fact.number(2) }),
          about: { servers: [1] },
          holds: (at) => at.server(1).role === 'follower' && at.log(1).join() === '1,2,2' && at.leaders.join() === '2',
          point: serverHighlightTarget(1),
        }),
        defineStep('raft-stays', on.receive('AppendEntriesResponse', 2, 3), '§5.1', {
          part: 'beside',
          figure: { type: 'table' },
          holds: (at) => at.ids.every((id) => at.log(id).join() === '1,2,2') && at.server(1).currentTerm === 2,
        }),
      ],
    },
  ],
};

import { allMessagesInFlight } from '../../../engine/sim';
import {
  crashAfterCommitScenario,
  crashAfterOneCopyScenario,
  crashBeforeAcksScenario,
  crashBeforeReplicationScenario,
  crashBeforeRequestScenario,
  lostClientReplyScenario,
} from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter, ChapterAct } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells, serverHighlightTarget } from '../step-builders';

const flying = (at: ClusterAtStep, type: 'ClientRequest' | 'ClientResponse') =>
  allMessagesInFlight(at.cluster).filter(({ packet }) => packet.type === type).length;
const isWaiting = (at: ClusterAtStep) => at.client.pending.length === 1;
const x = (at: ClusterAtStep, id = 2) => fact.text(at.value(id, 'x') ?? '');
const command = fact.text('x+=a');
/** How many times a server's log contains the command that appends to x. */
const times = (at: ClusterAtStep, id: number) => {
  let count = 0;
  for (let entry = at.server(id).log; entry.previous !== null; entry = entry.previous) {
    if (entry.command.type === 'client' && entry.command.operation.type === 'append') count++;
  }
  return count;
};
const isDoneOnce = (at: ClusterAtStep) => at.client.pending.length === 0 && at.value(2, 'x') === 'a';

const ALL = [1, 2, 3, 4, 5];
const COPIES = { type: 'copies', server: 2, index: 3 } as const;
/** The cells of the command and its duplicate. */
const TWICE = [logCells([2], 3), logCells([2], 5)];

const before: ChapterAct = {
  scenario: crashBeforeRequestScenario,
  steps: [
    defineStep('before-crash', on.action('crash', 1), '§8', {
      part: 'before',
      facts: () => ({ dead: fact.servers(1), command }),
      about: { servers: [1], client: true, messages: true },
      holds: (at) => flying(at, 'ClientRequest') === 1 && at.ids.every((id) => times(at, id) === 0),
      point: serverHighlightTarget(1),
    }),
    defineStep('before-lead', on.elected(2), '§5.2', {
      about: { servers: [2], client: true },
      holds: (at) => isWaiting(at) && at.client.pending[0].target === 1 && times(at, 2) === 0,
      point: serverHighlightTarget(2),
    }),
    defineStep('before-retry', on.send('ClientRequest', 1), '§8', {
      pause: 'midway',
      facts: (at) => ({ target: fact.servers(at.client.pending[0].target) }),
      about: { servers: [4], client: true },
      holds: (at) => at.client.pending[0].attempts === 2,
    }),
    defineStep('before-done', on.clientResponse(), '§8', {
      facts: (at) => ({ value: x(at) }),
      about: { cells: [logCells([2], 4)], client: true },
      holds: (at) => isDoneOnce(at) && times(at, 2) === 1,
    }),
  ],
};

const alone: ChapterAct = {
  scenario: crashBeforeReplicationScenario,
  steps: [
    defineStep('alone-append', on.append(3, 1), '§5.3', {
      part: 'alone',
      facts: () => ({ entry: fact.number(3) }),
      about: { servers: [1], cells: [logCells([1], 3)] },
      holds: (at) => times(at, 1) === 1 && at.ids.every((id) => id === 1 || at.isPartitioned(1, id)),
      point: serverHighlightTarget(1),
    }),
    defineStep('alone-crash', on.action('crash', 1), '§5.3', {
      facts: () => ({ dead: fact.servers(1) }),
      about: { servers: [1], cells: [logCells([1], 3)], disk: true, client: true },
      holds: (at) => [2, 3, 4, 5].every((id) => times(at, id) === 0) && times(at, 1) === 1 && isWaiting(at),
      point: serverHighlightTarget(1),
    }),
    defineStep('alone-lead', on.elected(2), '§5.3', {
      facts: () => ({ entry: fact.number(3) }),
      about: { servers: [2], cells: [logCells([1, 2], 3)] },
      holds: (at) => at.log(2)[2] === 2 && at.log(1)[2] === 1,
      point: serverHighlightTarget(2),
    }),
    defineStep('alone-done', on.clientResponse(), '§8', {
      facts: (at) => ({ value: x(at), entry: fact.number(at.client.recent.at(-1)?.index ?? 0) }),
      about: { cells: [logCells([2], 4)], client: true },
      holds: (at) => isDoneOnce(at) && times(at, 2) === 1,
    }),
    defineStep('alone-gone', on.rule('truncateConflict', 1), '§5.3', {
      facts: () => ({ entry: fact.number(3) }),
      about: { servers: [1] },
      holds: (at) => times(at, 1) === 1 && at.log(1)[2] === 2 && at.transition.before?.log.term === 1,
      point: serverHighlightTarget(1),
    }),
  ],
};

const some: ChapterAct = {
  scenario: crashAfterOneCopyScenario,
  steps: [
    defineStep('some-store', on.append(3, 2), '§5.3', {
      part: 'some',
      facts: () => ({ entry: fact.number(3), holder: fact.servers(2) }),
      about: { servers: [1, 2], cells: [logCells([1, 2], 3)], claim: COPIES },
      holds: (at) => at.holders(3, 1).join() === '1,2' && at.isPartitioned(2, 3),
      point: serverHighlightTarget(2),
    }),
    defineStep('some-crash', on.action('crash', 1), '§5.4.1', {
      facts: () => ({
        dead: fact.servers(1),
        entry: fact.number(3),
        holder: fact.servers(2),
        others: fact.servers(3, 4, 5),
      }),
      about: { servers: ALL, cells: [logCells([1, 2], 3)], claim: COPIES },
      holds: (at) => at.holders(3, 1).join() === '1,2' && [3, 4, 5].every((id) => at.log(id).length === 2),
      point: serverHighlightTarget(1),
    }),
    defineStep('some-lead', on.elected(2), '§5.4.1', {
      tryAt: 'some-crash',
      facts: () => ({ entry: fact.number(3) }),
      about: { servers: [2], cells: [logCells([2], 3)] },
      holds: (at) => at.log(2).join() === '1,1,1,2' && at.server(2).commitIndex === 2,
      point: serverHighlightTarget(2),
    }),
    defineStep('some-commit', on.commit(4, 2), '§5.4.2', {
      facts: () => ({ entry: fact.number(3), own: fact.number(4), value: fact.text('a') }),
      about: { servers: [2], cells: [logCells([2], 3, 4)], client: true },
      holds: (at) => at.value(2, 'x') === 'a' && isWaiting(at),
      point: serverHighlightTarget(2),
    }),
    defineStep('some-twice', on.append(5, 2), '§8', {
      facts: (at) => ({ times: fact.count(times(at, 2)), command }),
      about: { servers: [2], cells: TWICE, serials: true, client: true },
      holds: (at) => times(at, 2) === 2 && isWaiting(at),
      point: serverHighlightTarget(2),
    }),
    defineStep('some-once', on.clientResponse(), '§8', {
      facts: (at) => ({ value: x(at) }),
      about: { servers: [2], cells: TWICE, serials: true, client: true },
      holds: (at) => isDoneOnce(at) && times(at, 2) === 2,
    }),
  ],
};

const all: ChapterAct = {
  scenario: crashBeforeAcksScenario,
  steps: [
    defineStep('all-store', on.append(3, 3), '§5.3', {
      part: 'all',
      facts: () => ({
        entry: fact.number(3),
        holders: fact.servers(2, 3, 4, 5),
        dead: fact.servers(1),
      }),
      about: { servers: ALL, cells: [logCells(ALL, 3)], claim: COPIES },
      holds: (at) => at.holders(3, 1).length === 5 && at.crashed.join() === '1' && isWaiting(at),
    }),
    defineStep('all-lead', on.elected(2), '§5.4.2', {
      facts: () => ({ entry: fact.number(3), old: fact.number(1) }),
      about: { servers: [2], cells: [logCells(ALL, 3)] },
      holds: (at) => at.server(2).commitIndex === 2 && at.holders(3, 1).length === 5,
      point: serverHighlightTarget(2),
    }),
    defineStep('all-commit', on.commit(4, 2), '§5.4.2', {
      facts: () => ({ own: fact.number(4), entry: fact.number(3) }),
      about: { servers: [2], cells: [logCells([2], 3, 4)] },
      holds: (at) => at.value(2, 'x') === 'a' && isWaiting(at),
      point: serverHighlightTarget(2),
    }),
    defineStep('all-once', on.clientResponse(), '§8', {
      facts: (at) => ({ value: x(at), times: fact.count(times(at, 2)) }),
      about: { servers: [2], cells: TWICE, serials: true, client: true },
      holds: (at) => isDoneOnce(at) && times(at, 2) === 2,
    }),
  ],
};

const committed: ChapterAct = {
  scenario: crashAfterCommitScenario,
  steps: [
    defineStep('committed', on.commit(3, 1), '§5.3', {
      part: 'committed',
      facts: () => ({ entry: fact.number(3) }),
      about: { servers: [1], cells: [logCells([1], 3)], client: true, commitIndex: true },
      holds: (at) => at.value(1, 'x') === 'a' && [2, 3, 4, 5].every((id) => at.server(id).commitIndex === 2),
      point: serverHighlightTarget(1),
    }),
    defineStep('committed-crash', on.action('crash', 1), '§5.3', {
      facts: () => ({ dead: fact.servers(1) }),
      about: { servers: [1], client: true, messages: true },
      holds: (at) => flying(at, 'ClientResponse') === 1 && [2, 3, 4, 5].every((id) => at.server(id).commitIndex === 2),
      point: serverHighlightTarget(1),
    }),
    defineStep('committed-told', on.clientResponse(), '§5.3', {
      facts: () => ({ holders: fact.servers(2, 3, 4, 5) }),
      about: { servers: [2, 3, 4, 5], cells: [logCells([2, 3, 4, 5], 3)], client: true, commitIndex: true },
      holds: (at) =>
        at.client.pending.length === 0 && at.crashed.join() === '1' && at.holders(3, 1).join() === '1,2,3,4,5',
    }),
    defineStep('committed-lead', on.elected(2), '§5.4.3', {
      facts: () => ({ entry: fact.number(3) }),
      about: { servers: [2], cells: [logCells(ALL, 3)] },
      holds: (at) => at.log(2)[2] === 1 && at.leaders.join() === '2',
      point: serverHighlightTarget(2),
    }),
    defineStep('committed-kept', on.commit(3, 2), '§5.4.2', {
      facts: (at) => ({ value: x(at) }),
      about: { servers: [2], cells: [logCells([2], 3, 4)], client: true },
      holds: (at) => at.value(2, 'x') === 'a' && at.server(2).commitIndex >= 3,
      point: serverHighlightTarget(2),
    }),
  ],
};

const answer: ChapterAct = {
  scenario: lostClientReplyScenario,
  steps: [
    defineStep('answer-lost', on.action('drop'), '§8', {
      part: 'answer',
      facts: (at) => ({ value: x(at, 1) }),
      about: { client: true },
      holds: (at) => flying(at, 'ClientResponse') === 0 && at.value(1, 'x') === 'a' && isWaiting(at),
      point: serverHighlightTarget(1),
    }),
    defineStep('answer-all', on.commit(3, 5), '§8', {
      facts: (at) => ({ value: x(at, 5) }),
      about: { client: true },
      holds: (at) => at.ids.every((id) => at.value(id, 'x') === 'a') && isWaiting(at),
    }),
    defineStep('answer-crash', on.action('crash', 1), '§8', {
      facts: () => ({ dead: fact.servers(1) }),
      about: { servers: [1] },
      holds: (at) =>
        at.crashed.join() === '1' && [2, 3, 4, 5].every((id) => at.value(id, 'x') === 'a') && isWaiting(at),
      point: serverHighlightTarget(1),
    }),
    defineStep('answer-retry', on.receive('ClientRequest', 2), '§8', {
      facts: (at) => ({ command, times: fact.count(times(at, 2)) }),
      about: { servers: [2], cells: TWICE, serials: true, client: true },
      holds: (at) => times(at, 2) === 2 && at.client.pending[0].attempts > 1,
      point: serverHighlightTarget(2),
    }),
    defineStep('answer-once', on.clientResponse(), '§8', {
      facts: (at) => ({ value: x(at) }),
      about: { servers: [2], cells: TWICE, serials: true, client: true },
      holds: (at) => isDoneOnce(at) && times(at, 2) === 2,
    }),
  ],
};

export const chapter: Chapter = {
  id: 'leader-crashes',
  logs: true,
  client: true,
  acts: [before, alone, some, all, committed, answer],
};

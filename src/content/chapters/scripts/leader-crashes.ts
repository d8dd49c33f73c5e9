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
import { defineStep, logCells } from '../step-builders';

const flying = (at: ClusterAtStep, type: 'ClientRequest' | 'ClientResponse') =>
  allMessagesInFlight(at.cluster).filter(({ packet }) => packet.type === type).length;
const isWaiting = (at: ClusterAtStep) => at.client.pending.length === 1;
/** How many times a server's log contains the command that appends to x. */
const times = (at: ClusterAtStep, id: number) =>
  at.entries(id).filter(({ command }) => command.type === 'client' && command.operation.type === 'append').length;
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
      facts: () => ({ dead: fact.servers(1) }),
      about: { servers: [1], client: true, messages: true },
      holds: (at) => flying(at, 'ClientRequest') === 1 && at.ids.every((id) => times(at, id) === 0),
    }),
    defineStep('before-lead', on.elected(2), '§5.2', {
      aside: true,
      about: { servers: [2], client: true },
      holds: (at) => isWaiting(at) && at.client.pending[0].target === 1 && times(at, 2) === 0,
    }),
    defineStep('before-retry', on.send('ClientRequest', 1), '§8', {
      aside: true,
      pause: 'midway',
      about: { client: true },
      holds: (at) => at.client.pending[0].attempts === 2,
    }),
    defineStep('before-done', on.clientResponse(), '§8', {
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
      aside: true,
      about: { servers: [1], cells: [logCells([1], 3)] },
      holds: (at) => times(at, 1) === 1 && at.ids.every((id) => id === 1 || at.isPartitioned(1, id)),
    }),
    defineStep('alone-crash', on.action('crash', 1), '§5.3', {
      about: { servers: [1], cells: [logCells([1], 3)] },
      holds: (at) => [2, 3, 4, 5].every((id) => times(at, id) === 0) && times(at, 1) === 1 && isWaiting(at),
    }),
    defineStep('alone-lead', on.elected(2), '§5.3', {
      aside: true,
      about: { servers: [2], cells: [logCells([1], 3)] },
      holds: (at) => at.log(2)[2] === 2 && at.log(1)[2] === 1,
    }),
    defineStep('alone-done', on.clientResponse(), '§8', {
      about: { cells: [logCells([2], 4)], client: true },
      holds: (at) => isDoneOnce(at) && times(at, 2) === 1,
    }),
    defineStep('alone-gone', on.rule('truncateConflict', 1), '§5.3', {
      about: { servers: [1] },
      holds: (at) => times(at, 1) === 1 && at.log(1)[2] === 2 && at.transition.before?.log.term === 1,
    }),
  ],
};

const some: ChapterAct = {
  scenario: crashAfterOneCopyScenario,
  steps: [
    defineStep('some-store', on.append(3, 2), '§5.3', {
      part: 'some',
      aside: true,
      facts: () => ({ holder: fact.servers(2) }),
      about: { servers: [1, 2], cells: [logCells([1, 2], 3)], claim: COPIES },
      holds: (at) => at.holders(3, 1).join() === '1,2' && at.isPartitioned(2, 3),
    }),
    defineStep('some-crash', on.action('crash', 1), '§5.4.1', {
      facts: () => ({ dead: fact.servers(1) }),
      about: { servers: [1], cells: [logCells([1, 2], 3)], claim: COPIES },
      holds: (at) => at.holders(3, 1).join() === '1,2' && [3, 4, 5].every((id) => at.log(id).length === 2),
    }),
    defineStep('some-lead', on.elected(2), '§5.4.1', {
      aside: true,
      tryAt: 'some-crash',
      about: { servers: [2], cells: [logCells([2], 3)] },
      holds: (at) => at.log(2).join() === '1,1,1,2' && at.server(2).commitIndex === 2,
    }),
    defineStep('some-commit', on.commit(4, 2), '§5.4.2', {
      about: { servers: [2], cells: [logCells([2], 3, 4)], client: true },
      holds: (at) => at.value(2, 'x') === 'a' && isWaiting(at),
    }),
    defineStep('some-twice', on.append(5, 2), '§8', {
      about: { servers: [2], cells: TWICE, client: true, messages: false },
      holds: (at) => times(at, 2) === 2 && isWaiting(at),
    }),
    defineStep('some-once', on.clientResponse(), '§8', {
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
      facts: () => ({ dead: fact.servers(1) }),
      about: { servers: [1], cells: [logCells(ALL, 3)], claim: COPIES },
      holds: (at) => at.holders(3, 1).length === 5 && at.crashed.join() === '1' && isWaiting(at),
    }),
    defineStep('all-lead', on.elected(2), '§5.4.2', {
      aside: true,
      about: { servers: [2], cells: [logCells(ALL, 3)] },
      holds: (at) => at.server(2).commitIndex === 2 && at.holders(3, 1).length === 5,
    }),
    defineStep('all-commit', on.commit(4, 2), '§5.4.2', {
      about: { servers: [2], cells: [logCells([2], 3, 4)] },
      holds: (at) => at.value(2, 'x') === 'a' && isWaiting(at),
    }),
    defineStep('all-once', on.clientResponse(), '§8', {
      aside: true,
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
      aside: true,
      about: { servers: [1], cells: [logCells([1], 3)], client: true },
      holds: (at) => at.value(1, 'x') === 'a' && [2, 3, 4, 5].every((id) => at.server(id).commitIndex === 2),
    }),
    defineStep('committed-crash', on.action('crash', 1), '§5.3', {
      facts: () => ({ dead: fact.servers(1) }),
      about: { servers: [1], cells: [logCells([1], 3)], commitIndex: true, client: true, messages: true },
      holds: (at) => flying(at, 'ClientResponse') === 1 && [2, 3, 4, 5].every((id) => at.server(id).commitIndex === 2),
    }),
    defineStep('committed-told', on.clientResponse(), '§5.3', {
      aside: true,
      about: { cells: [logCells([2, 3, 4, 5], 3)], client: true },
      holds: (at) =>
        at.client.pending.length === 0 && at.crashed.join() === '1' && at.holders(3, 1).join() === '1,2,3,4,5',
    }),
    defineStep('committed-lead', on.elected(2), '§5.4.3', {
      aside: true,
      about: { servers: [2], cells: [logCells(ALL, 3)] },
      holds: (at) => at.log(2)[2] === 1 && at.leaders.join() === '2',
    }),
    defineStep('committed-kept', on.commit(3, 2), '§5.4.2', {
      about: { servers: [2], cells: [logCells([2], 3)], client: true, messages: false },
      holds: (at) => at.value(2, 'x') === 'a' && at.server(2).commitIndex >= 3,
    }),
  ],
};

const answer: ChapterAct = {
  scenario: lostClientReplyScenario,
  steps: [
    defineStep('answer-lost', on.action('drop'), '§8', {
      part: 'answer',
      focus: { servers: [1], client: true },
      about: { cells: [logCells([1], 3)], client: true },
      holds: (at) => flying(at, 'ClientResponse') === 0 && at.value(1, 'x') === 'a' && isWaiting(at),
    }),
    defineStep('answer-all', on.commit(3, 5), '§8', {
      aside: true,
      about: { cells: [logCells(ALL, 3)], client: true, messages: false },
      holds: (at) => at.ids.every((id) => at.value(id, 'x') === 'a') && isWaiting(at),
    }),
    defineStep('answer-crash', on.action('crash', 1), '§8', {
      aside: true,
      facts: () => ({ dead: fact.servers(1) }),
      about: { servers: [1] },
      holds: (at) =>
        at.crashed.join() === '1' && [2, 3, 4, 5].every((id) => at.value(id, 'x') === 'a') && isWaiting(at),
    }),
    defineStep('answer-retry', on.receive('ClientRequest', 2), '§8', {
      aside: true,
      about: { servers: [2], cells: TWICE, client: true, messages: false },
      holds: (at) => times(at, 2) === 2 && at.client.pending[0].attempts > 1,
    }),
    defineStep('answer-once', on.clientResponse(), '§8', {
      about: { servers: [2], cells: TWICE, serials: true, client: true },
      holds: (at) => isDoneOnce(at) && times(at, 2) === 2,
    }),
  ],
};

export const chapter: Chapter = {
  id: 'leader-crashes',
  basics: 'tour-3/no-answer',
  words: true,
  shows: ['client', 'indexes'],
  without: ['terms'],
  acts: [before, alone, some, all, committed, answer],
};

import type { Operation, ReadMode, ServerId } from '../../../engine/cluster-model';
import { hasLease, lastQuorumConfirmedStamp } from '../../../engine/raft';
import { hostClockTime, MILLISECOND } from '../../../engine/sim';
import {
  followerReadScenario,
  leaseReadScenario,
  newLeaderReadScenario,
  readIndexScenario,
  readsComparedScenario,
  staleReadScenario,
  unconfirmedLeaderReadScenario,
} from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter, StepMatcher } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells } from '../step-builders';

const waiting = (at: ClusterAtStep): Operation | undefined => at.client.pending[0]?.operation;
const isLeased = (at: ClusterAtStep, id: ServerId) => hasLease(at.server(id), hostClockTime(at.host(id), at.time));
/** The majority that last confirmed this leader, including itself. */
const confirmed = (at: ClusterAtStep, id: ServerId) => {
  const since = lastQuorumConfirmedStamp(at.server(id));
  return at.ids.filter((other) => other === id || at.server(id).ackedStamp[other] >= since);
};

/** Matches when a client starts a read of this kind at a server. */
const asks =
  (mode: ReadMode, to: ServerId): StepMatcher =>
  ({ action }) =>
    action?.type === 'clientRequest' &&
    action.operation.type === 'read' &&
    action.operation.mode === mode &&
    action.to === to;

const isCut = on.condition(({ network: { groups } }) => groups[0] !== groups[2]);
const isTwoSided = (at: ClusterAtStep) =>
  at.leaders.join() === '3,1' && at.isPartitioned(1, 3) && !at.isPartitioned(1, 2);
const oldLeader = () => ({ old: fact.servers(1) });
const IN_ROWS = { stage: 'logs', shows: ['logs', 'indexes'] } as const;

/** The old leader's read is confirmed only by the one follower on its side. */
const tooFew = (id: string) =>
  defineStep(
    id,
    on.condition(({ hosts: [{ server }] }) => server.ackedStamp[2] >= server.reads[0]?.stamp),
    'D§6.4',
    {
      facts: () => ({ old: fact.servers(1), reached: fact.servers(2) }),
      about: { servers: [1, 2], client: true },
      shows: ['tallies'],
      holds: (at) => isTwoSided(at) && !isLeased(at, 1) && at.view(1).leaderActivity?.confirmedBy.join() === '1,2',
    },
  );

export const chapter: Chapter = {
  id: 'reads',
  basics: 'tour-3/read',
  words: true,
  stage: 'ring',
  shows: ['client'],
  without: ['logs', 'terms'],
  acts: [
    {
      scenario: readsComparedScenario,
      steps: [
        defineStep(
          'log-ask',
          on.allOf(
            on.action('clientRequest'),
            on.condition(({ clients }) => clients[0].serial === 2),
          ),
          '§8; D§6.4',
          {
            part: 'log',
            pause: 'midway',
            about: { servers: [1], client: true },
            ...IN_ROWS,
            holds: (at) => waiting(at)?.type === 'get' && at.client.pending[0].target === 1 && at.value(1, 'x') === '1',
          },
        ),
        defineStep('log-append', on.append(3, 1), '§8; D§6.4', {
          aside: true,
          about: { servers: [1], cells: [logCells([1], 3)] },
          ...IN_ROWS,
          holds: (at) => at.log(1).length === 3 && [2, 3, 4, 5].every((id) => at.log(id).length === 2),
        }),
        defineStep('log-done', on.commit(3, 1), '§8; D§6.4', {
          about: { cells: [logCells([1], 3)], client: true },
          ...IN_ROWS,
          holds: (at) => at.server(1).commitIndex === 3 && at.holders(3, 1).length === 5 && at.leaders.join() === '1',
        }),
        defineStep('index-note', on.rule('beginRead', 1), '§8; D§6.4', {
          part: 'index',
          pause: 'midway',
          about: { servers: [1], variables: ['lastApplied', 'commitIndex'] },
          holds: (at) =>
            at.server(1).reads[0]?.index === 3 &&
            at.log(1).length === 3 &&
            at.log(1)[at.server(1).commitIndex - 1] === at.server(1).currentTerm &&
            at.flights('AppendEntries', { from: 1 }).length === 4,
        }),
        defineStep('index-yes', on.rule('serveRead', 1), '§8; D§6.4', {
          about: { servers: [1], client: true, variables: ['lastApplied', 'commitIndex'] },
          shows: ['tallies'],
          holds: (at) =>
            confirmed(at, 1).length === at.majority && at.server(1).reads.length === 0 && at.log(1).length === 3,
        }),
        defineStep('lease', on.rule('readByLease', 1), 'D§6.4.1', {
          part: 'lease',
          tryAt: 'leased',
          about: { servers: [1], client: true },
          holds: (at) =>
            isLeased(at, 1) && at.server(2).options.stickyLeader && at.flights('AppendEntries').length === 0,
        }),
        defineStep('stale', on.rule('readStale', 4), 'D§6.4', {
          part: 'stale',
          about: { servers: [4], client: true, value: true },
          holds: (at) => at.value(4, 'x') === '1' && at.value(1, 'x') === '2' && at.server(1).lastApplied === 4,
        }),
      ],
    },
    {
      scenario: readIndexScenario,
      steps: [
        defineStep('cut-asks', asks('readIndex', 1), 'D§6.4', {
          part: 'cut',
          aside: true,
          pause: 'midway',
          facts: oldLeader,
          about: { servers: [3, 1], client: true, value: true },
          holds: (at) => isTwoSided(at) && at.value(3, 'x') === '2' && at.value(1, 'x') === '1',
        }),
        defineStep('cut-waits', on.allOf(on.rule('beginRead', 1), isCut), 'D§6.4', {
          aside: true,
          facts: oldLeader,
          about: { servers: [1], client: true, heartbeats: true },
          holds: (at) =>
            isTwoSided(at) && at.server(1).reads.length === 1 && at.isPartitioned(1, 4) && at.isPartitioned(1, 5),
        }),
        { ...tooFew('cut-few'), aside: true },
        defineStep('cut-down', on.rule('leaderStepsDown', 1), '§5.1; D§6.4', {
          aside: true,
          about: { servers: [1] },
          holds: (at) => at.server(1).reads.length === 0 && !at.isPartitioned(1, 3) && waiting(at)?.type === 'read',
        }),
        defineStep('cut-done', on.clientResponse(), 'D§6.4', {
          aside: true,
          about: { servers: [3], client: true, value: true, messages: false },
          holds: (at) => at.leaders.join() === '3' && at.value(3, 'x') === '2' && at.lastReply() === '2',
        }),
      ],
    },
    {
      scenario: staleReadScenario,
      steps: [
        defineStep('old', on.rule('readStale', 1), 'D§6.4', {
          part: 'old',
          aside: true,
          about: { servers: [1], client: true, value: true },
          holds: (at) => isTwoSided(at) && at.value(3, 'x') === '2' && at.value(1, 'x') === '1',
        }),
        defineStep('old-told', on.clientResponse(), 'D§6.4', {
          about: { client: true, value: true, messages: false },
          holds: (at) => isTwoSided(at) && at.lastReply() === '1',
        }),
      ],
    },
    {
      scenario: leaseReadScenario,
      steps: [
        defineStep('leased', on.allOf(on.rule('readByLease', 1), isCut), 'D§6.4.1', {
          part: 'leased',
          about: { client: true, servers: [1] },
          holds: (at) => isLeased(at, 1) && at.isPartitioned(1, 3) && at.leaders.join() === '1' && at.term === 1,
        }),
        defineStep('lease-over', on.elected(3), 'D§6.4.1', {
          facts: oldLeader,
          about: { servers: [3, 1] },
          without: ['client'],
          holds: (at) => !isLeased(at, 1) && isTwoSided(at) && at.server(3).options.stickyLeader,
        }),
        defineStep('lease-asks', on.rule('beginRead', 1), 'D§6.4.1', {
          aside: true,
          facts: oldLeader,
          about: { servers: [1], client: true, heartbeats: true },
          holds: (at) => !isLeased(at, 1) && isTwoSided(at) && at.server(1).reads.length === 1,
        }),
        tooFew('lease-few'),
      ],
    },
    {
      scenario: newLeaderReadScenario,
      stage: 'logs',
      shows: ['logs', 'indexes'],
      steps: [
        defineStep('new-waits', on.rule('readAwaitsOwnTerm', 2), '§8; D§6.4', {
          part: 'new',
          aside: true,
          facts: () => ({ entry: fact.number(2) }),
          about: { servers: [2], cells: [logCells([2], 2)], commitIndex: true },
          holds: (at) => at.server(2).commitIndex === 1 && at.server(1).commitIndex === 2 && at.log(2).length === 3,
        }),
        defineStep('new-own', on.commit(3, 2), '§8; D§6.4', {
          aside: true,
          about: { servers: [2], cells: [logCells([2], 3)], commitIndex: true },
          holds: (at) => at.log(2)[2] === 2 && at.server(2).commitIndex === 3 && at.server(2).lastApplied === 3,
        }),
        defineStep('new-done', on.rule('serveRead', 2), '§8; D§6.4', {
          aside: true,
          about: { servers: [2], client: true },
          shows: ['tallies'],
          holds: (at) => confirmed(at, 2).length >= at.majority && at.value(2, 'x') === '1',
        }),
      ],
    },
    {
      scenario: followerReadScenario,
      steps: [
        defineStep('follower-asks', on.rule('askReadIndex', 4), 'D§6.4', {
          part: 'follower',
          pause: 'midway',
          about: { servers: [4, 1], client: true, value: true },
          holds: (at) =>
            at.server(4).role === 'follower' &&
            at.flights('ReadIndex', { from: 4, to: 1 }).length === 1 &&
            at.value(4, 'x') === '1' &&
            at.value(1, 'x') === '2',
        }),
        defineStep('follower-index', on.rule('sendReadIndex', 1), 'D§6.4', {
          aside: true,
          about: { servers: [1], value: true, variables: ['lastApplied', 'commitIndex'] },
          shows: ['tallies'],
          holds: (at) => at.server(1).commitIndex === 3 && confirmed(at, 1).length >= at.majority,
        }),
        defineStep('follower-told', on.receive('AppendEntriesResponse', 1), 'D§6.4', {
          pause: 4 * MILLISECOND,
          facts: () => ({ reader: fact.servers(4) }),
          about: { servers: [1, 4], cells: [logCells([1], 3)], value: true, messages: true },
          ...IN_ROWS,
          holds: (at) => at.flights('ReadIndexResponse', { from: 1, to: 4 }).length === 1,
        }),
        defineStep('follower-answers', on.rule('followerRead', 4), 'D§6.4', {
          question: 'follower-reads',
          about: { servers: [4], cells: [logCells([4], 3)], client: true, value: true },
          ...IN_ROWS,
          holds: (at) => at.value(4, 'x') === '2' && at.server(4).lastApplied === 3 && at.server(4).role === 'follower',
        }),
      ],
    },
    {
      scenario: unconfirmedLeaderReadScenario,
      steps: [
        defineStep('off', on.allOf(on.receive('ClientRequest', 1), isCut), 'D§6.4', {
          part: 'off',
          facts: oldLeader,
          about: { servers: [1, 3], client: true, value: true },
          holds: (at) =>
            isTwoSided(at) && at.server(1).options.off.join() === 'readLocal' && at.server(1).reads.length === 0,
        }),
        defineStep(
          'off-broken',
          on.allOf(on.clientResponse(), ({ events }) =>
            events.some((event) => event.type === 'return' && event.client === 1),
          ),
          'D§6.4',
          {
            aside: true,
            about: { client: true, value: true },
            holds: (at) =>
              at.lastReply() === '1' &&
              (at.cluster.clients[1].recent.at(-1)?.finishedAt ?? 0) < (at.client.recent.at(-1)?.invokedAt ?? 0),
          },
        ),
        defineStep('off-consul', on.action('heal'), 'D§6.4.1', {
          tryAt: 'stale',
          about: { client: true, value: true, messages: false },
          holds: (at) =>
            at.leaders.join() === '3,1' && !at.isPartitioned(1, 3) && at.server(1).options.off.length === 1,
        }),
      ],
    },
  ],
};

import type { Operation, ReadMode, ServerId } from '../../../engine/cluster-model';
import { hasLease, lastQuorumConfirmedStamp } from '../../../engine/raft';
import { hostClockTime } from '../../../engine/sim';
import {
  followerReadScenario,
  leaseReadScenario,
  newLeaderReadScenario,
  readIndexScenario,
  readsComparedScenario,
  staleReadScenario,
  unconfirmedLeaderReadScenario,
} from '../../scenarios';
import {
  type Chapter,
  type CueMatcher,
  countCaptionValue,
  numberCaptionValue,
  serversCaptionValue,
  textCaptionValue,
} from '../chapter-types';
import type { ClusterAtCue } from '../cluster-at-cue';
import {
  cueOnAction,
  cueOnAllOf,
  cueOnClientResponse,
  cueOnCommit,
  cueOnCondition,
  cueOnElected,
  cueOnEntryAppended,
  cueOnReceive,
  cueOnRule,
  defineCue,
  serverHighlightTarget,
} from '../cue-matchers';

const x = (at: ClusterAtCue, id: ServerId) => textCaptionValue(at.value(id, 'x') ?? '');
const waiting = (at: ClusterAtCue, client = 1): Operation | undefined =>
  at.cluster.clients[client - 1].pending[0]?.operation;
const isLeased = (at: ClusterAtCue, id: ServerId) => hasLease(at.server(id), hostClockTime(at.host(id), at.time));
/** The majority that last confirmed this leader, including itself. */
const confirmed = (at: ClusterAtCue, id: ServerId) => {
  const since = lastQuorumConfirmedStamp(at.server(id));
  return at.ids.filter((other) => other === id || at.server(id).ackedStamp[other] >= since);
};

/** A client starts a read of this kind at a server and keeps to it. */
const asks =
  (mode: ReadMode, to: ServerId): CueMatcher =>
  ({ action }) =>
    action?.type === 'clientRequest' &&
    action.operation.type === 'read' &&
    action.operation.mode === mode &&
    action.to === to;

const isCut = cueOnCondition(({ network: { groups } }) => groups[0] !== groups[2]);
const isTwoSided = (at: ClusterAtCue) =>
  at.leaders.join() === '3,1' && at.isPartitioned(1, 3) && !at.isPartitioned(1, 2);

export const chapter: Chapter = {
  id: 'reads',
  logs: true,
  client: true,
  acts: [
    {
      scenario: readsComparedScenario,
      cues: [
        defineCue(
          'log-ask',
          cueOnAllOf(
            cueOnAction('clientRequest'),
            cueOnCondition(({ clients }) => clients[0].serial === 2),
          ),
          '§8; D§6.4',
          {
            part: 'log',
            pause: 'midway',
            facts: () => ({ client: numberCaptionValue(1) }),
            about: { servers: [1], client: true },
            holds: (at) => waiting(at)?.type === 'get' && at.client.pending[0].target === 1 && at.value(1, 'x') === '1',
          },
        ),
        defineCue('log-append', cueOnEntryAppended(3, 1), '§8; D§6.4', {
          about: { servers: [1] },
          holds: (at) => at.log(1).length === 3 && [2, 3, 4, 5].every((id) => at.log(id).length === 2),
          point: serverHighlightTarget(1),
        }),
        defineCue('log-done', cueOnCommit(3, 1), '§8; D§6.4', {
          facts: (at) => ({ value: x(at, 1) }),
          holds: (at) => at.server(1).commitIndex === 3 && at.holders(3, 1).length === 5 && at.leaders.join() === '1',
          point: serverHighlightTarget(1),
        }),
        defineCue('index-note', cueOnRule('beginRead', 1), '§8; D§6.4', {
          part: 'index',
          pause: 'midway',
          about: { servers: [1] },
          holds: (at) =>
            at.server(1).reads[0]?.index === 3 &&
            at.log(1).length === 3 &&
            at.flights('AppendEntries', { from: 1 }).length === 4,
          point: serverHighlightTarget(1),
        }),
        defineCue('index-yes', cueOnRule('serveRead', 1), '§8; D§6.4', {
          facts: (at) => ({
            other: serversCaptionValue(at.transition.flight?.packet.from ?? 0),
            count: countCaptionValue(confirmed(at, 1).length),
            value: x(at, 1),
          }),
          about: { servers: [4, 1] },
          holds: (at) =>
            confirmed(at, 1).length === at.majority && at.server(1).reads.length === 0 && at.log(1).length === 3,
          point: serverHighlightTarget(1),
        }),
        defineCue('lease', cueOnRule('readByLease', 1), 'D§6.4.1', {
          part: 'lease',
          facts: (at) => ({ value: x(at, 1) }),
          about: { servers: [1] },
          holds: (at) =>
            isLeased(at, 1) && at.server(2).options.stickyLeader && at.flights('AppendEntries').length === 0,
          point: serverHighlightTarget(1),
        }),
        defineCue('stale', cueOnRule('readStale', 4), 'D§6.4', {
          part: 'stale',
          facts: (at) => ({ own: numberCaptionValue(at.server(4).lastApplied), value: x(at, 4), newer: x(at, 1) }),
          about: { servers: [4, 1] },
          holds: (at) => at.value(4, 'x') === '1' && at.value(1, 'x') === '2' && at.server(1).lastApplied === 4,
          point: serverHighlightTarget(4),
        }),
      ],
    },
    {
      scenario: readIndexScenario,
      cues: [
        defineCue('cut-asks', asks('readIndex', 1), 'D§6.4', {
          part: 'cut',
          pause: 'midway',
          facts: (at) => ({
            newer: x(at, 3),
            old: serversCaptionValue(1),
            oldTerm: numberCaptionValue(at.server(1).currentTerm),
            client: numberCaptionValue(1),
          }),
          about: { servers: [3, 1], client: true },
          holds: (at) => isTwoSided(at) && at.value(3, 'x') === '2' && at.value(1, 'x') === '1',
        }),
        defineCue('cut-waits', cueOnAllOf(cueOnRule('beginRead', 1), isCut), 'D§6.4', {
          facts: () => ({ old: serversCaptionValue(1), reached: serversCaptionValue(2), few: countCaptionValue(2) }),
          about: { servers: [1, 2] },
          holds: (at) =>
            isTwoSided(at) && at.server(1).reads.length === 1 && at.isPartitioned(1, 4) && at.isPartitioned(1, 5),
          point: serverHighlightTarget(1),
        }),
        defineCue('cut-down', cueOnRule('leaderStepsDown', 1), '§5.1; D§6.4', {
          facts: () => ({ client: numberCaptionValue(1) }),
          about: { servers: [1], client: true },
          holds: (at) => at.server(1).reads.length === 0 && !at.isPartitioned(1, 3) && waiting(at)?.type === 'read',
          point: serverHighlightTarget(1),
        }),
        defineCue('cut-done', cueOnClientResponse(), 'D§6.4', {
          facts: (at) => ({ client: numberCaptionValue(1), value: textCaptionValue(at.lastReply()) }),
          about: { servers: [3], client: true },
          holds: (at) => at.leaders.join() === '3' && at.client.recent.at(-1)?.value === at.value(3, 'x'),
        }),
      ],
    },
    {
      scenario: staleReadScenario,
      cues: [
        defineCue('old', cueOnRule('readStale', 1), 'D§6.4', {
          part: 'old',
          facts: (at) => ({ value: x(at, 1), newer: x(at, 3) }),
          about: { servers: [1, 3] },
          holds: (at) => isTwoSided(at) && at.value(3, 'x') === '2' && at.value(1, 'x') === '1',
          point: serverHighlightTarget(1),
        }),
        defineCue('old-told', cueOnClientResponse(), 'D§6.4', {
          facts: (at) => ({ client: numberCaptionValue(1), value: textCaptionValue(at.lastReply()) }),
          about: { client: true },
          holds: (at) => isTwoSided(at) && at.client.recent.at(-1)?.value === '1',
        }),
      ],
    },
    {
      scenario: leaseReadScenario,
      cues: [
        defineCue('leased', cueOnAllOf(cueOnRule('readByLease', 1), isCut), 'D§6.4.1', {
          part: 'leased',
          facts: (at) => ({ value: x(at, 1) }),
          about: { servers: [1] },
          holds: (at) => isLeased(at, 1) && at.isPartitioned(1, 3) && at.leaders.join() === '1' && at.term === 1,
          point: serverHighlightTarget(1),
        }),
        defineCue('lease-over', cueOnElected(3), 'D§6.4.1', {
          facts: () => ({ old: serversCaptionValue(1) }),
          about: { servers: [3, 1] },
          holds: (at) => !isLeased(at, 1) && isTwoSided(at) && at.server(3).options.stickyLeader,
          point: serverHighlightTarget(3),
        }),
        defineCue('lease-asks', cueOnRule('beginRead', 1), 'D§6.4.1', {
          facts: () => ({ old: serversCaptionValue(1) }),
          about: { servers: [1] },
          holds: (at) => !isLeased(at, 1) && isTwoSided(at) && at.server(1).reads.length === 1,
          point: serverHighlightTarget(1),
        }),
      ],
    },
    {
      scenario: newLeaderReadScenario,
      cues: [
        defineCue('new-waits', cueOnRule('readAwaitsOwnTerm', 2), '§8; D§6.4', {
          part: 'new',
          facts: () => ({ old: serversCaptionValue(1), entry: numberCaptionValue(2) }),
          about: { servers: [2, 1] },
          holds: (at) => at.server(2).commitIndex === 1 && at.server(1).commitIndex === 2 && at.log(2).length === 3,
          point: serverHighlightTarget(2),
        }),
        defineCue('new-own', cueOnCommit(3, 2), '§8; D§6.4', {
          holds: (at) => at.log(2)[2] === 2 && at.server(2).commitIndex === 3 && at.server(2).lastApplied === 3,
          point: serverHighlightTarget(2),
        }),
        defineCue('new-done', cueOnRule('serveRead', 2), '§8; D§6.4', {
          facts: (at) => ({ other: serversCaptionValue(at.transition.flight?.packet.from ?? 0), value: x(at, 2) }),
          about: { servers: [1, 2] },
          holds: (at) => confirmed(at, 2).length >= at.majority && at.value(2, 'x') === '1',
          point: serverHighlightTarget(2),
        }),
      ],
    },
    {
      scenario: followerReadScenario,
      cues: [
        defineCue('follower-asks', cueOnRule('askReadIndex', 4), 'D§6.4', {
          part: 'follower',
          pause: 'midway',
          facts: () => ({ client: numberCaptionValue(2) }),
          about: { servers: [4, 1], client: true },
          holds: (at) =>
            at.server(4).role === 'follower' &&
            at.flights('ReadIndex', { from: 4, to: 1 }).length === 1 &&
            at.value(4, 'x') === '1' &&
            at.value(1, 'x') === '2',
          point: serverHighlightTarget(4),
        }),
        defineCue('follower-index', cueOnRule('sendReadIndex', 1), 'D§6.4', {
          facts: () => ({ reader: serversCaptionValue(4) }),
          about: { servers: [1, 4] },
          holds: (at) => at.server(1).commitIndex === 3 && confirmed(at, 1).length >= at.majority,
          point: serverHighlightTarget(1),
        }),
        defineCue('follower-answers', cueOnRule('followerRead', 4), 'D§6.4', {
          question: 'follower-reads',
          facts: (at) => ({ value: x(at, 4), entry: numberCaptionValue(at.server(4).lastApplied) }),
          about: { servers: [4] },
          holds: (at) => at.value(4, 'x') === '2' && at.server(4).lastApplied === 3 && at.server(4).role === 'follower',
          point: serverHighlightTarget(4),
        }),
      ],
    },
    {
      scenario: unconfirmedLeaderReadScenario,
      cues: [
        defineCue('off', cueOnAllOf(cueOnReceive('ClientRequest', 1), isCut), 'D§6.4', {
          part: 'off',
          facts: (at) => ({ old: serversCaptionValue(1), value: x(at, 1) }),
          about: { servers: [1, 3] },
          holds: (at) =>
            isTwoSided(at) && at.server(1).options.off.join() === 'readLocal' && at.server(1).reads.length === 0,
          point: serverHighlightTarget(1),
        }),
        defineCue(
          'off-broken',
          cueOnAllOf(cueOnClientResponse(), ({ events }) =>
            events.some((event) => event.type === 'return' && event.client === 1),
          ),
          'D§6.4',
          {
            facts: (at) => ({
              writer: numberCaptionValue(2),
              newer: textCaptionValue(at.lastReply(2)),
              reader: numberCaptionValue(1),
              value: textCaptionValue(at.lastReply(1)),
            }),
            about: { client: true },
            holds: (at) =>
              at.client.recent.at(-1)?.value === '1' &&
              (at.cluster.clients[1].recent.at(-1)?.finishedAt ?? 0) < (at.client.recent.at(-1)?.invokedAt ?? 0),
          },
        ),
        defineCue('off-consul', cueOnAction('heal'), 'D§6.4.1', {
          tryAt: 'stale',
          holds: (at) =>
            at.leaders.join() === '3,1' && !at.isPartitioned(1, 3) && at.server(1).options.off.length === 1,
        }),
      ],
    },
  ],
};

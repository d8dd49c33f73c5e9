import { describe, expect, test } from 'vitest';
import { entriesBetween } from '../../engine/cluster-model';
import { type Run, SECOND } from '../../engine/sim';
import { loadAnswerStep } from '../../site/questions/load-answer-step';
import { runStateAt } from '../challenges/run-queries';
import { type ClusterAtStep, clusterAtStep } from '../chapters';
import { isBuiltInLesson } from '../tours/catalog';
import { ms } from '../vocabulary';
import { FAQ_QUESTIONS, FAQ_TOPICS } from '.';
import type { FaqIllustration } from './faq-types';
import { loadFaqIllustration } from './load-faq-illustration';

const termOf = (at: ClusterAtStep, id: number) => at.server(id).currentTerm;
const votes = (at: ClusterAtStep, id: number) => at.voters(id).length;
const running = (at: ClusterAtStep) => at.ids.filter((id) => at.host(id).status === 'up');
const votersOf = (at: ClusterAtStep, id: number) => at.server(id).configuration.voters.join();
const commandsOf = (at: ClusterAtStep, id: number) => {
  const { log } = at.server(id);
  return entriesBetween(log, 1, log.index).flatMap(({ command }) => (command.type === 'client' ? [command] : []));
};
const isTwoSided = (at: ClusterAtStep) =>
  at.leaders.length === 2 && termOf(at, at.leaders[0]) > termOf(at, at.leaders[1]);
/** The first of a leader's entries that is not committed. */
const open = (at: ClusterAtStep, id: number) => at.server(id).commitIndex + 1;

/** What the answer to each question says about its run. */
const CLAIMS: Readonly<Record<string, (at: ClusterAtStep) => boolean>> = {
  // A majority stores the entry, and S1 has committed it.
  'what-is-raft': (at) => at.holders(1, 1).length >= at.majority && at.server(1).commitIndex === 1,
  // One server that votes twice is enough for two leaders in a term.
  malice: (at) => at.leaders.length === 2 && termOf(at, 1) === termOf(at, 2),

  'election-safety': (at) => at.leaders.join() === '1' && votes(at, 1) >= at.majority,
  'leader-append-only': (at) =>
    at.leaders.join() === '2' && at.log(2).join() === '1,2,2,3' && at.log(1).join() === '1,2,2',
  'log-matching': (at) => at.log(2).join() === '1,2,2' && at.log(3).join() === '1,2,2',
  'leader-completeness': (at) => at.leaders.join() === '4' && at.holders(2, 2).includes(4),
  'state-machine-safety': (at) => at.ids.every((id) => at.value(id, 'x') === 'tea'),
  'request-vote': (at) => at.flights('RequestVote', { from: 1 }).length > 0,
  'append-entries': (at) =>
    at.flights('AppendEntries').filter(({ packet }) => 'entries' in packet && packet.entries.length > 0).length === 2,
  liveness: (at) => at.leaders.length === 0 && at.term > 2 && at.crashed.length === 0,
  cap: (at) => running(at).length < at.majority && at.client.pending.length === 1,

  'two-leaders': (at) => isTwoSided(at) && at.ids.filter((id) => !at.isPartitioned(id, 2)).length < at.majority,
  'odd-number': (at) => at.ids.length === 6 && at.majority === 4 && running(at).length === 3,
  'one-of-five-down': (at) => at.crashed.length === 2 && at.majority === 3 && at.client.recent.at(-1)?.status === 'ok',
  'majority-of-all': (at) => at.holders(1, 1).length === 2 && at.majority === 3 && open(at, 2) === 1,
  'half-down': (at) => at.crashed.length === 3 && at.holders(open(at, 5), 2).length === 2,
  'minority-writes': (at) => at.log(2).join() === '2' && at.cluster.clients[1].pending.length === 1,
  'old-leader-stops': (at) => at.holders(open(at, 2), 1).length === 2 && at.majority === 3,
  'two-sites': (at) => at.crashed.join() === '1,2,3' && at.leaders.length === 0 && at.candidates.length > 0,
  // Entry 3 is committed, and the witness is the only running server that has it.
  witness: (at) =>
    at.server(3).options.priorities[2] === 0 &&
    at.server(3).commitIndex === 3 &&
    at.log(2).length === 2 &&
    at.candidates.join() === '2',
  // More than the longest election timeout has passed since the link was cut, and no election has begun.
  'send-only': (at) => at.time > ms(120) + at.cluster.timing.electionMax && at.term === 1 && open(at, 1) === 2,

  'voted-for-null': (at) => termOf(at, 1) === termOf(at, 5) && at.server(1).votedFor === null,
  'why-voted-for': (at) => at.leaders.join() === '1' && at.ids.every((id) => at.server(id).votedFor === 1),
  'candidate-hears-leader': (at) =>
    at.server(3).votedFor === 3 && at.server(3).role === 'follower' && termOf(at, 1) === termOf(at, 3),
  'win-early': (at) => at.leaders.join() === '1' && at.flights('RequestVoteResponse', { to: 1 }).length === 1,
  'leader-steps-down': (at) => at.crashed.length === 0 && at.server(2).role === 'follower' && termOf(at, 2) === 2,
  'random-timeouts': (at) => at.candidates.map((id) => votes(at, id)).join() === '1,1' && at.majority === 2,
  'endless-elections': (at) => at.candidates.map((id) => votes(at, id)).join() === '1,1' && at.leaders.length === 0,
  'short-timeouts': (at) => at.leaders.length === 0 && at.term === 5 && at.crashed.length === 0,
  'no-new-leader': (at) => at.crashed.join() === '1' && at.leaders.includes(2) && termOf(at, 2) === 3,
  'election-pause': (at) => at.crashed.join() === '1' && at.leaders.length + at.candidates.length === 0,
  'terms-differ': (at) => isTwoSided(at) && termOf(at, 3) < termOf(at, 4),
  'returning-server': (at) => termOf(at, 5) > termOf(at, 1) && at.leaders.join() === '1' && at.log(5).length === 1,
  'sticky-voters': (at) => at.leaders[0] === 3 && at.server(4).options.stickyLeader && at.isPartitioned(1, 4),

  'figure-8': (at) => at.log(2).join() === '1,1,3' && at.log(3).join() === '1,2' && votes(at, 3) === 1,
  'figure-8-lost': (at) => at.holders(2, 2).length < at.majority && at.ids.every((id) => at.server(id).commitIndex < 2),
  'no-op': (at) => at.server(1).log.command.type === 'noop' && at.server(1).commitIndex === 3,
  'committed-then-crash': (at) =>
    at.crashed.join() === '1' && at.log(2).length === 2 && at.server(2).commitIndex === 1 && votes(at, 3) === 1,
  'survives-or-not': (at) => at.crashed.join() === '1' && at.holders(3, 1).join() === '1,2',
  'volatile-commit-index': (at) => at.server(2).commitIndex === 0 && at.log(2).length === 2,
  'committed-or-applied': (at) =>
    at.value(1, 'x') === 'tea' && at.log(2).length === 1 && at.server(2).lastApplied === 0,
  // For S5, the leader's nextIndex is too high and its matchIndex too low.
  'three-indexes': (at) =>
    at.server(2).matchIndex[5] < at.log(5).length && at.server(2).nextIndex[5] > at.log(5).length + 1,
  'wait-for-all': (at) => at.server(1).commitIndex === 2 && at.log(3).length === 1,
  'different-logs': (at) => at.log(1).join() === '1,1' && at.log(2).join() === '1,2',
  'deposed-tail': (at) => at.log(1).join() === '1,2,2' && at.log(2).join() === '1,2,2',
  'late-append': (at) =>
    at.log(2).length === 3 &&
    at
      .flights('AppendEntries', { to: 2 })
      .some(({ packet }) => packet.type === 'AppendEntries' && packet.prevLogIndex + packet.entries.length === 2),
  // S1 has already repaired S7's log.
  'faster-back-up': (at) => at.log(7).join() === at.log(1).join() && at.time < ms(100),
  'two-checks': (at) => at.flights('RequestVote', { from: 1 }).length > 0,
  'saved-vote': (at) =>
    at.host(2).durable.votedFor === 1 && at.server(2).votedFor === 1 && at.candidates.join() === '3',

  'read-from-leader': (at) => isTwoSided(at) && at.value(1, 'x') === 'tea' && at.value(2, 'x') === 'milk',
  'read-index': (at) => at.cluster.clients[0].recent.length === 2 && at.log(1).length === 2,
  'follower-reads': (at) => at.server(4).role === 'follower' && at.value(4, 'x') === at.value(1, 'x'),
  'lease-clocks': (at) => at.leaders.join() === '1' && at.isPartitioned(1, 3),
  // The request is in the log twice, but is applied only once.
  'charged-once': (at) =>
    commandsOf(at, 1).filter(({ serial }) => serial === 1).length === 2 && at.value(1, 'x') === '1',
  'request-lost': (at) => commandsOf(at, 2).every(({ serial }) => serial !== 2) && at.client.pending.length === 1,
  'ask-any-server': (at) =>
    at.leaders.join() === '3' &&
    at.cluster.flights.some(({ packet }) => packet.type === 'ClientResponse' && packet.from === 2),
  'requests-without-leader': (at) => at.client.pending.length === 1 && at.crashed.join() === '1',

  'joint-consensus': (at) =>
    votersOf(at, 3) === '1,2,3' && at.server(3).configuration.next?.length === 5 && open(at, 3) === 2,
  'why-not-restart': (at) =>
    termOf(at, 1) === termOf(at, 4) && at.leaders.length === 2 && votersOf(at, 1) !== votersOf(at, 4),
  'leader-leaves': (at) => at.leaders.join() === '1' && votersOf(at, 1) === '2,3',
  'removed-disturbs': (at) => termOf(at, 4) > termOf(at, 1) && at.leaders.join() === '1' && votersOf(at, 1) === '1,2,3',
  'change-overwritten': (at) => votersOf(at, 1) === '1,2,3,4,5' && at.log(1).join() === '1,2,2',
  learners: (at) => votersOf(at, 3) === '1,2,3' && at.log(4).length === 1,
  'snapshot-contents': (at) => at.server(2).snapshot?.last.index === 3 && at.value(2, 'x') === 'tea',
  'who-needs-snapshot': (at) => at.server(1).snapshot?.last.index === 3 && at.log(3).length === 2,
  'old-snapshot': (at) => at.server(3).log.index === 5 && at.server(3).commitIndex >= 4,

  // The old leader is still up, and the others have elected a new one.
  'etcd-slow-disk': (at) => isTwoSided(at) && at.crashed.length === 0 && at.leaders[1] === 1,
  'late-heartbeat': (at) => at.host(1).writeDoneAt > at.time && at.flights('AppendEntries', { from: 1 }).length === 0,
  'many-elections': (at) =>
    at.term === 2 &&
    at.crashed.length === 0 &&
    at.cluster.timing.electionMax < 2 * at.cluster.network.quality.latency.min,
  // A leader steps down while a client waits for a read from it.
  'leader-changed': (at) =>
    at.transition.before?.role === 'leader' &&
    at.cluster.clients.some(({ pending }) => pending.some(({ operation }) => operation.type === 'read')),
  'slow-apply': (at) => at.value(1, 'x') === 'tea' && at.value(2, 'x') === null,
  'timeouts-across-sites': ({ leaders, cluster: { timing } }) =>
    timing.electionMin >= 10 * timing.heartbeat && leaders.length === 1,
  'quorum-lost': (at) =>
    at.crashed.join() === '2,3' &&
    at.log(1).length === 3 &&
    at.holders(4, 2).join() === '2,3' &&
    at.client.recent.at(-1)?.value === '2',
  'replace-member': (at) =>
    running(at).length === 2 && at.majority === 3 && open(at, 1) === 4 && at.log(1).length === 4,
  'dead-members': (at) => votersOf(at, 1) === '1,2,3,4' && at.crashed.join() === '3,4' && at.majority === 3,
  'leave-or-fail': (at) => at.leaders.length === 0 && votersOf(at, 2) === '1,2' && votersOf(at, 3) === '1,2,3',
  'one-of-two': (at) => at.majority === 2 && at.candidates.join() === '2' && at.crashed.join() === '1',
  'lonely-server': (at) => at.candidates.join() === '3' && votersOf(at, 3) === '1,2,3' && termOf(at, 3) > 1,
  'cluster-size': (at) => at.ids.length === 7 && at.majority === 4 && at.flights('AppendEntries').length >= 6,
  'client-retries': (at) => at.client.recent.at(-1)?.status === 'unknown' && at.value(1, 'x') === '1',
  // The Accept messages are in flight, and no majority has accepted the value yet.
  paxos: (at) => at.flights('Accept').length === 4 && at.serversStoring('x=5').length < 3,
  // A committed entry is gone from the disk of a server that had acknowledged it.
  'lying-disk': (at) => at.leaders.join() === '2' && commandsOf(at, 1).length === 1 && commandsOf(at, 2).length === 0,
  'hung-disk': (at) => at.leaders.length === 2 && at.host(1).writeDoneAt > at.time + SECOND,
  // The write has waited for the leader's disk.
  'leader-disk': (at) => at.server(1).commitIndex === 2 && at.host(1).durable.log.index === 2,
  // The winner's log ends in an older term than the log of one of its voters.
  'debug-lab': (at) =>
    at.leaders.some((id) => at.voters(id).some((voter) => at.server(voter).log.term > at.server(id).log.term)),
  'broken-link': (at) => at.crashed.length === 0 && at.transition.before?.role === 'leader' && termOf(at, 1) === 2,
};

/** Answers that no run can show, such as the one about Raft's name. */
const NOT_IN_A_RUN = ['name'];

async function clusterAt(at: FaqIllustration): Promise<ClusterAtStep> {
  if ('chapter' in at && isBuiltInLesson(at.chapter)) {
    const { step } = await loadAnswerStep('en', at);
    return runStateAt(step.run as Run, step.time);
  }
  const { chapter, position } = await loadFaqIllustration(at);
  return clusterAtStep(chapter, position);
}

describe('the run of a question shows what its answer says', () => {
  // Real bugs have a test of their own.
  test.each(FAQ_QUESTIONS.filter(({ bug }) => !bug))('$id', async ({ id, at }) => {
    const cluster = await clusterAt(at);
    const claim = CLAIMS[id];
    if (NOT_IN_A_RUN.includes(id)) expect(claim).toBeUndefined();
    else expect(claim(cluster)).toBe(true);
  });

  test('every claim belongs to a question', () => {
    const ids = FAQ_QUESTIONS.map(({ id }) => id);
    expect(Object.keys(CLAIMS).filter((id) => !ids.includes(id))).toEqual([]);
    expect(new Set([...ids, ...FAQ_TOPICS.map(({ id }) => id)]).size, 'ids are unique').toBe(
      ids.length + FAQ_TOPICS.length,
    );
  });
});

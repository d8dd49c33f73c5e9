import { describe, expect, test } from 'vitest';
import {
  deliveryTransitions,
  ms,
  quietTestRun,
  simulateTestRun,
  type TimedTestActions,
} from '../../testing/runs/simulator-test-helpers';
import { type ServerId, termAt } from '../cluster-model';
import { findViolations } from '../invariants';
import type { AppendEntriesResponse, DecisionAnswer, DecisionId, RuleId } from '../raft';
import { withRecordedAction } from './edit-run';
import { advanceCluster } from './raft-adapter';
import { createRaftCluster } from './raft-cluster';

const decide = (server: ServerId, decision: DecisionAnswer) => ({ type: 'decide', server, decision }) as const;
const expire = (server: ServerId) => ({ type: 'expireTimer', server }) as const;

/** S1 asks for votes at 1 ms and becomes the leader at 21 ms. S2 asks at 2 ms, in the same term. */
const rivals = quietTestRun({ actions: [[2, expire(2)]] });

const rulesAt = (server: ServerId, run = rivals, until = 40) =>
  simulateTestRun(run, until)
    .transitions.filter((transition) => transition.server === server && transition.kind === 'deliver')
    .map(({ rules }) => rules);

describe('a decision made by an action', () => {
  test('takes the place of the next one of its kind, and of no later one', () => {
    const run = quietTestRun({
      actions: [
        [3, decide(3, { type: 'grantVote', answer: false })],
        [50, expire(2)],
      ],
    });
    const [first, ...later] = rulesAt(3, run, 70).filter((rules) =>
      rules.some((rule: RuleId) => rule === 'overruled' || rule === 'grantVote'),
    );
    expect(first).toContain('overruled');
    expect(later).toEqual([expect.arrayContaining(['grantVote'])]);
  });

  test('a second vote elects two leaders of one term', () => {
    const twice = ([3, 4] as const).reduce(
      (run, server) =>
        withRecordedAction(run, ms(11) + 500 + server, decide(server, { type: 'grantVote', answer: true })),
      rivals,
    );
    expect(findViolations(rivals, ms(60))).toEqual([]);
    expect(findViolations(twice, ms(60))).toMatchObject([{ property: 'electionSafety', servers: [1, 2] }]);
  });

  test('that agrees with Raft changes nothing', () => {
    const told = withRecordedAction(rivals, ms(11) + 500, decide(3, { type: 'grantVote', answer: false }));
    expect(rulesAt(3, told)).toEqual(rulesAt(3));
  });

  test('may drop entries that both logs have, or commit what only the leader stores', () => {
    const write = {
      type: 'clientRequest',
      client: 1,
      operation: { type: 'put', key: 'x', value: '1' },
      to: 1,
    } as const;
    /** The leader's commitIndex after each response that acknowledges entry 1. */
    const commits = (...actions: TimedTestActions) =>
      deliveryTransitions(
        simulateTestRun(quietTestRun({ actions: [[30, write], ...actions] }), 70),
        'AppendEntriesResponse',
      )
        .filter(({ flight }) => (flight?.packet as AppendEntriesResponse | undefined)?.matchIndex === 1)
        .map(({ after }) => after?.commitIndex);
    const told = (answer: number) => commits([45, decide(1, { type: 'commitEntries', answer })]);
    expect(commits()).toEqual([0, 1, 1, 1]);
    expect(told(1)).toEqual([1, 1, 1, 1]);
    // Even an override can't commit entries that the leader doesn't have.
    expect(told(99)).toEqual([1, 1, 1, 1]);
    // An answer beyond the end of the log keeps only the entries that exist, and the leader's entries follow them.
    const keeper = simulateTestRun(
      quietTestRun({
        actions: [
          [30, write],
          [35, decide(3, { type: 'keepEntries', answer: 99 })],
        ],
      }),
      55,
    );
    expect(keeper.cluster.hosts[2].server.log.index).toBe(1);

    const mismatch = quietTestRun({
      initial: [[1, 1], [1], [1, 1], [1, 1], [1, 1]].map((log) => ({ currentTerm: 1, votedFor: null, log })),
      actions: [
        [30, write],
        [35, decide(3, { type: 'keepEntries', answer: 0 })],
      ],
    });
    const { log } = simulateTestRun(mismatch, 55).cluster.hosts[2].server;
    expect([log.index, termAt(log, 1)]).toEqual([1, 2]);
  });
});

test('whoever listens hears every decision with the answer of Raft, and may give another', () => {
  const heard: [DecisionId, unknown, RuleId][] = [];
  const cluster = createRaftCluster(rivals);
  advanceCluster(cluster, rivals, ms(40), null, (decision, { answer, rule }, { id }) => {
    if (id === 3) heard.push([decision, answer, rule]);
    return answer;
  });
  expect(heard).toEqual([
    ['grantVote', true, 'grantVote'],
    ['storeTerm', true, 'persistBeforeSend'],
    ['storeVote', true, 'persistBeforeSend'],
    ['grantVote', false, 'refuseSecondVote'],
    ['acceptEntries', true, 'acceptHeartbeat'],
  ]);
  expect(cluster.hosts[0].server.role).toBe('leader');

  const stubborn = createRaftCluster(rivals);
  advanceCluster(stubborn, rivals, ms(40), null, (decision, { answer }) =>
    decision === 'countVotes' ? (false as never) : answer,
  );
  expect(stubborn.hosts.map(({ server }) => server.role)).not.toContain('leader');
});

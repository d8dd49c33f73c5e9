/** Chains of causes and facts for rules beyond Figure 2, in the runs that the texts are tested with. */
import { describe, expect, test } from 'vitest';
import { CHAPTERS } from '../../../content/chapters';
import { figure8Scenario, SCENARIOS, type Scenario } from '../../../content/scenarios';
import { topicTextsOf } from '../../../i18n';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { RAFT_EXTENSION_TEST_RUNS } from '../../../testing/runs/raft-extension-test-runs';
import { ms, type TimedTestActions, testRun } from '../../../testing/runs/simulator-test-helpers';
import { sampleUnlessFull } from '../../../testing/seeded-sample';
import type { RuleId } from '../../raft';
import { type Action, defaultRunConfig, type Run, type Transition } from '../../sim';
import { clusterAt, createTrace, transitionsBetween } from '../trace-operations';
import { explainTransition, explanationStepOf, type TransitionExplanation } from './explain-transition';
import type { ExplanationTopic } from './topic-priorities';
import { transitionFacts } from './transition-facts';
import { explanationTopicOf, mostNotableTransitionAt } from './transition-topics';

const traces = new Map(
  RAFT_EXTENSION_TEST_RUNS.map(({ name, run, until }) => [name, { trace: createTrace(run), until: until * 1000 }]),
);

function find(name: string) {
  const found = traces.get(name);
  if (found === undefined) throw new Error(`There is no run called ${name}.`);
  return { trace: found.trace, all: transitionsBetween(found.trace, 0, found.until) };
}

/** The explanation of the first (or n-th) transition with this topic. */
function about(name: string, topic: ExplanationTopic, n = 0): TransitionExplanation {
  const { trace, all } = find(name);
  const found = all.filter((transition) => explanationTopicOf(transition) === topic)[n];
  if (found === undefined) throw new Error(`${name} has nothing about ${topic}.`);
  return explainTransition(trace, found);
}

const topicsOf = ({ steps }: TransitionExplanation): ExplanationTopic[] => steps.map(({ topic }) => topic);
const actorsOf = ({ steps }: TransitionExplanation): number[] => steps.map(({ facts }) => facts.server);

test('a client that gives up on a read has no answer, but there is no effect that it could not know of', () => {
  const read: Action = { type: 'clientRequest', client: 1, operation: { type: 'get', key: 'x' }, to: 1 };
  const run = testRun({ actions: [1, 2, 3].map((server) => [1, { type: 'crash', server }]) });
  const trace = createTrace({ ...run, actions: [...run.actions, { at: ms(2), action: read }] });
  const givesUp = transitionsBetween(trace, 0, ms(20_000)).find((step) => explanationTopicOf(step) === 'clientGivesUp');
  const { facts } = explainTransition(trace, givesUp ?? expect.fail());
  expect(topicTextsOf(loadAllTextsSync('en'), 'clientGivesUp').why(facts)).toMatchInlineSnapshot(
    `"Client 1 gave up on reading x. Reads don’t change anything, so it’s safe to try again."`,
  );
  expect(topicTextsOf(loadAllTextsSync('zh-CN'), 'clientGivesUp').why(facts)).toMatchInlineSnapshot(
    `"客户端 1 不再等 x 的值。它没有得到回复，不过读请求什么都不改变，重新读一次就行。"`,
  );
});

test('a leader that loses its majority counts the replies within its own timeout', () => {
  const run = testRun({
    servers: 5,
    options: { checkQuorum: true },
    actions: [
      [1, { type: 'expireTimer', server: 1 }],
      [100, { type: 'setElectionMin', server: 1, electionMin: ms(600) }],
      ...[3, 4, 5].map((server): TimedTestActions[number] => [200, { type: 'crash', server }]),
      [400, { type: 'crash', server: 2 }],
    ],
  });
  const trace = createTrace(run);
  const stepsDown = transitionsBetween(trace, 0, ms(2000)).find((step) => explanationTopicOf(step) === 'quorumLost');
  expect(explainTransition(trace, stepsDown ?? expect.fail()).facts.members).toEqual([1, 2]);
});

test('turning on the lookup of retries is reported like any other option', () => {
  const options = { ...testRun({}).config.options, retryLookup: true };
  const trace = createTrace(testRun({ actions: [[1, { type: 'setOptions', options }]] }));
  const change = transitionsBetween(trace, 0, ms(2)).find((step) => explanationTopicOf(step) === 'setOptions');
  expect(explainTransition(trace, change ?? expect.fail()).facts.changes).toEqual([
    { type: 'flag', flag: 'retryLookup', on: true },
  ]);
});

test('a pre-vote that is refused for a shorter log of a later term is explained by the length', () => {
  const { run, until } = SCENARIOS.find(({ id }) => id === 'break-termAndLength') ?? expect.fail();
  const trace = createTrace({ ...run, config: { ...run.config, options: { ...run.config.options, preVote: true } } });
  const refusal = transitionsBetween(trace, 0, until).findLast(
    (step) => explanationTopicOf(step) === 'refusePreVote' && step.server === 1,
  );
  const { facts } = explainTransition(trace, refusal ?? expect.fail());
  expect(topicTextsOf(loadAllTextsSync('en'), 'refusePreVote').why(facts)).toMatchInlineSnapshot(
    `"S3’s log ends at index 2 in term 2. S1’s log ends at index 3 in term 1, so it’s longer but less up-to-date. Real Raft would grant the vote to the log with the later last term."`,
  );
  expect(topicTextsOf(loadAllTextsSync('zh-CN'), 'refusePreVote').why(facts)).toMatchInlineSnapshot(
    `"S3 的日志到任期 2 的条目 2；S1 的日志到任期 1 的条目 3，只是更长。按 Raft 的规则，最后任期更大的一方应当得票。"`,
  );
});

test('a leader that takes a confirmation for a copy is not said to have a majority of copies', () => {
  const { run, until } = SCENARIOS.find(({ id }) => id === 'break-ackBeforeFsync') ?? expect.fail();
  const trace = createTrace(run);
  const commit = transitionsBetween(trace, 0, until).find((step) => explanationTopicOf(step) === 'commitByCounting');
  const { facts } = explainTransition(trace, commit ?? expect.fail());
  expect(topicTextsOf(loadAllTextsSync('en'), 'commitByCounting').why(facts)).toMatchInlineSnapshot(
    `"In this run, an acknowledgment is enough, so S1 and S3 count as storing entry 1 from term 1, the leader’s own term. Two of three is a majority."`,
  );
});

describe('elections', () => {
  test('an election after pre-votes names who granted them', () => {
    const explanation = about('pre-votes', 'beginElection');
    expect(topicsOf(explanation)).toEqual([
      'electionTimer',
      'askPreVote',
      'grantPreVote',
      'grantPreVote',
      'beginElection',
    ]);
    expect(explanation.facts.because).toBe('preVotes');
  });

  test('an election after a transfer starts with the leader that wanted it', () => {
    const explanation = about('handing over', 'winElection', 1);
    expect(topicsOf(explanation)).toEqual([
      'beginTransfer',
      'sendTimeoutNow',
      'electAtOnce',
      'grantVote',
      'grantVote',
      'winElection',
    ]);
    expect(actorsOf(explanation).slice(0, 3)).toEqual([1, 1, 3]);
    expect(explanation.steps[0].facts).toMatchObject({ target: 3, because: '' });
  });

  test('a transfer may start because of priorities', () => {
    expect(topicsOf(about('priorities', 'electAtOnce'))).toEqual(['yieldToPriority', 'sendTimeoutNow', 'electAtOnce']);
    expect(about('priorities', 'yieldToPriority').facts).toMatchObject({ target: 3, priority: 2, ownPriority: 1 });
  });

  test('in a joint configuration votes are counted in both halves', () => {
    const { facts } = about('election while joint', 'winElection', 1);
    expect(facts).toMatchObject({
      voters: [1, 2, 3],
      nextVoters: [1, 2, 4, 5],
      servers: 3,
      majority: 2,
      nextMajority: 3,
    });
    expect(facts.count).toBeGreaterThanOrEqual(2);
    expect(facts.nextCount).toBeGreaterThanOrEqual(3);
  });

  test('only voters count, not all servers', () => {
    const { facts } = about('joint', 'winElection');
    expect(facts).toMatchObject({ servers: 3, majority: 2, voters: [1, 2, 3], nextVoters: [] });
    expect(about('joint', 'beginElection').facts.others).toEqual([2, 3]);
  });
});

describe('a server whose timer the user expires', () => {
  /** S1's timer expires at 20 ms, which makes it the leader, and S2's expires at 260 ms. */
  const second = (actions: TimedTestActions): TransitionExplanation => {
    const expire = (server: number) => ({ type: 'expireTimer', server }) as const;
    const trace = createTrace(testRun({ actions: [[20, expire(1)], ...actions, [260, expire(2)]] }));
    const stands = transitionsBetween(trace, ms(260), ms(261)).find(({ kind }) => kind === 'electionTimeout');
    return explainTransition(trace, stands as Transition);
  };

  test('while it hears its leader: the leader is not blamed', () => {
    const explanation = second([]);
    expect(topicsOf(explanation)).toEqual(['expireTimer', 'electionTimer', 'beginElection']);
    expect(explanation.facts.because).toBe('forced');
    expect(topicTextsOf(loadAllTextsSync('en'), 'beginElection').why(explanation.facts)).toMatchInlineSnapshot(
      `"S2 was forced to time out early. It started term 2 and voted for itself, and now it’s asking the other four servers for their votes."`,
    );
  });

  test('while messages are lost by chance: the same', () => {
    const quality = { ...defaultRunConfig(3).network, loss: 1_000_000 };
    const lossy = second([[150, { type: 'setLink', from: 1, to: 2, quality }]]);
    expect(topicsOf(lossy)).toEqual(['expireTimer', 'electionTimer', 'beginElection']);
    expect(lossy.facts.because).toBe('forced');
  });

  test('after its leader crashed or was cut off: that is the reason', () => {
    const crashed = second([[200, { type: 'crash', server: 1 }]]);
    expect(topicsOf(crashed)).toEqual(['lastHeard', 'crash', 'electionTimer', 'beginElection']);
    expect(crashed.facts.because).toBe('timer');
    const cut = second([[120, { type: 'isolate', server: 1 }]]);
    expect(topicsOf(cut)).toEqual(['lastHeard', 'lose', 'electionTimer', 'beginElection']);
  });
});

test('a candidate whose log is older than those of a majority: its timeouts are forced, and no tie is blamed', () => {
  const { run, until } = SCENARIOS.find(({ id }) => id === 'figure-7') as Scenario;
  const won = transitionsBetween(createTrace(run), 0, until).find(({ after }) => after?.role === 'leader');
  const at = (won?.at ?? 0) + 1;
  const expire = { type: 'expireTimer', server: 3 } as const;
  const trace = createTrace({
    ...run,
    actions: [
      { at: ms(10), action: { type: 'expireTimer', server: 1 } },
      { at, action: expire },
      { at: at + ms(30), action: expire },
    ],
  });
  const [first, second] = transitionsBetween(trace, at, at + ms(31)).filter(
    ({ kind, server }) => kind === 'electionTimeout' && server === 3,
  );
  const why = (transition: Transition) => {
    const { topic, facts } = explainTransition(trace, transition);
    return topicTextsOf(loadAllTextsSync('en'), topic).why(facts);
  };
  expect(why(first)).toMatchInlineSnapshot(
    `"S3 was forced to time out early. It started term 9 and voted for itself, and now it’s asking the other six servers for their votes."`,
  );
  expect(why(second)).toMatchInlineSnapshot(
    `"S3 timed out again without winning term 9 or hearing from a winner. It starts term 10, but it can’t win because too many servers have more up-to-date logs."`,
  );
});

test('ties are said to last while no timeout is shorter than another by as long as a message takes', () => {
  const reasons = (electionMax: number) => {
    const trace = createTrace(
      testRun({ timing: { electionMin: ms(150), electionMax: ms(electionMax), heartbeat: ms(75) } }),
    );
    const again = transitionsBetween(trace, 0, ms(5000)).filter((one) => explanationTopicOf(one) === 'electAgain');
    return again.map((one) => explainTransition(trace, one).facts.because);
  };
  expect(new Set(reasons(152))).toEqual(new Set(['tie']));
  expect(new Set(factsIn('split-vote', 'electAgain').map(({ because }) => because))).toEqual(new Set(['timer']));
});

test('an election because the leader waited for its disk names the write', () => {
  const { run, until } = SCENARIOS.find(({ id }) => id === 'slow-disk') as Scenario;
  const trace = createTrace(run);
  const stands = transitionsBetween(trace, 240_000, until).find((one) => explanationTopicOf(one) === 'beginElection');
  const explanation = explainTransition(trace, stands as Transition);
  expect(topicsOf(explanation)).toEqual(['lastHeard', 'slowWrite', 'electionTimer', 'beginElection']);
  expect(explanation.steps[1].facts).toMatchObject({ server: 1, count: 400 });
});

/** All facts about a topic in a scenario. */
function factsIn(id: string, topic: ExplanationTopic) {
  const { run, until } = SCENARIOS.find((scenario) => scenario.id === id) as Scenario;
  const trace = createTrace(run);
  return transitionsBetween(trace, 0, until)
    .filter((transition) => explanationTopicOf(transition) === topic)
    .map((transition) => explainTransition(trace, transition).facts);
}

test('a hint is either a conflicting term or a log that is too short', () => {
  const why = topicTextsOf(loadAllTextsSync('en'), 'jumpBack').why;
  const sentences = factsIn('figure-7-hint', 'jumpBack').map(why);
  expect(new Set(sentences)).toMatchInlineSnapshot(`
    Set {
      "S2’s log ends at entry 9, so S1 skips straight back and sets nextIndex to 10.",
      "S3’s log ends at entry 4, so S1 skips straight back and sets nextIndex to 5.",
      "S6’s log ends at entry 7, so S1 skips straight back and sets nextIndex to 8.",
      "S7 reported that the conflict is in term 3, so S1 doesn’t have to back up one entry at a time. It sets nextIndex to 7.",
      "S6 reported that the conflict is in term 4, so S1 doesn’t have to back up one entry at a time. It sets nextIndex to 6.",
      "S7 reported that the conflict is in term 2, so S1 doesn’t have to back up one entry at a time. It sets nextIndex to 4.",
    }
  `);
});

test('a candidate waits for other votes only while they could elect it', () => {
  const refusals = factsIn('candidate-yields', 'countRefusal');
  expect(refusals.map(({ because }) => because)).toEqual(['', '', 'lost']);
});

test('without a rule that writes depend on, an answer to a client is not called final', () => {
  const why = topicTextsOf(loadAllTextsSync('en'), 'clientDone').why;
  expect(factsIn('break-lengthOnly', 'clientDone').map(why)).toMatchInlineSnapshot(`
    [
      "S2 told client 1 that x←2 succeeded, but it could still be lost because this run breaks a rule.",
    ]
  `);
  expect(factsIn('replication', 'clientDone').map(why)).toMatchInlineSnapshot(`
    [
      "S1 told client 1 that x←1 succeeded, and now it can’t be lost. Every server stores it.",
      "S1 told client 1 that y←4 succeeded, and now it can’t be lost. Every server stores it.",
    ]
  `);
  expect(factsIn('break-readLocal', 'clientDone').map(why)).toMatchInlineSnapshot(`
    [
      "S1 told client 1 that x←1 succeeded, and now it can’t be lost. Every server stores it.",
      "S2 told client 1 that x←2 succeeded, and now it can’t be lost. It’s stored on a majority (S2 and S3).",
      "S1 told client 1 the value of x.",
    ]
  `);
});

test('a client that a server has sent on was not told to ask only the next one', () => {
  // For y←0, the client asks S2, which redirects it to S1.
  expect(
    new Set(factsIn('two-leaders', 'clientRetries').map(topicTextsOf(loadAllTextsSync('en'), 'clientRetries').why)),
  ).toMatchInlineSnapshot(`
    Set {
      "Client 1 timed out and tries S1 again. It was told to use that server, so it doesn’t look for another one, and x←7 has to wait for S1.",
      "Client 1 timed out and tries S3 again. It was told to use that server, so it doesn’t look for another one, and z←3 has to wait for S3.",
      "Client 1 timed out and tries S1 again. It was told to use that server, so it doesn’t look for another one, and y←0 has to wait for S1.",
    }
  `);
});

describe('a leader', () => {
  test('that lost its majority names who responded last, and what cut it off', () => {
    const explanation = about('pre-votes', 'quorumLost');
    expect(explanation.facts.members).toEqual([1, 2]);
    expect(topicsOf(explanation)).toEqual(['lastAnswer', 'lastAnswer', 'lastAnswer', 'partition', 'quorumLost']);
    expect(new Set(explanation.steps.slice(0, 3).map(({ facts }) => facts.other))).toEqual(new Set([3, 4, 5]));
  });

  test('that aborts a transfer names the target', () => {
    const explanation = about('handing over in vain', 'abandonTransfer');
    expect(explanation.facts.target).toBe(3);
    expect(topicsOf(explanation)).toEqual(['beginTransfer', 'abandonTransfer']);
  });

  test('that abandons new servers names them', () => {
    const explanation = about('slow newcomer', 'giveUpCatchUp');
    expect(explanation.facts.newcomers).toEqual([4]);
    expect(topicsOf(explanation)).toEqual(['catchUp', 'giveUpCatchUp']);
    expect(about('slow newcomer', 'nextRound', 1).facts).toMatchObject({ newcomers: [4], round: 3 });
  });
});

describe('membership', () => {
  test('a joint configuration ends with a commit by both majorities', () => {
    const explanation = about('joint', 'leaveJoint');
    const topics = topicsOf(explanation);
    expect(topics[0]).toBe('beginJoint');
    expect(topics.slice(1, -2).every((topic) => topic === 'appendEntries')).toBe(true);
    expect(topics.slice(-2)).toEqual(['commitByCounting', 'leaveJoint']);
    const { facts } = explanation.steps[topics.length - 2];
    expect(facts).toMatchObject({ servers: 3, majority: 2, nextMajority: 2, nextVoters: [3, 4, 5] });
    expect(Math.min(facts.count, facts.nextCount)).toBeGreaterThanOrEqual(2);
    expect(explanation.facts).toMatchObject({ voters: [3, 4, 5], nextVoters: [], oldVoters: [1, 2, 3] });
  });

  test('a leader steps down when a configuration without it is committed', () => {
    const explanation = about('one server at a time', 'leaveCluster');
    expect(topicsOf(explanation)[0]).toBe('changeMember');
    expect(explanation.facts).toMatchObject({ server: 1, voters: [2, 3, 4], index: 4, broken: '' });
    expect(about('broken', 'leaveCluster').facts).toMatchObject({ voters: [2, 4, 5], broken: 'removeSelfEarly' });
  });

  test('only new servers catch up before a change', () => {
    expect(topicsOf(about('one server at a time', 'changeMember'))).toEqual(['catchUp', 'changeMember']);
    expect(topicsOf(about('one server at a time', 'changeMember', 1))).toEqual(['changeMember']);
  });

  test('a rejected change has a reason', () => {
    expect(about('one server at a time', 'refuseSecondChange').facts).toMatchObject({
      because: 'catchUp',
      newcomers: [4],
    });
    expect(about('one server at a time', 'refuseEarlyChange').facts.term).toBe(1);
  });

  test('a rollback names the removed and the restored configuration', () => {
    expect(about('rolled back', 'rollBackConfiguration').facts).toMatchObject({ index: 2, voters: [1, 2, 3, 4, 5] });
  });
});

describe('snapshots and reads', () => {
  test('the story of a snapshot starts where it was taken', () => {
    const explanation = about('snapshots', 'installSnapshot');
    expect(topicsOf(explanation)).toEqual(['takeSnapshot', 'sendSnapshot', 'installSnapshot']);
    expect(explanation.facts).toMatchObject({ server: 3, other: 1, from: 0, index: 6, broken: '' });
    expect(explanation.steps[1].facts).toMatchObject({ others: [3], index: 6 });
  });

  test('the story of a read includes the servers that confirmed the leader since it arrived', () => {
    const explanation = about('reads', 'serveRead');
    expect(topicsOf(explanation)).toEqual(['beginRead', 'acceptHeartbeat', 'serveRead']);
    expect(explanation.facts).toMatchObject({ key: 'x', client: 1, count: 2, majority: 2 });
    expect(explanation.facts.members).toContain(1);
    expect(explanation.facts.members).toContain(explanation.steps[1].facts.server);
  });

  test('an unconfirmed read is described as such', () => {
    expect(about('broken', 'answersUnchecked').facts).toMatchObject({ server: 1, client: 1, key: 'x' });
  });
});

describe('actions from outside', () => {
  test('changed options are named', () => {
    expect(about('broken', 'setOptions').facts.changes).toEqual([
      { type: 'rule', rule: 'configJump', on: false },
      { type: 'rule', rule: 'readLocal', on: false },
      { type: 'rule', rule: 'removeSelfEarly', on: false },
      { type: 'flag', flag: 'preVote', on: true },
      { type: 'number', option: 'snapshotEvery', value: 20 },
    ]);
    expect(about('broken', 'setOptions', 1).facts.changes).toEqual([
      { type: 'rule', rule: 'configJump', on: true },
      { type: 'rule', rule: 'removeSelfEarly', on: true },
      { type: 'flag', flag: 'preVote', on: false },
      { type: 'number', option: 'snapshotEvery', value: 0 },
      { type: 'priorities', values: [1, 2] },
    ]);
  });

  test('an action without effect has a reason', () => {
    for (const type of ['changeMembers', 'transfer', 'compact'] as const satisfies Action['type'][]) {
      expect(about('broken', type).facts.because).toBe('notLeader');
    }
  });

  test('without the run the changed options are unknown', () => {
    const { trace, all } = find('broken');
    const [set] = all.filter(({ action }) => action?.type === 'setOptions');
    expect(transitionFacts(set, 'setOptions', trace.head).changes).toEqual([]);
    expect(transitionFacts(set, 'setOptions', trace.head, trace.run).changes).toHaveLength(5);
  });
});

test('elections and commits name as many servers as they need, in both halves of a joint configuration', () => {
  let joint = 0;
  for (const { trace, until } of traces.values()) {
    for (const transition of transitionsBetween(trace, 0, until)) {
      const topic = explanationTopicOf(transition);
      if (topic !== 'winElection' && topic !== 'commitByCounting') continue;
      const { facts } = explainTransition(trace, transition);
      expect(facts.count).toBeGreaterThanOrEqual(facts.majority);
      expect(facts.majority * 2).toBeGreaterThan(facts.voters.length);
      expect(facts.nextCount).toBeGreaterThanOrEqual(facts.nextMajority);
      if (facts.nextVoters.length > 0) joint++;
    }
  }
  expect(joint).toBeGreaterThan(0);
});

test('every rule beyond Figure 2 is the topic of some step, or belongs to one that is', () => {
  const told = new Set<ExplanationTopic>();
  for (const { trace, until } of traces.values()) {
    for (const transition of transitionsBetween(trace, 0, until)) told.add(explanationTopicOf(transition));
  }
  const companions: RuleId[] = ['caughtUp', 'keepAfterSnapshot'];
  const beyond: RuleId[] = [
    ...(['stayQuiet', 'askPreVote', 'grantPreVote', 'refusePreVote', 'countPreVote', 'ignoreWhileLed'] as const),
    ...(['quorumLost', 'beginTransfer', 'sendTimeoutNow', 'electAtOnce', 'holdForTransfer'] as const),
    ...(['abandonTransfer', 'yieldToPriority', 'catchUp', 'nextRound', 'giveUpCatchUp', 'changeMember'] as const),
    ...(['beginJoint', 'leaveJoint', 'adoptConfiguration', 'rollBackConfiguration', 'leaveCluster'] as const),
    ...(['refuseSecondChange', 'refuseEarlyChange', 'takeSnapshot', 'sendSnapshot', 'installSnapshot'] as const),
    ...(['ignoreOldSnapshot', 'beginRead', 'readAwaitsOwnTerm', 'serveRead', 'readByLease', 'readStale'] as const),
  ];
  expect(beyond.filter((rule) => !told.has(rule))).toEqual([]);
  expect(companions.filter((rule) => told.has(rule))).toEqual([]);
});

test('a step keeps the numbers of its own time, however old it is', () => {
  const trace = createTrace(figure8Scenario.run);
  const heldBack = transitionsBetween(trace, 0, figure8Scenario.until).filter(
    (transition) => explanationTopicOf(transition) === 'holdBackOldTerm',
  );
  expect(heldBack.map((transition) => explanationStepOf(trace, transition).facts.index)).toContain(2);
});

test('later events don’t change what a step says', () => {
  const forgetful = { ...testRun({}).config.options, off: ['noPersistVote' as const] };
  const trace = createTrace(
    testRun({
      servers: 3,
      options: forgetful,
      actions: [
        [1, { type: 'expireTimer', server: 1 }],
        [100, { type: 'addServer' }],
        [110, { type: 'crash', server: 2 }],
        [120, { type: 'addServer' }],
        [130, { type: 'setOptions', options: { ...forgetful, off: [] } }],
      ],
    }),
  );
  const steps = transitionsBetween(trace, ms(99), ms(200))
    .filter(({ action }) => action !== null && action.type !== 'setOptions')
    .map((transition) => explanationStepOf(trace, transition))
    .map(({ topic, facts }) => topicTextsOf(loadAllTextsSync('en'), topic).step(facts));
  expect(steps).toEqual(['S4 was added', 'S2 crashed and lost its vote', 'S5 was added']);
});

test('the step of an abandoned transfer names its target', () => {
  const { trace, all } = find('handing over in vain');
  const step = explanationStepOf(trace, all.find(({ rules }) => rules.includes('abandonTransfer')) ?? expect.fail());
  expect(topicTextsOf(loadAllTextsSync('en'), step.topic).step(step.facts)).toBe('S1 abandoned the transfer to S3');
});

test('every event is described with the state of its own time', () => {
  const why = loadAllTextsSync('en');
  const wrong = new Map<ExplanationTopic, string>();
  for (const { run, until } of SCENARIOS) {
    // The live trace never runs past the transition that it describes, so it can't mix in anything later.
    const [trace, live] = [createTrace(run), createTrace(run)];
    for (const transition of transitionsBetween(trace, 0, until)) {
      const topic = explanationTopicOf(transition);
      const { step } = topicTextsOf(why, topic);
      const then = step(explanationStepOf(live, transition).facts);
      const told = step(explanationStepOf(trace, transition).facts);
      if (told !== then) wrong.set(topic, `${told}, instead of: ${then}`);
    }
  }
  expect([...wrong]).toEqual([]);
});

test('only a run without a rule is said to lack it', async () => {
  const chapters = await Promise.all(CHAPTERS.map(({ load }) => load()));
  const acts = chapters.flatMap(({ chapter }) => chapter.acts.map(({ scenario }) => scenario));
  const ofRaft = acts
    .filter(({ run }) => run.protocol === undefined)
    .map(({ run, until }) => ({ run: run as Run, until }));
  const why = loadAllTextsSync('en');
  const wrong = new Set<string>();
  for (const { run, until } of sampleUnlessFull([...SCENARIOS, ...ofRaft], 40)) {
    const trace = createTrace(run);
    // Goes past the end of the scenario, because readers can take a run over and continue it.
    for (const transition of transitionsBetween(trace, 0, until + ms(500))) {
      const topic = explanationTopicOf(transition);
      const cluster = clusterAt(trace, transition.at);
      const { off } = cluster.options;
      const facts = transitionFacts(transition, topic, cluster, run);
      const told = topicTextsOf(why, topic).why(facts);
      const claims = topic !== 'heartbeatsWait' && /this run/i.test(told);
      if (facts.broken === '' ? claims && off.length === 0 : !off.includes(facts.broken)) wrong.add(told);
    }
  }
  expect([...wrong]).toEqual([]);
});

test('what a follower lacked is no longer the headline once it has it', () => {
  const { run } = SCENARIOS.find(({ id }) => id === 'lagging-follower') as Scenario;
  const trace = createTrace(run);
  const refused = transitionsBetween(trace, 0, ms(2000)).findLast(
    (one) => explanationTopicOf(one) === 'failConsistencyCheck',
  );
  const at = refused?.at ?? 0;
  expect(mostNotableTransitionAt(trace, at)).toBe(refused);
  const later = mostNotableTransitionAt(trace, at + ms(1500));
  expect(later === null ? null : explanationTopicOf(later)).toBe('appendEntries');
});

test('an election that a drag starts is never blamed on a timer or a silent leader', () => {
  const talk = (server: number, to: number | null): Action => ({ type: 'talk', server, to });
  const actions: TimedTestActions = [
    [20, talk(1, null)],
    [20.002, talk(1, null)],
    [20.004, talk(1, 2)],
    [100, { type: 'crash', server: 1 }],
    [101, talk(2, null)],
  ];
  const trace = createTrace(testRun({ actions }));
  const texts = loadAllTextsSync('en');
  const told = transitionsBetween(trace, 0, ms(140))
    .filter(({ kind, rules }) => kind === 'electionTimeout' || rules.includes('winElection'))
    .map((transition) => explainTransition(trace, transition));
  expect(told.map(({ topic }) => topic)).toEqual(['beginElection', 'electAgain', 'winElection', 'beginElection']);
  for (const { topic, facts, steps } of told) {
    const chain = steps.map((step) => topicTextsOf(texts, step.topic).step(step.facts));
    expect([topicTextsOf(texts, topic).why(facts), ...chain].join()).not.toMatch(/ran out|hear|random/);
    expect(steps[0].topic).toBe('talk');
  }
});

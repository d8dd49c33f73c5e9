import { describe, expect, test } from 'vitest';
import { findViolations } from '../../engine/invariants/safety-monitor';
import { defaultRaftOptions } from '../../engine/raft';
import { decodeRun } from '../../engine/share/run-link';
import { advanceCluster, createRaftCluster, hashCluster, SECOND, type TransitionObserver } from '../../engine/sim';
import { chaosRun } from '../../lab/raft/chaos-runs';
import { runGeneratorToEnd } from '../../lab/run-generator-task';
import { REFERENCE_USER_FUNCTIONS } from '../../testing/references/reference-user-functions';
import { IS_FULL_TEST, sampleUnlessFull } from '../../testing/seeded-sample';
import {
  type FunctionFuzzResult,
  fuzzUserFunction,
  simulateUserFunction,
  USER_FUNCTION_EXERCISES,
  type UserFunctionId,
} from '.';
import { compileUserFunction } from './compile';
import { UserCodeException } from './errors';

const hunt = (id: UserFunctionId, source: string, runs = 40): FunctionFuzzResult =>
  runGeneratorToEnd(fuzzUserFunction, { id, source, seed: 1, runs });

test.each(sampleUnlessFull(Object.entries(REFERENCE_USER_FUNCTIONS), 1))(
  'a right %s agrees with Raft in every decision',
  (id, source) => {
    const found = hunt(id as UserFunctionId, source, 12);
    expect(found.type).toBe('right');
    expect(found).toHaveProperty('decisions', expect.any(Number));
  },
);

describe('a mistake is found, with the rule that it breaks', () => {
  const mistakes = [
    ['grantVote', 'return request.term >= me.currentTerm;', 'electionSafety', 'refuseSecondVote'],
    ['countVotes', 'return me.votes.length >= 2;', 'electionSafety', 'countVote'],
    ['acceptEntries', 'return request.term >= me.currentTerm;', 'logMatching', 'failConsistencyCheck'],
    ['keepEntries', 'return me.lastLogIndex;', 'stateMachineSafety', 'truncateConflict'],
    ['commitEntries', 'return me.lastLogIndex;', 'leaderCompleteness', 'commitByCounting'],
    [
      'commitEntries',
      `for (let index = me.lastLogIndex; index > me.commitIndex; index--) {
        if (me.servers.filter((id) => me.matchIndex[id] >= index).length > me.servers.length / 2) return index;
      }
      return me.commitIndex;`,
      'leaderCompleteness',
      'holdBackOldTerm',
    ],
    [
      'standForElection',
      'return { currentTerm: me.currentTerm + 1, votedFor: null };',
      'electionSafety',
      'beginElection',
    ],
    ['persist', "return ['log'];", 'electionSafety', 'persistBeforeSend'],
    ['persist', "return ['currentTerm', 'log'];", 'electionSafety', 'persistBeforeSend'],
    ['persist', "return ['currentTerm', 'votedFor'];", 'leaderCompleteness', 'persistBeforeSend'],
    ['takeSnapshot', 'return me.lastLogIndex;', 'leaderCompleteness', 'takeSnapshot'],
    ['takeSnapshot', 'return Math.min(me.commitIndex + 1, me.lastLogIndex);', 'leaderCompleteness', 'takeSnapshot'],
  ] as const;
  test.each(sampleUnlessFull(mistakes, 1))('%s: %s', (id, body, property, rule) => {
    const found = hunt(id, `function ${id}(me, request) { ${body} }`, 30);
    expect(found).toMatchObject({ type: 'broken', violation: { property }, because: { rule } });
    if (found.type !== 'broken') return;
    // The run replays without the function, and has few actions other than the function's decisions.
    const { at, text } = found.violation;
    expect(findViolations(found.run, at)).toMatchObject([{ property, at, text }]);
    expect(found.run.actions.filter(({ action }) => action.type !== 'decide').length).toBeLessThan(14);
  });
});

test('a double vote is told with both votes, and the proof names the same server', () => {
  const found = hunt('grantVote', 'const grantVote = (me, request) => request.term >= me.currentTerm;');
  if (found.type !== 'broken') throw new Error('nothing was found');
  const { server, term, voted, about } = found.because;
  const votes = found.violation.proof.filter(({ role }) => role === 'voted');
  expect(votes).toMatchObject([
    { server, term, other: voted },
    { server, term, other: about },
  ]);
});

test('a server that never votes leaves the cluster without a leader', () => {
  const found = hunt('grantVote', 'function grantVote() { return false; }');
  expect(found).toMatchObject({ type: 'stuck', what: 'leader', because: { rule: 'grantVote' } });
});

test.each(USER_FUNCTION_EXERCISES)(
  'the start of $id goes wrong in the run that lectures show',
  ({ id, start, mistake }) => {
    const shown = decodeRun(mistake);
    if (!shown.ok) throw new Error('the link is damaged');
    const [violation] = findViolations(shown.value, 6 * SECOND);
    expect(violation).toBeDefined();
    const actions = shown.value.actions.filter(({ action }) => action.type !== 'decide');
    const played = simulateUserFunction({ ...shown.value, actions }, violation.at, { id, source: start });
    expect(findViolations(played.run, violation.at)).toMatchObject([{ property: violation.property }]);
  },
);

test.each([
  ['stands once', "me.role === 'candidate' ? null : { currentTerm: me.currentTerm + 1, votedFor: me.id }"],
  ['does not stand after it has voted', 'me.votedFor ? null : { currentTerm: me.currentTerm + 1, votedFor: me.id }'],
  ['stays in its term', '({ currentTerm: me.currentTerm, votedFor: me.id })'],
])('a server that %s leaves the cluster without a leader after a tie', (_, answer) => {
  const found = hunt('standForElection', `const standForElection = (me) => ${answer};`, 10);
  expect(found).toMatchObject({ type: 'stuck', what: 'leader', because: { server: expect.any(Number) } });
});

test('a leader that waits for every server stores nothing once two of five have failed', () => {
  const source = `function commitEntries(me) {
    const index = Math.min(...me.servers.map((id) => me.matchIndex[id] ?? 0));
    return me.log[index] === me.currentTerm ? Math.max(index, me.commitIndex) : me.commitIndex;
  }`;
  const found = runGeneratorToEnd(fuzzUserFunction, { id: 'commitEntries', source, seed: 1, runs: 4 });
  expect(found).toMatchObject({ type: 'stuck', what: 'commit', because: { rule: 'commitByCounting' } });
});

test('a harmless difference, such as a log that is never dropped, is told as one', () => {
  const source = 'const takeSnapshot = () => 0;';
  const found = runGeneratorToEnd(fuzzUserFunction, { id: 'takeSnapshot', source, seed: 1, runs: 4, corners: 1 });
  expect(found).toMatchObject({ type: 'differs', because: { rule: 'takeSnapshot' } });
});

test('the answers of a function, as actions, give the same run without it', () => {
  const source = 'function grantVote(me, request) { return request.term >= me.currentTerm; }';
  for (let seed = 1; seed <= 20; seed++) {
    const run = chaosRun(seed, 5, 4 * SECOND, defaultRaftOptions(), true);
    const terms: string[] = [];
    const observe: TransitionObserver = (_, { hosts, time }) => {
      terms.push(`${time} ${hosts.map(({ server: { currentTerm, role, log } }) => [currentTerm, role, log.index])}`);
    };
    const { run: told } = simulateUserFunction(run, 4 * SECOND, { id: 'grantVote', source }, { observe });
    const again: string[] = [];
    const cluster = createRaftCluster(told);
    advanceCluster(cluster, told, 4 * SECOND, ({ action }) => {
      if (action?.type === 'decide') return;
      const { hosts, time } = cluster;
      again.push(`${time} ${hosts.map(({ server: { currentTerm, role, log } }) => [currentTerm, role, log.index])}`);
    });
    expect(again).toEqual(terms);
    expect(hashCluster(cluster)).toHaveLength(16);
  }
});

describe('a text that cannot be used is refused with its line', () => {
  const errorOf = (source: string, ...values: unknown[]) => {
    try {
      compileUserFunction(source, 'vote')({ seed: 1, now: 0 }, ...values);
    } catch (error) {
      return error instanceof UserCodeException ? error.fault : error;
    }
    return null;
  };

  test.each([
    ['function vote(me) {\n  return (1;\n}', { type: 'syntax', line: 2 }],
    ['const other = 1;', { type: 'missing', detail: 'vote' }],
    ['function vote() {\n  let n = 0;\n  while (true) n++;\n}', { type: 'endless', line: 3 }],
    ['function vote() {\n  do {} while (true);\n}', { type: 'endless', line: 2 }],
    ['function vote() {\n  for (;;) {\n    for (let i = 0; i < 2; i++) continue;\n  }\n}', { type: 'endless' }],
    ['function vote(me) {\n\n  return me.term.first;\n}', { type: 'thrown', line: 3 }],
    ['const vote = () => vote();', { type: 'thrown', line: 1 }],
    ['const f = (n) => n < 2 ? n : f(n - 1) + f(n - 2);\nconst vote = () => f(90);', { type: 'endless', line: 1 }],
    ['function vote() {\n  const list = [];\n  while (true) list.push({});\n}', { type: 'endless', line: 3 }],
    ['function vote() {\n  let text = "ab";\n  while (true) text += text;\n}', { type: 'memory', line: 3 }],
    [
      'function vote() {\n  let list = [1];\n  for (;;)\n    list = [...list, ...list];\n}',
      { type: 'memory', line: 4 },
    ],
    ['function vote() {\n  const list = [1];\n  for (;;)\n    list.push(...list);\n}', { type: 'thrown', line: 4 }],
    ['const vote = () =>\n  Array.from({ length: 5000 }, () => "x".repeat(9000));', { type: 'memory', line: 2 }],
    ['const vote = () =>\n  Array.from({ length: 1e9 });', { type: 'memory', line: 2 }],
    ['const vote = () => {\n  const n = 1e9;\n  return new Array(n).fill(0).length;\n};', { type: 'memory', line: 3 }],
    ['const vote = () => [...Array(1e9).keys()];', { type: 'memory', line: 1 }],
  ])('%j', (source, expected) => {
    expect(errorOf(source, {})).toMatchObject(expected);
  });

  test('and the guards leave what it does as it was', () => {
    const source = `function vote(me) {
      let [first, ...rest] = [...me.log];
      do rest = rest.concat(first)
      while (rest.length < 4)
      const joined = \`\${me?.name?.trim().split('-')[0]}\`
      for (const one of rest) if (one > 2) continue; else first += one;
      const far = { add(a, b = 1) { return a + b }, get one() { return 1 } };
      return [first, joined, new Map([[1, 2]]).get(1), me.none?.call().more, ((a) => ({ a }))(far.add(far.one)),
        String.raw\`a-\${first}\`, me.log.map((a) => a + 1).filter(Boolean)?.slice(1).length, (() => far)().one];
    }`;
    const ask = (text: string) => new Function(`${text}; return vote`)()({ log: [1, 2, 3], name: 'a-b ' });
    expect(compileUserFunction(source, 'vote')({ seed: 1, now: 0 }, { log: [1, 2, 3], name: 'a-b ' })).toEqual(
      ask(source),
    );
  });

  test('an answer of another kind is named', () => {
    expect(hunt('grantVote', 'function grantVote() {}')).toMatchObject({
      type: 'failed',
      error: { type: 'answer', detail: 'undefined' },
    });
    expect(hunt('keepEntries', 'const keepEntries = () => 1.5;')).toMatchObject({
      type: 'failed',
      error: { type: 'answer', detail: '1.5' },
    });
    expect(hunt('standForElection', 'const standForElection = () => true;')).toMatchObject({
      error: { type: 'answer', detail: 'true' },
    });
    expect(hunt('persist', "const persist = () => ['commitIndex'];")).toMatchObject({
      error: { type: 'answer', detail: '["commitIndex"]' },
    });
  });
});

test('random numbers and dates repeat with the run', () => {
  const source =
    'const vote = () => [Math.random(), Math.floor(1.5), Date.now(), new Date().getTime(), performance.now()];';
  const ask = () => compileUserFunction(source, 'vote')({ seed: 7, now: 25 });
  expect(ask()).toEqual(ask());
  expect(ask()).toEqual([expect.any(Number), 1, 25, 25, 25]);
});

test.runIf(IS_FULL_TEST)('a mistake that random runs find only among nine servers is shown with three', () => {
  const byLength = REFERENCE_USER_FUNCTIONS.grantVote.replace(/if \(request\.lastLogTerm.*/, '');
  expect(hunt('grantVote', byLength, 300)).toMatchObject({ type: 'broken', run: { config: { servers: 3 } } });
});

import { expect, test } from 'vitest';
import { SECOND } from '../../engine/sim';
import { userFunctionTexts as texts } from '../../i18n/en/user-code/user-function';
import { runGeneratorToEnd } from '../../lab/run-generator-task';
import { REFERENCE_USER_FUNCTIONS } from '../../testing/references/reference-user-functions';
import { sampleUnlessFull } from '../../testing/seeded-sample';
import {
  codingHintSentences,
  fuzzUserFunction,
  raftReasonSentence,
  recordUserFunction,
  type UserFunctionCallReport,
  type UserFunctionId,
  userFunctionDemoRun,
} from '.';
import { formatConsoleValue } from './console';

const hunt = (id: UserFunctionId, source: string) =>
  runGeneratorToEnd(fuzzUserFunction, { id, source, seed: 1, runs: 6, corners: 0 });

function callOf(id: UserFunctionId, source: string): UserFunctionCallReport {
  const found = hunt(id, source);
  if (found.type === 'right' || found.call === undefined) throw new Error('no call was reported');
  return found.call;
}

const changed = (id: UserFunctionId, from: string, to: string) => REFERENCE_USER_FUNCTIONS[id].replace(from, to);
const valuesIn = ({ given }: UserFunctionCallReport) =>
  Object.fromEntries(given.map(({ name, value }) => [name, value]));

test('half of an even cluster is no majority', () => {
  const call = callOf('commitEntries', changed('commitEntries', 'length > me', 'length >= me'));
  expect(JSON.parse(valuesIn(call)['me.servers']).length % 2).toBe(0);
  expect(Number(call.returned)).toBeGreaterThan(Number(call.returnedByRaft));
  expect(hunt('countVotes', changed('countVotes', 'length >', 'length >=')).type).not.toBe('right');
});

test('a strict comparison is shown with the equal values, and a constant with all that it ignored', () => {
  const strict = callOf('grantVote', changed('grantVote', 'lastLogIndex >=', 'lastLogIndex >'));
  expect(strict).toMatchObject({ returned: 'false', returnedByRaft: 'true', unknownFields: [] });
  expect(strict.given).toContainEqual({ name: 'me.lastLogIndex', value: '0', isRead: true });
  expect(strict.given).toContainEqual({ name: 'request.lastLogIndex', value: '0', isRead: true });
  const constant = callOf('grantVote', 'const grantVote = () => false;');
  expect(constant.given.map(({ isRead }) => isRead)).toEqual(new Array(8).fill(false));
});

test('Raft’s value has the form that the function returns', () => {
  const call = callOf('standForElection', 'const standForElection = () => null;');
  expect(call).toMatchObject({ returned: 'null', returnedByRaft: `{ currentTerm: 1, votedFor: ${call.server} }` });
});

test.each([
  ['request.candidateId > 0', { owner: 'request', name: 'candidateId', nearest: 'request.from' }],
  ['me.curentTerm > 0', { owner: 'me', name: 'curentTerm', nearest: 'me.currentTerm' }],
  ['me.term > 0', { owner: 'me', name: 'term', nearest: 'me.currentTerm' }],
  ['request.votedFor === null', { owner: 'request', name: 'votedFor', nearest: 'me.votedFor' }],
  ['me.log.size > 0', { owner: 'me.log', name: 'size', nearest: null }],
  // The missing field is reported instead of the TypeError that it causes.
  ['me.logs.length > 0', { owner: 'me', name: 'logs', nearest: 'me.log' }],
])('%s names the field that does not exist', (answer, field) => {
  const call = callOf('grantVote', `function grantVote(me, request) {\n  return ${answer};\n}`);
  expect(codingHintSentences(call, texts)).toEqual([texts.unknownField({ ...field, line: 2 })]);
});

test('a field that does not exist is named, too, if the call of the verdict does not reach it', () => {
  const source = `const grantVote = (me, request) =>
    request.term >= me.currentTerm && (me.votedFor === null || me.votedFor === request.candidateId);`;
  const found = runGeneratorToEnd(fuzzUserFunction, { id: 'grantVote', source, seed: 1, runs: 40 });
  expect(found).toMatchObject({
    because: { rule: 'refuseStaleLog' },
    call: { readsUnknownField: false, unknownFields: [{ name: 'candidateId', line: 2, nearest: 'request.from' }] },
  });
});

test('a field of a number is named, and no rule is cited for it', () => {
  const found = hunt('acceptEntries', changed('acceptEntries', 'prevLogIndex]', 'prevLogIndex].term'));
  if (found.type !== 'stuck') throw new Error(found.type);
  expect(codingHintSentences(found.call, texts)).toMatchInlineSnapshot(`
    [
      "Line 2 reads .term on a number, which has no fields. me.log holds only terms, so me.log[i] is the term of entry i.",
    ]
  `);
  expect(raftReasonSentence('acceptEntries', found.because, found.call, texts)).toBe('');
  expect(Object.getPrototypeOf(Number.prototype)).toBe(Object.prototype);
});

test('slot 0 of matchIndex is blamed only where it changes the result', () => {
  const median = (list: string, place: string) => `function commitEntries(me) {
    const index = ${list}.sort((a, b) => a - b)[${place}];
    return me.log[index] === me.currentTerm ? Math.max(index, me.commitIndex) : me.commitIndex;
  }`;
  const middle = 'Math.floor((me.servers.length - 1) / 2)';
  expect(callOf('commitEntries', median('me.matchIndex', middle)).countsSlotZero).toBe(true);
  expect(callOf('commitEntries', median('[...me.matchIndex].slice(1)', '0')).countsSlotZero).toBe(false);
  expect(hunt('commitEntries', median('me.matchIndex.slice(1)', middle)).type).toBe('right');
});

test('what the function changes in its arguments does not reach the server', () => {
  const source =
    'function countVotes(me) { const all = me.servers.splice(0); return me.votes.length > all.length / 2; }';
  expect(hunt('countVotes', source).type).toBe('right');
});

test('the console has a line for each call of a run, and the verdict has those of its call', () => {
  const source = `console.log('loaded');
    function standForElection(me) { console.log('I am', { id: me.id }); return { currentTerm: 1, votedFor: null }; }`;
  const id = 'standForElection';
  const told = runGeneratorToEnd(recordUserFunction, { id, source, run: userFunctionDemoRun(id), until: SECOND });
  if (told.type !== 'played') throw new Error(told.error.detail);
  const [loaded, first, second] = told.printed;
  expect(loaded).toEqual({ at: 0, server: 0, text: 'loaded' });
  expect(first.text).toBe(`I am { id: ${first.server} }`);
  expect(second?.at).not.toBe(first.at);
  expect(told.call?.printed).toEqual(['loaded', first.text]);
});

test('values that contain themselves, or are huge, give a short line', () => {
  const loop: unknown[] = [];
  loop.push(loop);
  expect(formatConsoleValue(loop)).toBe('[[[[…]]]]');
  expect(formatConsoleValue(new Array(100_000).fill(1))).toHaveLength(301);
  expect(formatConsoleValue([undefined, Number.NaN, 'a', new Set([1]), {}])).toBe('[undefined, NaN, "a", [1], {}]');
});

const voteIf = (log: string) =>
  `return request.term >= me.currentTerm && [null, request.from].includes(me.votedFor) && (${log});`;
const commitFirst = `for (let n = me.commitIndex + 1; n <= me.lastLogIndex; n++) {
  const copies = me.servers.filter((id) => me.matchIndex[id] >= n).length;
  if (copies > me.servers.length / 2 && me.log[n] === me.currentTerm) return n;
}
return me.commitIndex;`;

const VERDICTS = [
  [
    'grantVote',
    texts.exercises.grantVote.reasons.laterLastTerm,
    voteIf('request.lastLogTerm >= me.lastLogTerm && request.lastLogIndex >= me.lastLogIndex'),
  ],
  ['grantVote', texts.exercises.grantVote.reasons.equalLog, voteIf('request.lastLogIndex > me.lastLogIndex')],
  ['grantVote', texts.exercises.grantVote.reasons.shorterLog, voteIf('request.lastLogTerm >= me.lastLogTerm')],
  ['countVotes', texts.exercises.countVotes.reasons.exactlyHalf, 'return me.votes.length >= me.servers.length / 2;'],
  ['commitEntries', texts.exercises.commitEntries.reasons.takeHighest, commitFirst],
  ['commitEntries', texts.exercises.commitEntries.reasons.noMajority, 'return me.lastLogIndex;'],
  ['takeSnapshot', texts.exercises.takeSnapshot.reasons.tooFew, 'return me.commitIndex - 1;'],
] as const;

test.each(sampleUnlessFull(VERDICTS, 1))('the verdict on %s follows from its call: %s', (id, reason, body) => {
  // A shorter log with a later term is rare, so that case needs more runs.
  const runs = body.includes('lastLogTerm &&') ? 200 : 6;
  const source = `function ${id}(me, request) { ${body} }`;
  const found = runGeneratorToEnd(fuzzUserFunction, { id, source, seed: 1, runs, corners: 0 });
  if (found.type === 'right' || found.type === 'failed') throw new Error(found.type);
  expect(raftReasonSentence(id, found.because, found.call, texts)).toContain(reason);
});

import { beforeAll, describe, expect, test } from 'vitest';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import { cacheRecordedCalls } from '../../engine/protocols/user-defined/recorded-call-cache';
import { type AnyRun, SECOND, withRecordedAction } from '../../engine/sim';
import { clusterAt, createTrace, forkTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { runGeneratorToEnd } from '../../lab/run-generator-task';
import { exampleProtocolSource } from './examples';
import { fuzzUserProtocol, type ProtocolFuzzResult } from './fuzz';
import { createUserProtocolRun, type ProtocolRecording, recordUserProtocol } from './run-user-protocol';

const TEXTS = {
  notes: { copying: { promise: 'kept' }, register: { promise: 'stored' }, election: { promise: 'one' } },
};
const REGISTER = exampleProtocolSource(TEXTS, 'register');

beforeAll(() => loadProtocol('own'));

const hunt = (source: string, runs: number): ProtocolFuzzResult =>
  runGeneratorToEnd(fuzzUserProtocol, { source, code: 'x', seed: 1, runs });

describe('a search', () => {
  test.each([
    ['copying', 'kept', 2],
    ['election', 'one', 2],
  ] as const)('finds what is wrong with %s, in few steps', (id, promise, most) => {
    const found = hunt(exampleProtocolSource(TEXTS, id), 8);
    expect(found).toMatchObject({ type: 'broken', promise });
    if (found.type === 'broken') expect(found.run.actions.length).toBeLessThanOrEqual(most);
  });

  test('is quiet about a register that waits for a majority, and not about one that does not', () => {
    expect(hunt(REGISTER, 25)).toMatchObject({ type: 'right', clusters: 25, promises: 1 });
    const hasty = REGISTER.replace('> me.servers.length / 2', '> 1');
    expect(hasty).not.toBe(REGISTER);
    expect(hunt(hasty, 25)).toMatchObject({ type: 'broken' });
  });

  test('says when no client ever gets an answer', () => {
    expect(hunt('function request() {}', 5)).toMatchObject({ type: 'silent' });
  });
});

const tell = (source: string, run: AnyRun, until: number, since = -1): ProtocolRecording => {
  const told = runGeneratorToEnd(recordUserProtocol, { run, source, since, until });
  cacheRecordedCalls({ ...told, run, stepResults: new Map(told.stepResults), broken: new Map(told.broken) }, since);
  return told;
};

const fresh = (source: string): AnyRun => createUserProtocolRun({ source, code: source }, 3, 3);

/** Each server's status and state at a given time. */
const statesAt = (trace: Trace, time: number) =>
  clusterAt(trace, time).hosts.map((host) => ({ status: host.status, ...trace.kit.stateOf?.(host) }));

test('a page replays a run from what it was told, and knows no more than that', () => {
  const source = exampleProtocolSource(TEXTS, 'copying');
  const run = fresh(source);
  tell(source, run, SECOND);
  const trace = createTrace(run);
  expect(statesAt(trace, SECOND)[2]).toMatchObject({ id: 3, leader: 1, log: [{ id: 'C1-1' }, {}, {}] });

  // After an action, the run is known only up to that action until the worker has recorded the rest.
  const crashed = withRecordedAction(run, SECOND / 2, { type: 'crash', server: 1 });
  const branch = forkTrace(trace, crashed);
  expect(statesAt(branch, SECOND)).toEqual(statesAt(trace, SECOND / 2 - 1));
  const { stepResults } = tell(source, crashed, 2 * SECOND, SECOND / 2 - 1);
  expect(Math.min(...stepResults.map(([place]) => place))).toBeGreaterThan((SECOND / 2) * 10);
  expect(statesAt(branch, 2 * SECOND)[0]).toMatchObject({ status: 'crashed' });
  expect(statesAt(branch, 2 * SECOND)[1]).not.toMatchObject({ leader: 1 });
  expect(statesAt(branch, 2 * SECOND)).toEqual(statesAt(createTrace(crashed), 2 * SECOND));
});

test('a run that was opened too early begins once its start is told', () => {
  const source =
    'const memory = { got: 0 };\nfunction start(me) { send(me.others, { hi: me.id }); }\nfunction receive(me) { me.got++; }';
  const run = fresh(source);
  const trace = createTrace(run);
  expect(statesAt(trace, SECOND)).toEqual([1, 2, 3].map(() => ({ status: 'up' })));
  tell(source, run, SECOND);
  expect(statesAt(trace, SECOND)).toMatchObject([1, 2, 3].map((id) => ({ id, got: 2 })));
  expect(statesAt(trace, SECOND)).toEqual(statesAt(createTrace(run), SECOND));
});

test('a crash takes the memory and leaves the disk', () => {
  const source = `const disk = { starts: 0 };
const memory = { calls: 0 };
function start(me) { me.starts++; wait(10); }
function timeout(me) { me.calls++; wait(10); }`;
  const crashed = withRecordedAction(fresh(source), SECOND / 2, { type: 'crash', server: 2 });
  const run = withRecordedAction(crashed, SECOND, { type: 'restart', server: 2 });
  tell(source, run, SECOND + 100_000);
  const [other, restarted] = statesAt(createTrace(run), SECOND + 100_000);
  expect(restarted).toMatchObject({ starts: 2 });
  expect(other).toMatchObject({ starts: 1 });
  expect(Number((restarted as Record<string, unknown>).calls)).toBeLessThan(15);
});

describe('an error names its line and its cause', () => {
  test.each([
    ['function start(me) {\n  send(7, { hello: true });\n}', 2, 'there is no server 7'],
    ['function start(me) {\n\n  send(me.others, 5);\n}', 3, 'a message with fields'],
    ['function timeout() {}\nfunction start() {\n  wait(0);\n}', 3, 'milliseconds'],
    ['function start(me) {\n  answer({ x: 1 });\n}', 2, 'the write that the client asked for'],
    ['function start(me) {\n  me.votes = new Set();\n}', null, 'me.votes is a Set'],
    ['function start(me) {\n  me.last = Math.max();\n}', null, 'me.last is -Infinity'],
    [
      'const promises = { fair({ servers }) {\n  servers[0].id = 2;\n} };\nfunction start() { wait(5); }',
      2,
      'read only',
    ],
  ])('%j', (source, line, detail) => {
    const { error } = tell(source, fresh(source), SECOND);
    expect(error).toMatchObject({ type: 'thrown', line, detail: expect.stringContaining(detail) });
  });

  test('a text without any of the functions', () => {
    expect(tell('const disk = {};', fresh('x'), SECOND)).toMatchObject({ until: -1, error: { type: 'missing' } });
  });
});

test('what the code prints is told at its moment', () => {
  const source = "function start() { wait(20); }\nfunction timeout(me) { console.log('I am', me.id, { at: [1] }); }";
  const { stepResults } = tell(source, fresh(source), SECOND);
  expect(stepResults.map(([, { consoleOutput }]) => consoleOutput).filter(Boolean)).toContain('I am 2 {at: 1}');
});

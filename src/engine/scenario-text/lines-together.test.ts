import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { clusterFacts, lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { unmarked } from '../../testing/runs/unmarked';
import { runsOf } from '../../testing/seeded-sample';
import { thrownBy } from '../../testing/thrown-by';
import { withRulesDisabled } from '../protocols/default-config';
import { decodeRun } from '../share/run-link';
import { MILLISECOND } from '../sim';
import { compileScenario, lessonOfRun, printTable } from '.';

const compiled = (text: string) => lessonOrThrow(text.replaceAll(' / ', '\n')).scenes[0];

function endOf(text: string, later = 0) {
  const { run, end } = compiled(text);
  return clusterFacts(run, end + later);
}

const LED = 'servers 3 / S1: leader';
const SLOW = 'servers 3 / heartbeat 600 ms';

test.each([
  [`${LED} / write, only to S2, until sent / wait 60 ms`, { terms: '1 1 -' }],
  [`${LED} / write, only to S2, until sent / wait 120 ms`, { terms: '1 1 1' }],
  [`${LED} / write, only to nobody, answer lost / wait 140 ms`, { commits: '1 0 0', answers: '?' }],
  [`${LED} / write, only to nobody, until sent / write`, { terms: '11 11 11' }],
  [`${LED} / write 3 entries, until S2 answers / crash S1`, { roles: 'down f1 f1', answers: 'done done ?' }],
  [`${LED} / write 3 entries, until entry 1 commits / go on`, { terms: '111 111 111' }],
  ['servers 3 / delay 10 ms / S1 times out, until sent / S2 times out, only to S3', { roles: 'l1 f1 f1' }],
  [
    'servers 3 / delay 60 ms / delay S2 S3 40 ms / S1 times out, until sent / wait 10 ms / S2 times out',
    { roles: 'f1 l1 f1' },
  ],
  [`${SLOW} / with check-quorum / timeout 2 s / elect S1 / wait 3 s`, { roles: 'l1 f1 f1' }],
  [`${SLOW} / with check-quorum / timeout S1 S2 S3 2 s / elect S1 / wait 3 s`, { roles: 'l1 f1 f1' }],
  [
    `${SLOW} / with pre-vote / timeout 2 s / timeout S2 300 ms / elect S1 / wait 3 s / S1 sends heartbeats`,
    { roles: 'l1 f1 f1' },
  ],
  [`${SLOW} / timeout 2 s / elect S1 / write / add S4 / wait 3 s`, { roles: 'l1 f1 f1 f1' }],
  [`${LED} / with pre-vote / cut S1 / S2 times out`, { roles: 'l1 l2 f2' }],
  [`${LED} / with pre-vote / cut between S1 and S2 / S2 times out`, { roles: 'l1 p1 f1' }],
  ['servers 3 / with no-op / elect S1 / add server S4, until S4 hears / go on', { terms: '11 11 11 11' }],
  [`${LED} / cut between S1 and S3 / write / S3 times out`, { terms: '1 1 -', roles: 'l1 f2 c2' }],
  ['3 个节点 / S2 宕机 / S2 恢复', { roles: 'f0 f0 f0' }],
])('%s', (text, facts) => expect(endOf(text)).toMatchObject(facts));

test('a step rests with its messages half way, though the wait after it counts from the sending', () => {
  const { steps } = compiled(
    'servers 3 / with pre-vote / delay 40 ms / > a / S1 times out, until sent / > b / wait 30 ms',
  );
  expect(steps.map(({ at }) => Math.round(at / MILLISECOND))).toEqual([20, 30]);
});

test.each([
  ['cut S1', []],
  ['cut S1 S3', ['cutsUnnamed']],
  ['cut S1 | S3', ['cutsUnnamed']],
  ['cut S1 / cut S2', ['endsCut']],
  ['cut S1 / cut S1 | S2 | S3', []],
])('"%s" has the notes %j', (lines, notes) => {
  expect(compiled(`servers 3 / ${lines}`).notes.map(({ type }) => type)).toEqual(notes);
});

test('a rejected line comes with a hint', () => {
  const errorOf = (lines: string) => thrownBy(() => compiled(`${LED} / ${lines}`));
  expect(errorOf('stop S2')).toMatchInlineSnapshot(`"Line 3: “stop S2” isn’t recognized. Did you mean “crash S2”?"`);
  expect(errorOf('disconnect S3')).toMatchInlineSnapshot(
    `"Line 3: “disconnect S3” isn’t recognized. Did you mean “isolate S3”?"`,
  );
  expect(errorOf('S2 becomes leader')).toMatchInlineSnapshot(
    `"Line 3: “S2 becomes leader” describes an outcome, and the simulator decides those. To show it as a caption, start the line with “>”. To make it happen, write “elect S2”."`,
  );
  expect(errorOf('crash S1 at 100 ms')).toMatchInlineSnapshot(
    `"Line 3: An action can’t include a time. Put “wait until 100 ms” or “wait 100 ms” on its own line."`,
  );
  expect(errorOf('S1 在 100 毫秒时宕机')).toMatchInlineSnapshot(
    `"Line 3: An action can’t include a time. Put “wait until 100 毫秒” or “wait 100 毫秒” on its own line."`,
  );
  expect(errorOf('S2 挂掉')).toMatchInlineSnapshot(`"Line 3: “S2 挂掉” isn’t recognized. Did you mean “S2 宕机”?"`);
  expect(errorOf('server 7')).toMatchInlineSnapshot(`"Line 3: “server 7” isn’t recognized. Did you mean “servers 7”?"`);
  expect(errorOf('split 1 | 2 3')).toMatchInlineSnapshot(
    `"Line 3: “split 1 | 2 3” isn’t recognized. Write it like “cut S1 | S2 S3” or “cut S1 to S2” or “cut between S1 and S2”. If this is a caption, start the line with “>”."`,
  );
  expect(errorOf('write, only to nobody / add S4')).toMatchInlineSnapshot(
    `"Line 4: S1 can’t change the configuration until it has committed an entry from its current term. Let a write reach a majority first."`,
  );
});

test.each([
  'Peer,1,2 / A leader,1,2 / B,1, / C,1,2',
  'Node,1,2, / A leader,1,2, / B,1,, / C,1,2,',
  'Node;State;1;2 / A;leader;1;2 / B;follower;1; / C;follower;1;2',
])('the table %s is read', (text) => expect(printTable(compiled(text).table)).toBe('A: 1 2, leader\nB: 1\nC: 1 2'));

test('a released link keeps its run and its steps, though its text now plays otherwise', () => {
  const run = decodeRun(
    'BgBYFcu7DYAwDEXR3lO8ASj4VRQswQRBuLAUYsk2RNmeUN97nO1lcyx0TBsyp4uNQm7WJzCPI26nHYmqSTBmcAkT9gFackMoip56tQFPCcnw3vt_Uk0SWH_-AQEAR_4LokZDQEBP5gwD0GAdBgDAAApAJ8McEQD4Z4IgHw1wRAEbCHNS',
  );
  if (!run.ok) throw new Error(run.error);
  const [scene] = lessonOfRun(run.value)?.scenes ?? [];
  expect([unmarked(scene.run), scene.steps.map(({ at }) => at)]).toEqual([unmarked(run.value), [7897, 47897]]);
  expect(compiled(run.value.text ?? '').run.actions.map(({ at }) => at)).not.toEqual(
    run.value.actions.map(({ at }) => at),
  );
});

test('a link in which servers that timed out together heard each other keeps its run and its step', () => {
  const run = decodeRun(
    'BgBICza0UjDUUShJLcpVMOYKNkLwDLmCjZF5dgpO-SUZCsUliXkpelzBhgpAWiHYSKEkMzdVIb-0REchPy-nUqEkXyEvPyk_pRIAAQBH_guiRkNAQE-xhgXgGAwLwDAYEwDwXglK4aCwABnZ99QEEH1AL27j1AgfCA',
  );
  if (!run.ok) throw new Error(run.error);
  const [scene] = lessonOfRun(run.value)?.scenes ?? [];
  expect([unmarked(scene.run), scene.steps.at(-1)?.sentence.text]).toEqual([unmarked(run.value), 'Both stand.']);
  expect(compiled(run.value.text ?? '').run.actions.map(({ at }) => at)).not.toEqual(
    run.value.actions.map(({ at }) => at),
  );
});

describe('in random texts', () => {
  const server = fc.constantFrom('S1', 'S2', 'S3');
  const works = (text: string) => compileScenario(text.replaceAll(' / ', '\n')).ok;
  const head = fc.constantFrom(LED, `${LED} / delay 10 ms`, `${LED} / with no-op`, `${LED} / with pre-vote`);
  const line = server.chain((id) =>
    fc.constantFrom(
      `elect ${id}`,
      `write, only to ${id}`,
      `crash ${id}`,
      `restart ${id}`,
      `cut ${id}`,
      'heal',
      'write',
    ),
  );
  const past = fc
    .tuple(head, fc.array(line, { maxLength: 5 }))
    .map(([first, lines]) =>
      lines.reduce<string>((text, one) => (works(`${text} / ${one}`) ? `${text} / ${one}` : text), first),
    );
  const until = server.chain((id) => fc.constantFrom('until sent', `until ${id} hears`, `until ${id} answers`));

  test('what is lost stays lost', async () => {
    const loss = fc.constantFrom(
      ['only to nobody', { terms: '1 - -', answers: '?' }] as const,
      ['only to S2', { terms: '1 1 -' }] as const,
      ['replies lost', { commits: '0 0 0' }] as const,
      ['answer lost', { commits: '1 0 0', answers: '?' }] as const,
    );
    const after = fc.array(fc.constantFrom('wait 3 ms', 'wait 20 ms', 'go on', 'go on until sent', '> then'), {
      maxLength: 3,
    });
    const property = fc.property(head, loss, until, after, (first, [lost, facts], end, lines) => {
      const text = [first, 'heartbeat 1 s / timeout 2 s', `write, ${lost}, ${end}`, ...lines].join(' / ');
      fc.pre(works(text));
      expect(endOf(text, 200 * MILLISECOND)).toMatchObject(facts);
    });
    await fc.assert(property, { numRuns: runsOf(100) });
  });

  test('splitting an exchange changes no end', async () => {
    const exchange = server.chain((id) =>
      fc.constantFrom(
        'write',
        'write 3 entries',
        'read x',
        'add S4',
        `remove ${id}`,
        `${id} times out`,
        `${id} sends heartbeats`,
      ),
    );
    const loss = server.chain((id) => fc.constantFrom('', `, only to ${id}`, ', replies lost', ', answer lost'));
    const property = fc.property(past, exchange, loss, until, (text, one, lost, end) => {
      const whole = `${text} / ${one}${lost}`;
      const split = `${whole}, ${end} / go on`;
      fc.pre(works(whole) && works(split));
      expect(endOf(split)).toEqual(endOf(whole));
    });
    await fc.assert(property, { numRuns: runsOf(200) });
  });

  test('no server appears unasked', async () => {
    const words = fc.array(
      fc.constantFrom(...'a new server node as learner to the cluster now 节点 作为 新 一个'.split(' ')),
      { maxLength: 2 },
    );
    const property = fc.property(fc.constantFrom('add', '添加'), words, words, (verb, before, after) => {
      const text = `${LED} / write / ${[verb, ...before, 'S4', ...after].join(' ')}`;
      if (works(text)) expect(endOf(text).roles).toBe('l1 f1 f1 f1');
    });
    await fc.assert(property, { numRuns: runsOf(200) });
  });
});

test.each(['nobody', 'S3'])('servers that time out together, only to %s, do not vote for each other', (audience) => {
  const table = 'S1: 1, term 3\nS2: 1, term 1\nS3: 1, term 1, down';
  const [{ run, end }] = lessonOrThrow(`${table}\nS1 and S2 time out, only to ${audience}`).scenes;
  expect(clusterFacts(run, end).roles).toBe('c4 c2 down');
});

test('a lesson’s run stops being that lesson when a rule is turned off', () => {
  const scenario = compileScenario('servers 3\n> An election.\nS1 times out');
  if (!scenario.ok) throw new Error(scenario.error.type);
  expect(lessonOfRun(scenario.value.run)).not.toBeNull();
  expect(lessonOfRun(withRulesDisabled(scenario.value.run, ['noPersistVote']))).toBeNull();
});

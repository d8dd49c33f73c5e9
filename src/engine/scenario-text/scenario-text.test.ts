import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scenarioExamples as englishExamples } from '../../i18n/en/scenario-text/examples';
import { scenarioErrorTexts as english } from '../../i18n/en/scenario-text/scenario-errors';
import { scenarioExamples as chineseExamples } from '../../i18n/zh/scenario-text/examples';
import { scenarioErrorTexts as chinese } from '../../i18n/zh/scenario-text/scenario-errors';
import { runsOf } from '../../testing/seeded-sample';
import { thrownBy } from '../../testing/thrown-by';
import { findViolations } from '../invariants';
import { entriesBetween } from '../raft';
import { runFromJson, runToJson } from '../share/run-json';
import { decodeRun, encodeRun } from '../share/run-link';
import { MILLISECOND, type Run, SECOND, simulateRaftRun, withRecordedAction } from '../sim';
import { frameAt } from '../trace/frame-at';
import { createTrace, transitionsBetween } from '../trace/trace-operations';
import {
  CLAUSE_EXAMPLES,
  compileScenario,
  continueRun,
  eachError,
  isScenarioText,
  LINE_EXAMPLES,
  parseScenario,
  printTable,
  type ScenarioResult,
  withTable,
} from '.';

function valueOrThrow<T>(result: ScenarioResult<T>): T {
  if (!result.ok) throw new Error(english.error(result.error));
  return result.value;
}

const compiled = (text: string) => valueOrThrow(compileScenario(text));
const tableOf = (text: string) => valueOrThrow(parseScenario(text)).table;
const frameOf = (run: Run, time: number) => frameAt(createTrace(run), time);

function endOf(text: string) {
  const { run, end } = compiled(text);
  return frameOf(run, end);
}

/** Formats the logs at the end of a scenario, marking each leader with a star and its term. */
function outcome(text: string): string {
  const { servers, firstIndex } = endOf(text);
  const terms = ({ log }: (typeof servers)[number]) =>
    entriesBetween(log, firstIndex, log.index).map(({ term }) => term);
  return servers.map((one) => terms(one).join('') + (one.role === 'leader' ? `*${one.term}` : '')).join(' / ');
}

const LED = 'S1: 1, leader\nS2: 1\nS3: 1\n';
const EXAMPLES = [...Object.values(englishExamples), ...Object.values(chineseExamples)];

const errorOf = (lines: string) => thrownBy(() => compiled(lines));

describe('a table', () => {
  test.each([
    'S1: 1 1 2, leader\nS2: 1 1\nS3:',
    'S1 (leader): 1,1,2 / S2: 1, 1 / S3: -',
    'S1: 1 1 2 (Leader); S2: 1 1; S3: empty',
    'Leader S1: [1, 1, 2]\r\nFollower S2: [1, 1]\r\nS3: []',
    'S1 leader t1 t1 t2\nS2 T1 T1\nS3',
    '\t1\t2\t3\nS1 (leader)\t1\t1\t2\nS2\t1\t1\t\nS3\t\t\t',
    'server,1,2,3\nS1 leader,1,1,2\nS2,1,1,\nS3,,,',
    'server, 1, 2, 3\nS1 leader, 1, 1, 2\nS2, 1, 1,\nS3, , ,\n,,,',
    ';1;2;3\nS1 leader;1;1;2\nS2;1;1;\nS3;;;',
    '"机器","1","2","3"\n"S1 leader","1","1","2"\n"S2","1","1",""\n"S3","","",""',
    'log index: 1 2 3\nS1: leader, Term 1, Term 1, Term 2\nS2: Term 1, Term 1\nS3:',
    '| | 1 | 2 | 3 |\n|---|:-:|---|---|\n| **S1** (leader) | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | | | |',
    '| Server | Role | Log |\n|---|---|---|\n| S1 | leader | 1 1 2 |\n| S2 | follower | 1 1 |\n| S3 | follower | |',
    'Ｓ１（领导者）：１，１，２\nS2：1、1\nS3：',
    '1 1 2, leader / 1 1 / -',
    '```raft\nservers 3\n// the third is empty\nS2: 1 1\nS1: 1 1 2, leader\n```',
  ])('means the same however it is written: %j', (text) => {
    expect(printTable(tableOf(text))).toBe('S1: 1 1 2, leader\nS2: 1 1\nS3:');
  });

  test.each([
    [
      '\tindex 4\tindex 5\nA: Leader Term6\tTerm 2\tTerm 6\nB\tTerm 2\nC\tTerm2\t',
      'first entry 4\nA: 2 6, leader, term 6\nB: 2\nC: 2',
    ],
    ['A: term 3\nB: 1, term 2, voted for a\nC: 1 | 2, down', 'A: term 3\nB: 1, term 2, voted for A\nC: 1 | 2, down'],
    ['Server 1: 1\nServer 2: 1\nServer 3: 2', 'Server 1: 1\nServer 2: 1\nServer 3: 2'],
    ['Node 1 1 1\nNode 2 1\nNode 3 2', 'Node 1: 1 1\nNode 2: 1\nNode 3: 2'],
    ['  7 8 9 <- position\nA: 2\nB: 2 2\nC: 2 6', 'first entry 7\nA: 2\nB: 2 2\nC: 2 6'],
    ['leader for term 5: 1 4\n(a) 1, dead\n(b) 1 (failed)', 'leader: 1 4, leader, term 5\na: 1, down\nb: 1, down'],
    ['A: 1 2, leader of term 3\nB: 1, in term 2\nC: 崩溃', 'A: 1 2, leader, term 3\nB: 1, term 2\nC: down'],
    ['leader 1 4\n(a) 1\n(b) 1 2', 'leader: 1 4\na: 1\nb: 1 2'],
    ['甲：1:x<-3 1:y = 4 2:“a, b / c” / 乙：1:add / 丙：', '甲: 1:x←3 1:y←4 2:"a, b / c"\n乙: 1:"add"\n丙:'],
    ['S1: 1:"index" 1:index=2\nS2: 1\nS3: 1', 'S1: 1:"index" 1:index←2\nS2: 1\nS3: 1'],
    ['S1: 1:"say \\"hi\\""\nS2:\nS3:', 'S1: 1:"say \\"hi\\""\nS2:\nS3:'],
  ])('reads %j, and prints it so that it reads the same', (text, printed) => {
    expect(printTable(tableOf(text))).toBe(printed);
    expect(tableOf(printed)).toEqual(tableOf(text));
  });

  test('is changed in its text, whose other lines stay', () => {
    const text = '# Mine\ns1: 3 / s2: 3,3 / s3: 3\n\n>  Look  \ns2 times out';
    const table = tableOf(text);
    const rows = table.rows.with(0, { ...table.rows[0], leader: true });
    expect(withTable(text, { ...table, rows })).toBe(
      '# Mine\ns1: 3, leader\ns2: 3 3\ns3: 3\n\n>  Look  \ns2 times out',
    );
  });

  test('starts the cluster with names, terms, votes, commits and commands', () => {
    const frame = endOf('first entry 11\nA: 2:x←3 | 4, leader\nB: 2 4:"hi"\nC: 2, term 3, down');
    const facts = frame.servers.map((s) => [s.name, s.role, s.status, s.term, s.votedFor, s.commitIndex, s.log.index]);
    expect(facts).toEqual([
      ['A', 'leader', 'up', 4, 1, 11, 12],
      ['B', 'follower', 'up', 4, 1, 10, 12],
      ['C', 'follower', 'crashed', 3, null, 10, 11],
    ]);
    expect([frame.firstIndex, [...frame.servers[0].values]]).toEqual([11, [['x', '3']]]);
    expect(frame.servers[0].log.command).toEqual({ type: 'opaque', text: 'hi' });
    expect(endOf(`${LED}write at S1`).servers.map(({ log }) => log.command)).toMatchObject(
      Array(3).fill({ type: 'client', operation: { type: 'text', text: '' } }),
    );
  });
});

describe('a line', () => {
  test.each([
    ['servers 3\nS2 times out', ' / *1 / '],
    ['servers 3\nwith no-op\nS2 times out', '1 / 1*1 / 1'],
    ['servers 3\nS2 times out, only to nobody', ' /  / '],
    ['S1: 1 1\nS2: 1 2\nS3: 1\nelect S2', '11 / 12*3 / 1'],
    ['S1: 1 1\nS2: 1 2\nS3: 1\nelect S1 in term 7 by S3', '11*7 / 12 / 1'],
    ['S1: 1 1, term 1\nS2: 1 2, term 9\nS3: 1\nelect S1', '11*10 / 12 / 1'],
    ['S1: 1 1 1\nS2: 1 2\nS3: 1\nwithout lengthOnly\ncrash S3\nelect S1', '111*3 / 12 / 1'],
    [`${LED}write x←1 at S1, only to S3`, '11*1 / 1 / 11'],
    [`${LED}write x←1 at S1, only to nobody\nwrite 2 entries at leader`, '1111*1 / 1111 / 1111'],
    [`${LED}write "until only to S2 at S3" at S1`, '11*1 / 11 / 11'],
    [`${LED}write 4 entries at S1, only to nobody\ncopy S1 to S2 up to entry 3`, '11111*1 / 111 / 1'],
    ['S1: 1 3 3, leader\nS2: 1 2 2 2\nS3: 1\ncopy S1 to S2 and S3, up to entry 2', '133*3 / 13 / 13'],
    [`${LED}pause S2\nwrite x←1 at S1\nresume S2\nwait 1 ms`, '11*1 / 11 / 11'],
    [`${LED}cut S1\nelect S2\nheal\nelect S1`, '1*3 / 1 / 1'],
    [`with pre-vote\n${LED}S2 times out`, '1*1 / 1 / 1'],
    [`with pre-vote\n${LED}crash S1\nS2 times out`, '1 / 1*2 / 1'],
    [`with pre-vote\n${LED}elect S3 in term 5`, '1 / 1 / 1*5'],
    ['Server 1: 1\nServer 2: 1\nServer 3: 1\nelect Server 2 by Server 1 Server 3', '1 / 1*2 / 1'],
  ])('%j ends in %j', (text, logs) => expect(outcome(text)).toBe(logs));

  test('can end early, and the next goes on from there', () => {
    const early = endOf(`${LED}write x←1 at S1, until S2 answers`);
    expect([early.servers[1].log.index, early.servers[0].commitIndex]).toEqual([2, 0]);
    const committed = endOf(`${LED}write x←1 at S1, until entry 2 commits`);
    expect([committed.servers[0].commitIndex, committed.clients[0].pending.length]).toEqual([2, 1]);
    expect(outcome(`${LED}write x←1 at S1, only to S2, until S2 answers\nwait 20 ms`)).toBe('11*1 / 11 / 1');
  });

  test('reads what the table has committed, and that is linearizable', () => {
    const { run, end } = compiled('S1: 1:x←3 |, leader\nS2: 1\nS3: 1\nread x at S1');
    expect(frameOf(run, end).clients[0].recent.map(({ value }) => value)).toEqual(['3']);
    expect(findViolations(run, end)).toEqual([]);
  });

  test('is rejected with a reason', () => {
    expect(errorOf('S1: 1 2 3\nS2: 1 4\nS3: 1 4\nelect S1')).toMatchInlineSnapshot(
      `"Line 4: S1 can’t win. S2 and S3 vote no because their last entry is from term 4 and the candidate’s is from term 3."`,
    );
    expect(errorOf('servers 5\ncrash S2\ncut S3\nelect S1 by S2 S3 S4')).toMatchInlineSnapshot(
      `"Line 4: S1 can’t win. S2 is down. S3 is unreachable. S5 isn’t asked to vote. To ask more servers, add “restart S2” before this line."`,
    );
    expect(errorOf(`${LED}S2 sends heartbeats`)).toMatchInlineSnapshot(
      `"Line 4: Only a leader can do this, and the leader is now S1. Name that server instead, or add “elect S2” before this line."`,
    );
    expect(errorOf(`${LED}S1 times out`)).toMatchInlineSnapshot(
      `"Line 4: S1 is the leader, so it has no election timer. Let a follower time out instead."`,
    );
    expect(errorOf(`${LED}elect S2 by S3\ncopy S1 to S3 up to entry 2`)).toMatchInlineSnapshot(
      `"Line 5: S1 has no entry 2. Use an index that’s in its log."`,
    );
    expect(errorOf('S1: 1 1, leader, term 1\nS2: 1, term 2\nS3: 1\ncopy S1 to S2')).toMatchInlineSnapshot(
      `"Line 4: S1 discovers term 2 and steps down. Use the current leader, or elect S1 again."`,
    );
    expect(
      errorOf('S1: 1, leader, term 2\nS2:\nS3:\nS1 sends heartbeats, until entry 1 commits'),
    ).toMatchInlineSnapshot(
      `"Line 4: S1 can’t commit entry 1, which is from term 1, because a leader counts replicas only for entries from its current term. Write a new entry first."`,
    );
    expect(errorOf('servers 3\ncrash leader')).toMatchInlineSnapshot(
      `"Line 2: There’s no leader at this point. Use “elect” first, or add “, leader” to a server’s row."`,
    );
    expect(errorOf('servers 3\n\nelct S1')).toMatchInlineSnapshot(
      `"Line 3: “elct S1” isn’t recognized. Did you mean “elect S1”?"`,
    );
    expect(errorOf('servers 3\ncrash S4')).toMatchInlineSnapshot(
      `"Line 2: There’s no server named “S4”. This cluster has S1, S2, and S3."`,
    );
    expect(errorOf('servers 3\nwithout commitOldTerms')).toMatchInlineSnapshot(
      `"Line 2: There’s no rule named “commitOldTerms”. Did you mean own-term-rule?"`,
    );
    expect(errorOf('S1: 1\nS2: 2 1\nS3: 1')).toMatchInlineSnapshot(
      `"Line 2: S2 has term 1 after term 2. That’s impossible, because the terms in a log never decrease."`,
    );
    expect(errorOf('2 4 3')).toMatchInlineSnapshot(
      `"Line 1: S1 has term 3 after term 4. That’s impossible, because the terms in a log never decrease."`,
    );
    expect(errorOf('S1\t1\t\t2\nS2\t1\nS3\t1')).toMatchInlineSnapshot(
      `"Line 1: S1’s log has a gap. That’s impossible, because a server only accepts an entry if it has the previous one."`,
    );
    expect(errorOf('S1: 1\nS2: 1')).toMatchInlineSnapshot(
      `"Line 2: A table needs three to nine servers, but this one has 2. Add “servers 3” to fill it with empty servers, or “servers 2” if you want a cluster this small."`,
    );
    expect(errorOf('servers 3\n? Why\n- [x] So')).toMatchInlineSnapshot(
      `"Line 2: A question needs at least two choices, each on a line that starts with “- [ ]” or “- [x]”."`,
    );
    expect(errorOf(`S1: ${'1 '.repeat(101)}\nS2:\nS3:`)).toMatchInlineSnapshot(
      `"Line 1: A line can have at most 100 entries."`,
    );
    expect(errorOf(`servers 3\n> ${'x'.repeat(60_000)}`)).toMatchInlineSnapshot(
      `"Line 2: A scenario can have at most 60,000 characters, and a Chinese character counts as three. Shorten it or split it into two files."`,
    );
    expect(errorOf(`servers 9\n${'wait 60 s\n'.repeat(9)}`)).toMatchInlineSnapshot(
      `"Line 5: The simulation reaches its event limit here. Use shorter waits or fewer actions."`,
    );
  });
});

describe('timers', () => {
  const timeouts = (run: Run, until: number) =>
    transitionsBetween(createTrace(run), 0, until).filter(({ kind }) => /Timeout|client/.test(kind));

  test('stand still until the last line, and then run', () => {
    const { run, end } = compiled(`${LED}cut S1\n${'write x←1 at S1\n'.repeat(30)}`);
    expect(end).toBeGreaterThan(600 * MILLISECOND);
    expect(timeouts(run, end)).toEqual([]);
    expect(frameOf(run, end).servers.map(({ timer }) => timer?.fraction)).toEqual([1, 1, 1]);
    expect(frameOf(run, end + SECOND).servers.filter(({ role }) => role === 'leader')).toHaveLength(2);
  });

  test('run while the text waits, but no client asks twice', () => {
    const { servers, clients } = endOf(`${LED}cut S1\nwrite x←1 at S1\nwait 1 s`);
    expect(servers.filter(({ role }) => role === 'leader')).toHaveLength(2);
    expect(clients[0].pending.map(({ attempts }) => attempts)).toEqual([1]);
  });

  test('run as soon as the reader acts', () => {
    const { run } = compiled(`${LED}${'write x←1 at S1\n'.repeat(30)}`);
    const acted = withRecordedAction(run, 1000, { type: 'crash', server: 1 });
    expect(timeouts(acted, 400 * MILLISECOND)).not.toEqual([]);
  });
});

describe('time', () => {
  const ms = (text: string) => Math.round(compiled(text).end / MILLISECOND);
  const roles = (text: string) =>
    endOf(text)
      .servers.map(({ role, term }) => role[0] + term)
      .join(' ');
  const RACE = 'servers 3\ndelay 10 ms\ntimeout 300 ms\ntimeout S1 150 ms\ntimeout S2 155 ms\n';

  test.each([
    ['servers 3\nS1, S2 and S3 time out', 'c1 c1 c1'],
    ['A: 1, candidate\nB: 1\nC: 1', 'c2 f1 f1'],
    ['with pre-vote\nA: 1, candidate, term 4\nB: 1, term 1\nC: 1, term 1\ngo on', 'l4 f4 f4'],
    ['A: 1, candidate\nB: 1, candidate\nC: 1\ndelay 10 ms\ndelay A to C 11 ms\ngo on', 'f2 l2 f2'],
    [`${RACE}wait until 149 ms`, 'f0 f0 f0'],
    [`${RACE}wait until 150 ms`, 'c1 f0 f0'],
    [`${RACE}wait 100 ms\ncrash S3\nwait 55 ms`, 'c1 c1 f0'],
    [`${RACE}wait until S2 times out`, 'c1 c1 f0'],
    [`${RACE}wait until somebody leads`, 'l1 c1 f1'],
    [`${RACE}delay S1 S3 90 ms\nwait until somebody leads`, 'c1 l1 f1'],
    [`${RACE}delay S1 S3 90 ms\ndelay 10 ms\nwait until somebody leads`, 'l1 c1 f1'],
    [`${LED}timeout S2 100 ms\ncut S1\nwait until somebody leads`, 'l1 l2 f2'],
    ['servers 1\nelect S1', 'l1 f0 f0'],
  ])('%j ends in %j', (text, expected) => expect(roles(text)).toBe(expected));

  test('is as the text gives it', () => {
    expect(ms(`${RACE}wait until S1 leads`)).toBe(170);
    expect(ms(`${RACE}delay S3 to S1 25 ms\nwait until S1 leads`)).toBe(185);
    expect(ms(`${RACE}wait until 100 ms\ntimeout S1 20 ms\nwait until somebody times out`)).toBe(120);
    expect(ms(`${LED}heartbeat 30 ms\ndelay 5 ms\nwait until S2 hears`)).toBe(35);
    expect(ms(`${RACE}S1, S2 and S3 time out, until sent\nwait until S1 times out`)).toBe(150);
    expect([RACE, `${LED}wait 10 ms`].map((text) => compiled(text).isTimed)).toEqual([true, false]);
  });

  test('impossible timing is rejected', () => {
    expect(errorOf('servers 3\ndelay 10 ms\ntimeout 150 ms\nwait until somebody leads')).toMatchInlineSnapshot(
      `"Line 4: No server manages to become the leader within 60 seconds. Wait for a fixed time instead, as in “wait 1 s”."`,
    );
    expect(errorOf(`${RACE}wait 50 ms\nwait until 40 ms`)).toMatchInlineSnapshot(
      `"Line 7: The clock is already at 50 ms. Choose a later time."`,
    );
    expect(errorOf('servers 3\ndelay 10')).toMatchInlineSnapshot(
      `"Line 2: “delay 10” isn’t recognized. Did you mean “delay 10 ms”?"`,
    );
    expect(errorOf('servers 3\ntimeout S1 0 ms')).toMatchInlineSnapshot(
      `"Line 2: A timer must be set to at least 1 ms."`,
    );
    expect(errorOf('A: 1 2, candidate, term 2\nB:\nC:')).toMatchInlineSnapshot(
      `"Line 1: A can’t be a candidate in this state. A candidate has voted for itself, isn’t the leader, and is in a later term than its last entry."`,
    );
    expect(errorOf('servers 3\ngo on')).toMatchInlineSnapshot(
      `"Line 2: No messages are in flight. To let timers run, write “wait 300 ms”."`,
    );
  });
});

describe('losses, snapshots and members', () => {
  const facts = (text: string) => {
    const { servers, clients } = endOf(text);
    return `${outcome(text)}, commits ${servers.map(({ commitIndex }) => commitIndex).join('')}, answers ${clients[0].recent.length}`;
  };

  test.each([
    [`${LED}cut S2 S3 to S1\nwrite x←1 at S1`, '11*1 / 11 / 11, commits 000, answers 0'],
    [`${LED}write x←1 at S1, replies lost`, '11*1 / 11 / 11, commits 000, answers 0'],
    [`${LED}write x←1 at S1, answer lost`, '11*1 / 11 / 11, commits 200, answers 0'],
    [`${LED}write x←1 at S1, answer lost\ncrash S1\nelect S2\nretry at S2`, '11 / 112*2 / 112, commits 030, answers 1'],
    [`${LED}crash S1\nwrite x←1 at S1`, '1 / 1 / 1, commits 000, answers 0'],
    [`${LED}write x←1 at S1, only to S2, until sent\ngo on`, '11*1 / 11 / 1, commits 200, answers 1'],
    [`${LED}write at S1\nadd D\ncrash S2\nwrite at S1`, '1111*1 / 111 / 1111 / 1111, commits 4033, answers 2'],
    [`${LED}write at S1\nremove S3\ncrash S2\nwrite at S1`, '1111*1 / 111 / 11, commits 300, answers 1'],
    ['servers 1\nelect S1\nwrite x←1', '1*1 /  / , commits 100, answers 1'],
  ])('%j ends in %j', (text, expected) => expect(facts(text)).toBe(expected));

  test('a snapshot reaches a server that is behind', () => {
    const { run, end } = compiled(`${LED}write x←1 at S1, only to S2\nsnapshot S1\nS1 sends heartbeats`);
    expect(simulateRaftRun(run, end).hosts.map(({ server }) => server.snapshot?.last.index ?? 0)).toEqual([2, 0, 2]);
  });

  test('impossible requests are rejected', () => {
    expect(errorOf(`${LED}retry at S1`)).toMatchInlineSnapshot(
      `"Line 4: The client has no unanswered request to retry. Add “, answer lost” to the earlier request, or send a new one."`,
    );
    expect(errorOf(`${LED}snapshot S2`)).toMatchInlineSnapshot(
      `"Line 4: S2 has no applied entries to compact. Let it apply a write first."`,
    );
    expect(errorOf(`${LED}add S4`)).toMatchInlineSnapshot(
      `"Line 4: S1 can’t change the configuration until it has committed an entry from its current term. Let a write reach a majority first."`,
    );
    expect(errorOf(`${LED}write at S1\nadd S2`)).toMatchInlineSnapshot(
      `"Line 5: S2 is already a member. Use a new name to add a server."`,
    );
    expect(errorOf(`${LED}write at S1\nremove S1\nelect S1`)).toMatchInlineSnapshot(
      `"Line 6: S1 isn’t a member of the cluster. Add it first or choose a different server."`,
    );
  });
});

test('one exchange can be told in several steps', () => {
  const lines = ['write x←1 at S1, until sent', 'go on until sent', 'go on until sent', 'go on until the client hears'];
  const { run, steps } = compiled(LED + lines.map((line) => `>\n${line}\n`).join(''));
  const underWay = steps.map(({ at }) => simulateRaftRun(run, at).flights.map(({ packet }) => packet.type));
  expect(underWay.map(String)).toEqual([
    'ClientRequest',
    'AppendEntries,AppendEntries',
    'AppendEntriesResponse,AppendEntriesResponse',
    '',
  ]);
  expect(steps.map(({ sentSince }) => sentSince !== null)).toEqual([true, true, true, false]);
});

test('view lines hold from their step on', () => {
  const { view, steps } = compiled(
    `${LED}hide logs timers\n> a\nfocus leader, S2 and the client\nshow timers\n> b\nas ring\n> c\nfocus all`,
  );
  const focus = { servers: [1, 2], client: true };
  expect([view, ...steps.map((step) => step.view)]).toEqual([
    { focus: null, hidden: ['logs', 'timers'], shown: [], arrangement: null },
    { focus, hidden: ['logs'], shown: ['timers'], arrangement: null },
    { focus, hidden: ['logs'], shown: ['timers'], arrangement: 'ring' },
    { focus: null, hidden: ['logs'], shown: ['timers'], arrangement: 'ring' },
  ]);
});

describe('in Chinese', () => {
  const meaning = (text: string) => {
    const { buttons, ...rest } = valueOrThrow(parseScenario(text));
    return [rest, buttons.map(({ action }) => compiled(LED + action).run.actions)];
  };

  test.each([
    // The lines about sites need each other, so sites.test.ts tries them together. Names aren't translated.
    ...LINE_EXAMPLES.filter(({ en }) => !/^(?:site|round trip|servers A) /.test(en)),
    ...CLAUSE_EXAMPLES.line.map(({ en, zh }) => ({ en: `write at S1, ${en}`, zh: `向 S1 写入，${zh}` })),
    { en: 'elect S2 in term 3 by S3', zh: 'S2在任期3当选，由S3投票。' },
    { en: 'copy S1 to S2 up to entry 1', zh: 'S1 复制给 S2，到条目 1 为止' },
    { en: 'S1 S2 S3 time out', zh: 'S1、S2和S3同时超时' },
    { en: 'write "直到 甲 宕机" at S1, only to S2', zh: '向S1写入“直到 甲 宕机”，只发给S2' },
    { en: 'write 2 entries', zh: '写入 2 个条目' },
    { en: 'timeout S1 150-300 ms', zh: 'S1 的超时时间是 150 到 300 毫秒' },
    { en: 'go on until S2 hears', zh: '继续，直到 S2 收到' },
  ])('$zh is $en', ({ en, zh }) => expect(meaning(LED + zh)).toEqual(meaning(LED + en)));

  test('a server that is down is told from one that crashes', () => {
    const { table, setup } = valueOrThrow(parseScenario('节点 1: 1\n节点 2: 1\n节点 3 1 宕机\n节点 2 宕机'));
    expect([table.rows.map(({ down }) => down), setup.length]).toEqual([[false, false, true], 1]);
    expect(outcome('甲：1 1\n乙：1\n丙：1\n甲超时，只发给乙丙')).toBe('11*2 / 11 / 11');
  });
});

test('steps follow one another, and know their sentence, subject and question', () => {
  const text = `${LED}write at S1\n? Is *entry 2* safe?\n- [x] Yes\n- [ ] <b>No</b>\ncrash S1\n> **S2 \`wins\`**, [see](https://example.org) [not](javascript:x)\nelect S2`;
  const { start, end, steps } = compiled(text);
  expect(steps.map(({ line }) => line)).toEqual([5, 8, 9]);
  expect(steps.map(({ from }) => from)).toEqual([start, start, steps[1].at]);
  expect([start > 0, steps[0].at, steps[2].at]).toEqual([true, start, end]);
  expect(steps[0].options?.map(({ text, correct }) => [text, correct])).toEqual([
    ['Yes', true],
    ['<b>No</b>', false],
  ]);
  expect(steps.map(({ subject }) => subject)).toEqual([
    { cells: [{ servers: [1, 2, 3], from: 2, to: 2 }] },
    {},
    { servers: [2], elected: 2 },
  ]);
  expect(steps[2].sentence.spans).toEqual([
    { text: 'S2 ', bold: true },
    { text: 'wins', bold: true, code: true },
    { text: ', ' },
    { text: 'see', href: 'https://example.org' },
    { text: ' [not](javascript:x)' },
  ]);
});

test('a button carries out its line at any instant, again and again', () => {
  const { run, end, buttons } = compiled(englishExamples.election);
  expect(buttons).toMatchObject([{ label: 'Crash the leader', action: 'crash leader' }]);
  expect(continueRun(run, 0, buttons[0].action)).toMatchObject({ error: { type: 'noLeader' } });
  const once = valueOrThrow(continueRun(run, end - 1000, buttons[0].action));
  expect(frameOf(once.run, end - 1000).messages).toEqual(frameOf(run, end - 1000).messages);
  const twice = valueOrThrow(continueRun(once.run, once.end + SECOND, buttons[0].action));
  expect(frameOf(twice.run, twice.end).servers.filter(({ status }) => status === 'crashed')).toHaveLength(2);
  expect(decodeRun(encodeRun(twice.run))).toEqual({ ok: true, value: twice.run });
});

test('the examples are correct Raft, and do the same in both languages', () => {
  for (const text of EXAMPLES) {
    const { run, end } = compiled(text);
    expect(findViolations(run, end + SECOND)).toEqual([]);
  }
  expect(Object.values(chineseExamples).map(outcome)).toEqual(Object.values(englishExamples).map(outcome));
  const crashes = Object.entries(englishExamples).flatMap(([id, text]) => (id.startsWith('crash') ? text : []));
  expect(crashes.map(outcome)).toEqual([
    ' / 2*2 / 2',
    '2 / 2*2 / 2',
    '1 / 12*2 / 12',
    '1 / 2 / 2*2 / 2 / 2',
    '1 / 13*3 / 13',
    '1 / 12*2 / 12',
  ]);
  expect(crashes.map((text) => endOf(text).clients[0].recent.length)).toEqual([1, 1, 1, 1, 1, 1]);
  expect(outcome(englishExamples.figure8)).toBe('12 / 13 / 13 / 13 / 13*5');
  expect(outcome(englishExamples.figure7).replace('*8', '')).toBe(Array(7).fill('11144556668').join(' / '));
});

test('a scenario is told from links, JSON, logs and prose, even if it is faulty', () => {
  const others = ['#run=AAAA', '{"version":1}', 'hello', '', '2024-05-01 10:00:00 raft: became leader at term 2'];
  const addresses = ['https://raft.example/#lab', 'http://127.0.0.1:5173/#lab', 'localhost:5173/#lab', 'notes/a.raft'];
  expect([...others, ...addresses].filter(isScenarioText)).toEqual([]);
  expect(['3/1/4', 'A:3/B:1', 'S1: 2 1', '# Title\nelect S1'].every(isScenarioText)).toBe(true);
});

describe('any text gives a run that its link and file keep, or a sentence for each faulty line', () => {
  function check(text: string): void {
    const result = compileScenario(text);
    if (!result.ok) {
      for (const error of eachError(result.error)) {
        expect(english.error(error)).toMatch(/^Line [1-9]\d*: [^\n]{5,400}$/);
        expect(chinese.error(error)).toMatch(/^第 \d+ 行：[^\n]+[。？]$/);
      }
      return;
    }
    const { run, end, table } = result.value;
    expect(decodeRun(encodeRun(run))).toEqual({ ok: true, value: run });
    expect(runFromJson(runToJson(run))).toEqual({ ok: true, value: run });
    expect(tableOf(printTable(table))).toEqual(table);
    expect(frameOf(run, end + SECOND).servers).toHaveLength(
      run.config.servers + run.actions.filter(({ action }) => action.type === 'addServer').length,
    );
  }

  test('damaged', async () => {
    const piece = fc.oneof(
      fc.string({ unit: 'binary', maxLength: 3 }),
      fc.constantFrom(...'\n\t ,:|/"()09-←#>?\\\ud800'),
    );
    const edits = fc.array(fc.tuple(fc.nat(), fc.nat(6), piece), { minLength: 1, maxLength: 3 });
    const damage = (text: string, [place, length, put]: [number, number, string]) =>
      text.slice(0, place % text.length) + put + text.slice((place % text.length) + length);
    await fc.assert(
      fc.property(fc.constantFrom(...EXAMPLES), edits, (text, all) => check(all.reduce(damage, text))),
      { numRuns: runsOf(200) },
    );
  });

  test('made of random lines, which break no property', async () => {
    const server = fc.constantFrom('S1', 'S2', 'S3', 'leader');
    const lines = fc
      .tuple(server, server, fc.nat(4))
      .chain(([a, b, n]) =>
        fc.constantFrom(
          ...[`${a} times out`, `${a} sends heartbeats`, `write x←${n} at ${a}`, `read x at ${a}`].flatMap((line) => [
            line,
            `${line}, only to ${b}`,
            `${line}, until ${b} answers`,
          ]),
          ...['elect', 'crash', 'restart', 'pause', 'resume', 'cut'].map((verb) => `${verb} ${a}`),
          `elect ${a} by ${b}`,
          `copy ${a} to ${b} up to entry ${n}`,
          `wait ${n * 100} ms`,
          `${a} and ${b} time out, until sent`,
          `write x←${n} at ${a}, replies lost`,
          `write x←${n} at ${a}, answer lost`,
          ...['retry at', 'snapshot', 'remove', 'add'].map((verb) => `${verb} ${a}`),
          `cut ${a} to ${b}`,
          `delay ${a} to ${b} ${n * 20} ms`,
          `timeout ${a} ${100 + n} ms`,
          'go on until sent',
          'heal',
        ),
      );
    const start = fc.constantFrom('', 'with no-op\n', 'with pre-vote, check-quorum\n', 'first entry 3\n');
    const grow = (text: string, line: string) => (compileScenario(`${text}\n${line}`).ok ? `${text}\n${line}` : text);
    const property = fc.property(start, fc.array(lines, { minLength: 10, maxLength: 25 }), (head, all) => {
      const text = all.reduce(grow, head + LED);
      check(text);
      check(`${text}\n${all[0]}`);
      const { run, end } = compiled(text);
      expect(findViolations(run, end + SECOND)).toEqual([]);
    });
    await fc.assert(property, { numRuns: runsOf(30) });
  });
});

test('the sum below a spreadsheet is not read as a server', () => {
  const error = { line: 4, type: 'sumRow', server: 'Total' };
  expect(parseScenario('S1\t1\t1\nS2\t1\t2\nS3\t1\t2\nTotal\t3\t5')).toEqual({ ok: false, error });
});

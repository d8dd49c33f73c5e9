import { describe, expect, test } from 'vitest';
import { clusterFacts, lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { withoutNoteLines } from '../share/note-lines';
import { decodeRun, encodeRun } from '../share/run-link';
import { simulateRaftRun } from '../sim';
import { compileLesson, lessonOfRun, notesOfLesson, printTable } from '.';

const sceneOf = (text: string) => lessonOrThrow(text).scenes[0];
const notesOf = (text: string) => notesOfLesson(lessonOrThrow(text), {}).map(({ type }) => type);
const ELECTED = 'servers 3\nelect S1\n';

describe('tables', () => {
  test.each([
    '[I:TN]',
    '[I:tN] ',
    'I:TN ',
    'I:TN, ',
    'I: TN, ',
    '(I:TN)',
    '[I: term N]',
    '[I,TN]',
    '(TN, I) ',
    '[I|TN]',
    'I/TN ',
    'I@TN ',
    'I(TN) ',
    '<I:TN>',
    '[idxI:TN]',
    '(index=I, term=N) ',
    '{term: N, index: I}, ',
    '【I：任期N】',
    '[I:TN]\t',
    '(I:N)',
    '[I: N]',
  ])('%j is an index I and a term N', (form) => {
    const log = (...terms: number[]) =>
      terms.map((term, i) => form.replace('I', `${i + 1}`).replace('N', `${term}`)).join('');
    for (const separator of ['\n', ' / ']) {
      const text = [`A: ${log(2, 4)}`, `B: ${log(2, 2, 2)}`, `C: ${log(2)}`].join(separator);
      expect(printTable(sceneOf(text).table)).toBe('A: 2 4\nB: 2 2 2\nC: 2');
    }
  });

  test.each([
    ['A: [1:T3]\nB: [1:T2]\nC:', 'A: 3\nB: 2\nC:'],
    ['A: [1:T2, 2:T2]\nB: [1:T2 2:T2]\nC: []', 'A: 2 2\nB: 2 2\nC:'],
    ['A (leader): [1:T2 x=3] | [2:T2:y<-1]\nB: [1:T2]\nC:', 'A: 2:x←3 | 2:y←1, leader\nB: 2\nC:'],
    ['A: [5:T2][6:T2]\nB: [5:T2]\nC:', 'first entry 5\nA: 2 2\nB: 2\nC:'],
    ['| A | 1:T2 | 2:T2 |\n| B | 1:T2 | |\n| C | | |', 'A: 2 2\nB: 2\nC:'],
    ['node-1: term 2\nnode-2: T1\nnode-3: T1 T2', 'node-1: term 2\nnode-2: 1\nnode-3: 1 2'],
    ['1: T1 T2\n2: T1\n3: term 2', '1: 1 2\n2: 1\n3: term 2'],
    ['Node 1:T1 T2\nNode 2:T1\nNode 3:T1', 'Node 1: 1 2\nNode 2: 1\nNode 3: 1'],
    ['A: 1:T1 1:T2\nB: 1\nC:', 'A: 1:"T1" 1:"T2"\nB: 1\nC:'],
    ['Leader 1:x=3 2\nB 1\nC 1', 'Leader: 1:x←3 2\nB: 1\nC: 1'],
  ])('%j is read as %j', (text, table) => expect(printTable(sceneOf(text).table)).toBe(table));

  test.each([
    '[I:C:TN]',
    'I:C:TN',
    'I:C@TN',
    '(I, C, term N)',
    '[I: C: tN]',
    '[I:C TN]',
    '[I|C|TN]',
    '【I：C：任期N】',
  ])('%j is an index, a command, and a term', (form) => {
    const entry = (index: string, command: string) => form.replace('I', index).replace('C', command).replace('N', '4');
    const { table } = sceneOf(`A: ${entry('1', 'go')} ${entry('2', 'x=3')}\nB:\nC:`);
    expect(printTable(table)).toBe('A: 4:"go" 4:x←3\nB:\nC:');
  });

  test.each<readonly [string, readonly string[]]>([
    ...['[1:x=3] [2:y=7]', '(5:a)(6:b)', '[1:a, 2:b]', '[1][2]', '1:a 2:b 3:c', '1:a:1 2:b:1', '[1:1:a] [2:1:b]'].map(
      (log) => [`A: ${log}`, ['termsCountUp']] as const,
    ),
    ['A: [1:x=3] [1:y=7]', []],
    ['A: [1:x=3] [2:y=7]\nB: [1:x=3] [1:y=1]', []],
    ['A: [1, 2, 3]', []],
    ['A: [T1:x=3] [T2:y=7]', []],
    ['Leader: 1\ncrash Leader', ['namedLeader']],
    ['领导者: 1', ['namedLeader']],
    ['Leader: 1, leader', []],
    ['Leader: 1\nelect Leader', []],
  ])('%j warns about %j', (rows, notes) => expect(notesOf(`servers 3\n${rows}`)).toEqual(notes));

  test('a skipped index is an error', () => {
    expect(compileLesson('A: [1:T1]\nB: [1:T1][3:T2]\nC:')).toMatchObject({ error: { type: 'badIndex', line: 2 } });
  });

  test.each(['Leader', 'Follower', 'Candidate', '领导者', '跟随者', '候选人', '候选者'])(
    'rows can be named %s 1 to 3',
    (role) => {
      for (const colon of [': ', '：', '\t']) {
        const { table } = sceneOf(`${role} 1${colon}1 2\n${role} 2${colon}1\n${role} 3${colon}1\n${role} 1 超时`);
        expect(printTable(table)).toBe(`${role} 1: 1 2\n${role} 2: 1\n${role} 3: 1`);
      }
    },
  );

  test.each([
    ['Leader sends heartbeats', true],
    ['crash B\n> Go.\nwrite x=1', true],
    ['copy Leader to B', true],
    ['Leader times out\nLeader sends heartbeats', false],
    ['', false],
  ])('before %j, a row named Leader starts as the leader: %s', (lines, isLeader) => {
    expect(sceneOf(`Leader: 1 2\nB: 1\nC: 1\n${lines}`).table.rows[0].leader).toBe(isLeader);
  });

  test.each(['persistent-vote', 'persistent-term', 'lasting-vote'])(
    'without %s, a table acts like the run that led to it',
    (rule) => {
      const stateAfter = (start: string) => {
        const { run, end } = sceneOf(`without ${rule}\nservers 3\n${start}\ncrash S1 S2\nrestart all`);
        return simulateRaftRun(run, end).hosts.map(({ server }) => [server.currentTerm, server.votedFor]);
      };
      expect(stateAfter('S1: leader\nS3: down')).toEqual(stateAfter('S1 times out\ncrash S3'));
    },
  );
});

test('a released link keeps the table’s term on disk, and a new link to the same text loses it', () => {
  const termAfterRestart = (link: string) => {
    const run = decodeRun(link);
    const scene = run.ok ? lessonOfRun(run.value)?.scenes[0] : undefined;
    return scene && simulateRaftRun(scene.run, scene.end).hosts[1].server.currentTerm;
  };
  const released =
    'BgBFK88sycgvLVEoSC0qziwuSc0r0S1JLcrlCja0UshJTUxJLeIKNrLiCja24rJTcEpMzuZKLkoszlAINuIqSi0uSSwqATIBAQBH_gu8R4yMhoCAn8wYB6DAOgwBgGOgxGvoIL6ASDbG';
  const { run } = sceneOf('without persistent-term\nS1: leader\nS2:\nS3:\n> Back\ncrash S2\nrestart S2');
  expect([released, encodeRun(run)].map(termAfterRestart)).toEqual([1, 0]);
  const puzzleFromCompiler4 =
    'BgBPDcYxDoAgDAXQvafoBRzEjcHVA3CCRhsgQTDtN8bb6_aeijJu8KXm1aEdE9ROSnPkpnKoUQqR0hJp5W1QHtJY-otSe6bdxAunQKYOMfz8AAEAR_4LvEeMjIaAgJ_ywYB_wwYB_hgwCwDHQYjX0EF9AJCzfg';
  expect(termAfterRestart(puzzleFromCompiler4)).toBe(0);
});

describe('actions', () => {
  test.each([
    ...[
      'The partition heals.',
      'the network recovers',
      'heal the partition',
      'partition is healed',
      '分区恢复',
      '网络恢复了',
    ].map((line) => [line, 'heal']),
    ...[
      'S1 crashes and restarts',
      'the leader crashes, then comes back',
      'S1 crashes and restarts again',
      'S1 宕机后重启',
    ].map((line) => [line, 'crash S1\nrestart S1']),
    ...[
      'S2 times out again.',
      'Then S2 times out',
      'S2 also times out',
      'S2 times out too',
      'S2 starts a new election',
      'S2’s timer expires',
      'S2 再次超时',
      'S2 又超时了',
    ].map((line) => [line, 'S2 times out']),
    ['S2 times out again, only to S3', 'S2 times out, only to S3'],
    ['write x=1 again at S1', 'write x=1 at S1'],
    ['write again at S1', 'write "again" at S1'],
    ['write x = again', 'write x="again"'],
  ])('%j means %j', (plain, usual) => {
    expect(sceneOf(ELECTED + plain).run.actions).toEqual(sceneOf(ELECTED + usual).run.actions);
  });

  test.each([
    'eject S2',
    'S2 fails to win',
    'S2 is not the leader',
    'S1 stops sending heartbeats',
    'the partition persists',
    'delete entry 1',
  ])('%j gets no suggestion', (line) => {
    expect(compileLesson(ELECTED + line)).toMatchObject({ error: { hint: null } });
  });

  test.each([
    'S2 deletes entry 1',
    'S1 steps down',
    'S2 rolls back entry 1',
    'S1 commits 2',
    'S1 updates its commit index to 2',
    'S1 gets a majority',
    'S2 sends an ack to S1',
    'the followers reject it',
    'S2 删除条目 1',
  ])('%j is explained as an outcome', (line) => {
    for (const start of [ELECTED, 'servers 3\n'])
      expect(compileLesson(start + line)).toMatchObject({ error: { cause: 'outcome', hint: null } });
  });

  test.each(['S2 votes for S1', 'S2 and S3 vote for S1', 'vote S2 S1', 'S2 投票给 S1'])(
    '%j is explained as a vote',
    (line) => {
      for (const start of [ELECTED, 'servers 3\n'])
        expect(compileLesson(start + line)).toMatchObject({ error: { cause: 'vote' } });
    },
  );

  test.each(['S1 crashes and S2 times out', 'S2 restarts and times out', 'S1 宕机后 S2 超时'])(
    '%j has to be split',
    (line) => {
      expect(compileLesson(ELECTED + line)).toMatchObject({ error: { cause: 'severalActions', line: 3 } });
    },
  );
});

describe('notes and warnings', () => {
  test.each([
    '> S1 wins. // note secret',
    '> S1 wins.//Note: secret',
    '> 当选。／／备注：secret',
    '> S1 wins. // Note, secret',
    '> S1 wins. // note—secret',
    '// Notes; secret',
    '# Title // note secret',
    'crash S2 // marking secret',
    'crash S2 # note secret',
    'crash S2 // later // note secret',
    '? Who? // note secret\n- [x] S1 // note secret\n- [ ] S2',
  ])('the note in %j stays private', (lines) => {
    const { title, steps } = sceneOf(ELECTED + lines);
    expect(JSON.stringify([title, steps, withoutNoteLines(ELECTED + lines)])).not.toContain('secret');
    expect(sceneOf(withoutNoteLines(ELECTED + lines)).steps).toEqual(steps);
  });

  test('URLs, code, and quoted values are left intact', () => {
    const text = `${ELECTED}> Type \`// note this\`, as in https://note.example.\nwrite x="a // note b"`;
    const { run, end, notes } = sceneOf(text);
    expect([withoutNoteLines(text), notes]).toEqual([text, []]);
    expect(clusterFacts(run, end).values).toContain('a // note b');
  });

  test.each([
    ['> S1 wins. // ask why', ['visibleComment']],
    ['> One.\nS2 times out\n> Two.\nS3 refuses the vote\n> Three.\nS1 times out', ['decidedLate']],
    ['write a\n> One.\n> Two.\nS3 refuses the entries\ncrash S2\n> Three.\nwrite b', ['decidedLate']],
    ['S2 times out, until sent\ngo on\nS3 refuses the vote\n> Next.\nS1 times out', ['decidedLate']],
    ['cut between S3 and S1 and S2', ['twoSides']],
    ['切断 S3 和 S1 和 S2', ['twoSides']],
    ['> S1 wins.\ncrash S3\n> S3 crashes.', ['lateCaptions']],
    ['> Elected.\nwrite x=1\n> A client writes.\ncrash S1\n> It crashes.', ['lateCaptions']],
    ['> S3 crashes.\ncrash S3\n> S3 is down.', []],
    ['write b=a+1', ['storesText']],
    ['write a=4\nwrite b=1\nwrite c=a-b', ['storesText']],
    ['write a=4\nwrite b+=a', ['appendsText']],
    ['write day=2024-01-02\nwrite drink=iced-tea', []],
  ])('%j warns about %j', (lines, notes) => expect(notesOf(ELECTED + lines)).toEqual(notes));
});

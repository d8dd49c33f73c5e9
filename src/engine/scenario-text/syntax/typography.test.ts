import { expect, test } from 'vitest';
import { clusterFacts, lessonOrThrow } from '../../../testing/runs/scenario-helpers';
import { withoutNoteLines } from '../../share/note-lines';

const TABLE = 'A: 1, leader\nB: 1\nC: 1\n';

function meaningOf(text: string) {
  const { labels, scenes } = lessonOrThrow(text);
  return { labels, scenes: scenes.map(({ run, steps, buttons }) => ({ run: { ...run, text: '' }, steps, buttons })) };
}

test.each([
  ['> B runs.', ['》 B runs.', '＞B runs.', '\u200b> B runs.', '\\> B runs.', '• > B runs.', '» B runs.']],
  ['crash B', ['•\tcrash B', '12.\tCrash\u00a0B', '\uf0b7\tcrash B', '1、B\u3000宕机', 'a) crash B', 'cra\u00adsh B']],
  ['write x←"a b"', ['write x←„a b“', 'write x<–« a b »', 'write x《-『a b』', 'write x←‘a b’', 'write x←“a b"']],
  ['write x←1 at A, only to B', ['向 A 写入 x=1, only to B', 'write x←1 at A，只发给 B']],
  ['cut A | B C', ['分区 A丨B C', 'cut A ¦ B C']],
  ['label leader "Chef"', ['label leader „Chef“', 'label leader »Chef«', "label leader 'Chef'"]],
  ['crash A B C', ['crash all', 'crash everybody', '全部宕机', '所有节点都宕机']],
  ['crash B\ncrash A C\nrestart A B C', ['crash B\ncrash all\nrestart all']],
  ['// why', ['、、why']],
])('%s can be typed in other ways', (usual, variants) => {
  for (const typed of variants) expect(meaningOf(TABLE + typed), typed).toEqual(meaningOf(TABLE + usual));
});

test.each([
  ['- 【 】', '- 【x】'],
  ['-\u00a0[\u00a0]', '-\u00a0[X]'],
  ['•\t[ ]', '•\t[ x ]'],
  ['1. （　）', '2. （√）'],
  ['☐', '☒'],
  ['\\[ \\]', '– ［ｘ］'],
])('options may begin with %s and %s', (wrong, right) => {
  const [{ steps }] = lessonOrThrow(`${TABLE}？ Can B win?\n${wrong} No\n${right} Yes`).scenes;
  expect(steps[0].options).toMatchObject([
    { text: 'No', correct: false },
    { text: 'Yes', correct: true },
  ]);
});

test('sentences, commands and buttons keep their own marks', () => {
  const [{ steps, run, end }] = lessonOrThrow(
    `${TABLE}> „Tee“\u00a0【1】\nnext Schick „Tee“\nwrite x←【1】\nwrite x←it’s`,
  ).scenes;
  expect(steps[0]).toMatchObject({ sentence: { text: '„Tee“\u00a0【1】' }, next: 'Schick „Tee“' });
  expect(clusterFacts(run, end).words).toContain('【1】 it’s');
});

test.each(['服务器 5', '5 台服务器', '节点：5'])('%s counts the servers', (count) => {
  expect(meaningOf(`${count}\nS1：【1 1】\nS2: 1`)).toEqual(meaningOf('servers 5\nS1: 1 1\nS2: 1'));
});

test('a server may be called all', () => {
  const [{ run, end }] = lessonOrThrow('all: 1\nB: 1\nC: 1\ncrash all').scenes;
  expect(clusterFacts(run, end).roles).toBe('down f1 f1');
});

test.each([
  ['‘Hasn’t heard’', 'Hasn’t heard'],
  ["'Hasn't heard'", "Hasn't heard"],
  ['‘The servers’ logs’ // it’s ‘late’', 'The servers’ logs'],
  ['’Tis late’', 'Tis late'],
  ['“It said “no””', 'It said “no”'],
  ['“It said "no" twice”.', 'It said "no" twice'],
  ['"It said "no""', 'It said "no"'],
  ['"It said \\"no\\"" // or "yes"', 'It said "no"'],
  ['"Not “this” // one"', 'Not “this” // one'],
  ['‘Isn’t # 1 // yet’', 'Isn’t # 1 // yet'],
  ['「它说「不」」', '它说「不」'],
  ['‹ok›', 'ok'],
  ['《还没收到》', '还没收到'],
  ['`42`', '42'],
])('a label can be typed as %s', (typed, words) => {
  for (const line of [`point at B ${typed}`, `point at B’s entry 1: ${typed}`, `指向 B${typed}`]) {
    const text = `${TABLE}> One.\n${line}`;
    for (const one of [text, withoutNoteLines(text)])
      expect(lessonOrThrow(one).scenes[0].steps[0].points, one).toMatchObject([{ words, target: {} }]);
  }
  expect(lessonOrThrow(`label leader ${typed}\n${TABLE}`).labels.leader).toBe(words);
});

test('a button’s label can have an apostrophe', () =>
  expect(lessonOrThrow(`${TABLE}button ‘Don’t wait’: crash A`).scenes[0].buttons[0].label).toBe('Don’t wait'));

test.each(['42', '1, 2, 3', '"42"', '‘Hasn’t heard’', '"unclosed'])('a note can be %s, and stays private', (note) => {
  for (const keyword of ['note ', 'Note: ', '备注']) {
    const text = `${TABLE}> One.\n${keyword}${note}`;
    expect(lessonOrThrow(text).scenes[0].steps[0].note).toBe(note);
    expect(withoutNoteLines(text)).toBe(`${TABLE}> One.\n`);
  }
});

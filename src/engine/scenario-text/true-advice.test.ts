import { expect, test } from 'vitest';
import { scenarioErrorTexts as english } from '../../i18n/en/scenario-text/scenario-errors';
import { scenarioErrorTexts as chinese } from '../../i18n/zh/scenario-text/scenario-errors';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { compileLesson } from '.';

const LED = 'servers 3\nelect S1\nwrite x=1\n';

function errorOf(text: string, texts = english): string {
  const lesson = compileLesson(text);
  return lesson.ok ? '' : texts.problem(lesson.error);
}

const quotedIn = (error: string) => [...error.matchAll(/“(.+?)”/g)].map(([, line]) => line);

test.each([
  ['S3 times out, only to S2, votes duplicated', 'duplicate S2 to S3'],
  ['write x=2 at S1, duplicated', 'duplicate S1 to S2'],
  ['S2 超时，只发给 S3，回复重复', '重复 S3 到 S2'],
])('the lines that are suggested for “%s” include “%s”, and work', (line, suggested) => {
  const [suffix, before, ...after] = quotedIn(errorOf(LED + line, /\p{sc=Han}/u.test(line) ? chinese : english));
  expect([before, ...after]).toContain(suggested);
  lessonOrThrow(LED + [before, line.slice(0, line.indexOf(suffix)).replace(/[,，] ?$/, ''), ...after].join('\n'));
});

test.each([
  ['write x=2, S3’s reply is delayed', ', held for S1', 'release S3 to S1'],
  ['S1 sends heartbeats, arriving late at S3', ', held for S3', 'release S1 to S3'],
  ['向 S1 写入 x=2，回复迟到', '，扣住发给 S1 的消息', '放行 S2 到 S1'],
])('“%s” gets the suffix “%s” and the line “%s”, which work', (line, suffix, release) => {
  const [, ...suggested] = quotedIn(errorOf(LED + line, /\p{sc=Han}/u.test(line) ? chinese : english));
  expect(suggested).toEqual([suffix, release]);
  lessonOrThrow(`${LED}${line.split(/[,，]/)[0]}${suffix}\n${release}`);
});

test.each([
  ['write x=2 at S1, the message to S2 is lost', 'as in “, only to S3”'],
  ['S2 times out, and S3 votes for it', 'An action can end with'],
  ['S2 times out, only to S3, S9', 'no server named “S9”'],
  ['S2 times out, only to S9', 'no server named “S9”'],
  ['S2’s reply to S1 is duplicated', 'Write it like “duplicate S2 to S1”'],
  ['the vote from S3 to S1 is delayed', 'Write it like “hold S3 to S1”'],
  ['crash n2', 'a line like “servers A B C”'],
  ['add S4 S5, only to S2\nremove S2', 'waiting for S4 and S5 to catch up'],
  ['add S4, only to S2\ntransfer leadership to S2', 'waiting for S4 to catch up'],
  ['add S4, only to S4\nremove S2', 'reach a majority first'],
  ['isolate S2\ntransfer leadership to S2\nadd S4', 'is transferring leadership'],
])('the error for %j says: %s', (lines, advice) => expect(errorOf(LED + lines)).toContain(advice));

test('a default name that is out of range gets no advice on naming', () =>
  expect(errorOf(`${LED}crash S7`)).not.toContain('choose'));

test.each(['', 'wait 400 ms\n', 'crash S4\nwait 200 ms\nrestart S4\n'])(
  'two writes end a stalled catch-up after %j',
  (lines) => {
    lessonOrThrow(`${LED}add S4, only to S2\n${lines}write 2 entries at S1\nadd S5`);
  },
);

test.each(['cluster n1, n2, and n3', 'servers 3: Ann Bob Cy', '3 个节点：甲 乙 丙'])(
  'the line that is suggested for “%s” names the servers',
  (line) => {
    const suggested = quotedIn(errorOf(line)).at(-1) ?? '';
    const names = lessonOrThrow(suggested).scenes[0].table.rows.map(({ name }) => name);
    expect(names.map((name) => line.includes(name))).toEqual([true, true, true]);
  },
);

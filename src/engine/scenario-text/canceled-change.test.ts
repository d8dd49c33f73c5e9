import { expect, test } from 'vitest';
import { clusterFacts, lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { simulateRaftRun } from '../sim';
import { compileLesson } from '.';

const LED = 'servers 5\nelect S1\nwrite x←1\n';
const STUCK = `${LED}add S6, until sent\ncrash S6\n`;

/** The leader's voters, the length of its log, and the servers that it's still waiting for. */
function leaderAfter(text: string) {
  const [{ run, end }] = lessonOrThrow(text).scenes;
  const { configuration, log, catchUp } = simulateRaftRun(run, end).hosts[0].server;
  return { voters: configuration.voters.join(''), entries: log.index, waitsFor: catchUp?.newcomers.join('') };
}

const UNCHANGED = { voters: '12345', entries: 1, waitsFor: undefined };

test.each([
  'add S6, until sent\nremove S6',
  'add S6, until sent\ncrash S6\nremove S6',
  'add S6, until sent\nisolate S6\nremove S6',
  'add S6, only to S2\nremove S6',
  'add S6 S7, until sent\ncrash S6\nremove S7',
  'add S6 S7, until sent\ncrash S6\nremove S6 S7',
  '加入 S6，直到发出\nS6 宕机\n移除 S6',
])('removing a server that’s catching up appends nothing: %j', (lines) => {
  expect(leaderAfter(LED + lines)).toEqual(UNCHANGED);
});

test.each(['remove S5', 'add S7', 'add S6', 'remove S5 S6', 'transfer leadership to S2'])(
  '“%s” is refused while S6 is catching up',
  (line) => {
    expect(compileLesson(STUCK + line)).toMatchObject({ error: { type: 'catchingUp', newcomers: ['S6'], line: 6 } });
  },
);

test('another change works after the removal, and so does adding the same server', () => {
  expect(leaderAfter(STUCK)).toEqual({ ...UNCHANGED, waitsFor: '6' });
  expect(leaderAfter(`${STUCK}remove S6\nremove S5`)).toEqual({ ...UNCHANGED, voters: '1234', entries: 2 });
  expect(leaderAfter(`${STUCK}remove S6\nrestart S6\nadd S6`)).toEqual({ ...UNCHANGED, voters: '123456', entries: 2 });
});

test.each(['', 'restart S6\nisolate S6\n'])('adding a server that’s away needs “until sent”: %j', (lines) => {
  const text = `${STUCK}remove S6\n${lines}add S6`;
  expect(compileLesson(text)).toMatchObject({ error: { type: 'newcomerAway', server: 'S6' } });
  expect(leaderAfter(`${text}, until sent`)).toEqual({ ...UNCHANGED, waitsFor: '6' });
});

test('a leader that’s cut off appends a change that never commits', () => {
  const [{ run, end }] = lessonOrThrow('servers 4\nelect S1\nwrite x=1\nisolate S1\nremove S4').scenes;
  const { terms, commits } = clusterFacts(run, end);
  expect([terms, commits[0]]).toEqual(['11 1 1 1', '1']);
});

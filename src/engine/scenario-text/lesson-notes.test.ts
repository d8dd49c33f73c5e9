import { expect, test } from 'vitest';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { thrownBy } from '../../testing/thrown-by';
import { notesOfLesson } from '.';

const TABLE = 'S1: 1 |, leader / S2: 1 / S3: 1\n';

/** The wrong answer is harmless: S1 doesn't commit at the first reply, but it does at the second. */
const TURN = `scene
S1: 1 |, leader / S2: 1 / S3: 1
write x←2 at S1, until S1 hears
> You are S1.
turn S1: Do you commit?
- [x] Yes
- [ ] No
if No: Harm.
S1 commits up to entry 1
`;
const ANSWER = '> Right.\ngo on';

test.each([
  ['> Yours.\nwrite x←{word}', 'placeholder 3'],
  ['word Tee\n> Schick {Wort}.', 'placeholder 3'],
  ['word 茶\n> 发送｛词｝。', 'placeholder 3'],
  ['write x←{word}\nword tea', 'placeholder 2'],
  ['> {word} reaches {S1} and `{code}`.\nword tea\nwrite x←｛word｝', ''],
  ['> The leader sends, and both\n> followers answer.', 'wrapped 3'],
  ['> 领导者发出心跳，\n> 跟随者回复。', 'wrapped 3'],
  ['> One step.\n> Another.\n\n> a third\nS1 sends heartbeats', ''],
  ['> They wait for the\nnext heartbeat.', 'wrapped 3'],
  ['> It names the last\nentry’s index and term.', 'heading 3, wrapped 3'],
  ['> It asks.\nThe index counts.', 'heading 3'],
  ['> New.\nabout S1, entry 2', 'unknownEntry 3'],
  ['> New.\nabout S1, entry 2, copies', 'unknownEntry 3'],
  ['> New.\nabout S3, entries 1 to 2\nwrite at S1, only to S2', ''],
  ['> More.\nchapter raeds\n\n> Most.\nchapter reads', 'unknownChapter 3 reads'],
  ['> More.\nchapter reads/stael\n\n> Most.\nchapter reads/stale', 'unknownStep 3 reads/stale'],
  ['> S1 has it, and you should\nnote that the others do.', 'wrapped 3'],
  ['> 大家都有了，请在\n备注里写下原因。', 'wrapped 3'],
  ['> S1 has it\nnote Ask the hall.\n\n> S2 too.\nnote ask again.', ''],
  ['? Who?\n- [×] S1\n- [√] S2', 'cross 3'],
  [`${TURN}go on\n${ANSWER}`, 'harmless 9'],
  [`${TURN}go on\ncrash S1\n${ANSWER}`, ''],
  ['scene\nservers 3\nS1 times out\nS2 refuses the vote\nS3 refuses the vote', 'neverDecided 5, neverDecided 6'],
  ['scene\nservers 3\nS2 refuses the vote\nS3 refuses the vote\nS1 times out', ''],
  ['scene\nservers 3\nS1 times out, until sent\nS2 refuses the vote', ''],
  ['S2 refuses the vote\nS2 grants the vote\nS3 times out', 'neverDecided 2'],
  ['S2 times out\nS3 refuses the vote\nS1 times out', 'decidedLate 3'],
  ['write a\nS3 refuses the entries\nwrite b', 'decidedLate 3'],
  ['write a\n> Next.\nS3 refuses the entries\nwrite b', ''],
  ['write x=5\nwrite x += 1\nwrite x += 2', 'appendsText 3 x'],
  ['write x=x+1', 'storesText 2 x'],
  ['write x=1\nread S1', 'keyIsServer 3'],
  ['write x+=a\nwrite x=a-1\nwrite x++', ''],
  ['scene\nS1: 1\nS2: 1:n=n*2\nS3: 1', 'storesText 4 n'],
  ['scene\nservers 3\n> {word}', 'placeholder 4'],
])('%j gets the notes "%s"', (lines, expected) => {
  const notes = notesOfLesson(lessonOrThrow(TABLE + lines), { reads: 'stale fresh' });
  expect(notes.map(({ type, line, hint = '' }) => `${type} ${line} ${hint}`.trim()).join(', ')).toBe(expected);
});

test('an error names its cause', () => {
  const errorOf = (lines: string) => thrownBy(() => lessonOrThrow(TABLE + lines));
  expect(errorOf('> Both followers\nanswer at once.')).toMatchInlineSnapshot(
    `"Line 3: “answer at once.” looks like a continuation of the line above, but each line is read separately. Join the two lines, or put a blank line between them."`,
  );
  expect(errorOf('? Who?\n- [ ] the one\nbefore them')).toMatchInlineSnapshot(
    `"Line 4: “before them” looks like a continuation of the line above, but each line is read separately. Join the two lines, or put a blank line between them."`,
  );
  expect(errorOf('? Who?\n- [ ] S1, as it\nwins the election\n- [x] S2')).toMatchInlineSnapshot(
    `"Line 4: “wins the election” looks like a continuation of the line above, but each line is read separately. Join the two lines, or put a blank line between them."`,
  );
  expect(errorOf('? Who?\n- [ ] S1, once the\nleader crashes\n- [x] S2')).toMatchInlineSnapshot(
    `"Line 4: “leader crashes” looks like a continuation of the line above, but each line is read separately. Join the two lines, or put a blank line between them."`,
  );
  expect(errorOf(`? Who?\n- [x] S2\n- [ ] S1, ${'and '.repeat(15)}\nwins it`)).toMatchInlineSnapshot(
    `"Line 5: “wins it” looks like a continuation of the line above, but each line is read separately. Join the two lines, or put a blank line between them."`,
  );
  expect(errorOf('scene\nBefore the crash\nS1: 1\nS2: 1\nS3: 1')).toMatchInlineSnapshot(
    `"Line 3: “Before the crash” comes before the servers. If it’s a heading, start it with “#”. If it’s an action, move it below them."`,
  );
  expect(errorOf('cut S1 | all')).toMatchInlineSnapshot(
    `"Line 2: “all” includes S1. To separate S1 from the other servers, write “cut S1”."`,
  );
  expect(errorOf('? Who?\n• S1 wins\n• Nobody')).toMatchInlineSnapshot(
    `"Line 3: A question needs at least two choices, each on a line that starts with “- [ ]” or “- [x]”."`,
  );
  expect(errorOf('> Bob follows.\nabout Bob')).toMatchInlineSnapshot(
    `"Line 3: There’s no server named “Bob”. This cluster has S1, S2, and S3. To choose the names, start with a line like “servers A B C”."`,
  );
  expect(errorOf('> One.\ncrash S1\n## Two\nwiat 300 ms')).toMatchInlineSnapshot(
    `"Line 5: “wiat 300 ms” isn’t recognized. Did you mean “wait 300 ms”?"`,
  );
});

test.each([
  ['write x=1\nadd S4 S5, only to S2', 'neverBegins 3'],
  ['write x=1\nadd S4, replies lost\nS1 sends heartbeats', 'neverBegins 3'],
  ['write x=1\nadd S4, until sent\ncrash S1', 'neverBegins 3'],
  ['write x=1\nadd S4 S5, only to S4 S5\n', ''],
  ['write x=1\nadd S4, until sent', ''],
  ['write x=1\nadd S4, only to S2\nremove S4', ''],
  ['write x=1\nadd S4, until sent\ncrash S4\nremove S4', ''],
  ['write x=1\nadd S4, until sent\ncrash S4', 'neverBegins 3'],
  ['write x=1\nremove S3, only to nobody', ''],
  ['isolate S2\ntransfer leadership to S2', 'neverTakesOver 3'],
  ['transfer leadership to S2, only to S3\nelect S2', 'neverTakesOver 2'],
  ['hold S1 to S2\ntransfer leadership to S2\nrelease S1 to S2', ''],
  ['crash S1\nwrite x=1 at S1', 'askedWhileDown 3'],
  ['crash S1\nwrite x=1 at S1\nelect S2\nretry at S2', ''],
  ['write x=1, answer lost\ncrash S1\nretry at S1', 'askedWhileDown 4'],
  ['pause S1\nwrite x=1 at S1', 'neverAccepted 3'],
  ['pause S1\nwrite x=1 at S1\nresume S1\ngo on', ''],
  ['S1 sends heartbeats\nwrite 2 entries at S2', ''],
  ['write x=1, only to nobody', ''],
  ['elect S2\nread x at S2', 'readWaits 3'],
  ['elect S2\nread x at S2\nwrite x=1', ''],
  ['scene\nS1: 1 / S2: 1 / S3: 1\nwrite at S1', 'knowsNoLeader 4'],
  ['scene\nservers 3\nwrite at S1', 'needsElection 4'],
  ['crash S1\nrestart S1\nwrite at S1', 'needsElection 4'],
  ['scene\nservers 2\nelect S2\ncrash S2\nS1 times out\nwrite at S1', 'cannotLead 7'],
  ['elect S1', 'leadsAlready 2'],
  ['write x=1\nS1 sends heartbeats\ncopy S1 to S2', 'changesNothing 4'],
  ['write x=1, only to nobody\ncopy S1 to S2', ''],
  ['wait until S1 leads', 'holdsAlready 2'],
  ['write x=1\ngo on until entry 2 commits', 'holdsAlready 3'],
  ['write x=1, until S1 hears\ngo on until sent\ngo on', ''],
  ['crash S2\nheal', 'healsNothing 3'],
  ['cut S1\ncut S2 S3 | S1\nheal', 'changesNothing 3'],
  ['cut S1 S2 S3', 'changesNothing 2'],
  ['isolate S2\nisolate S2\ncut S1 to S3\ncut S1 to S3', 'changesNothing 3, changesNothing 5'],
  ['wipe S2\nwipe S2', 'changesNothing 3'],
  ['cut S2\nisolate S2\nrejoin S2', 'stillCut 4'],
  ['cut S1 to S2\nisolate S2\nrepair S1 to S2', 'stillCut 4'],
  ['crash S2\nwrite x=1, only to S2', 'notReached 3'],
  ['cut S3\nS2 times out, only to nobody\nS2 asks S3 for its vote', 'notReached 4'],
  ['S2 times out, answer lost', 'noAnswer 2'],
  ['hold S1 to S3\nwrite x=1\ncut S3\nheal', 'heldLost 4'],
  ['hold S3 to S1\nwrite x=1\ncut between S1 and S3', 'heldLost 4'],
  ['hold S1 to S3\nS1 sends heartbeats, until sent\nisolate S3\ngo on', 'nothingHeld 2, heldLost 4'],
  ['hold S1 to S3\nS1 sends heartbeats\nelect S3 in term 5', 'heldLost 4'],
  ['hold S1 to S3\nwrite x=1\ncut S3 to S1\nrelease S1 to S3', ''],
  ['hold S1 to S3\nwrite x=1\ndrop S1 to S3\nisolate S3\nS1 sends heartbeats', ''],
  ['hold S1 to S3\nwrite x=1\ncrash S3\nrelease S1 to S3', 'notReached 5'],
  ['pause S3\nwrite x=1\nisolate S1\nresume S3', 'waitingLost 4'],
  ['remove S3, sent only to S2 S3', 'notPeer 2'],
  ['remove S3\nwrite x=1, only to S3', 'notPeer 3'],
  ['remove S2 S3, only to S3', ''],
  ['with pre-vote\nelect S2', 'skipsHeartbeats 3'],
  ['with sticky-leader\nisolate S1\nelect S2', ''],
  ['isolate S2\ntransfer leadership to S2\nread x at S1', 'neverTakesOver 3'],
  ['isolate S2\ntransfer leadership to S2\nwrite x=1 at S1', 'neverTakesOver 3, neverAccepted 4'],
  ['with follower-reads\nS1 sends heartbeats\nread x at S2', ''],
  ['write x=1\nhold S1 to S2\nrelease S1 to S2', 'nothingHeld 3'],
  ['write x=1\nloss 50%', 'nothingLost 3'],
  ['write x=1\nloss 50%\nfigure live', ''],
  ['loss 100%\nduplication 0%\nwrite x=1', ''],
  ['duplication 100%\nslow disk S2 5 ms\nwrite x=1', ''],
  ['write x=1\nslow disk S2 5 ms\ndelay 5 ms\nduplication 9%', 'settingUnused 3, settingUnused 4, settingUnused 5'],
  ['write x=1\npriority S2 3', 'noHeartbeat 3'],
  ['write x=1\npriority S2 3\nS1 sends heartbeats', ''],
  ['timeout S2 100 ms\ncrash S1', 'noWait 2'],
  ['timeout S2 100 ms\ncrash S1\nwait 200 ms', ''],
  ['timeout S2 100 ms', ''],
])('a line without its effect in %j gets the notes "%s"', (lines, expected) => {
  const notes = notesOfLesson(lessonOrThrow(TABLE + lines), {});
  expect(notes.map(({ type, line }) => `${type} ${line}`).join(', ')).toBe(expected);
});

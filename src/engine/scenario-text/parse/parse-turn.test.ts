import { expect, test } from 'vitest';
import { clusterFacts, lessonOrThrow } from '../../../testing/runs/scenario-helpers';
import { withoutNoteLines } from '../../share/note-lines';
import { compileLesson } from '..';

const TURN = `S1: 1 / S2: 1 2 / S3: 1 2, down
S1 times out, until sent
> You are S2.
turn S2: Do you vote for S1?
- [ ] Yes
- [x] No
if Yes: S1 wins.
S2 grants the vote
go on
hide logs
> You refuse.
go on`;

test('each wrong option has a run and a view of its own', () => {
  const [{ run, steps }] = lessonOrThrow(TURN).scenes;
  const [detour] = steps[0].turn?.detours ?? [];
  expect([steps[0].turn?.server, detour.option]).toEqual([2, 0]);
  expect(clusterFacts(detour.run, detour.steps[1].at).roles).toBe('l3 f3 down');
  expect(clusterFacts(run, steps[1].at).roles).toBe('c3 f3 down');
  expect([detour.steps[1].view.hidden, steps[1].view.hidden]).toEqual([['logs'], []]);
});

test('the question rests at one instant, whatever line an option begins with', () => {
  const [{ steps }] = lessonOrThrow(TURN.replace('S2 grants the vote\ngo on', 'pause S2\nwait 50 ms')).scenes;
  expect(steps[0].turn?.detours[0].steps[0].at).toBe(steps[0].at);
});

test.each([
  ['S2 grants the vote', 'S2 refuses the vote', 'asRaft', 7],
  ['> You refuse.', '> You refuse.\nS2 grants the vote', 'notAsRaft', 11],
  ['S2 grants the vote', 'S2 commits up to entry 2', 'neverDecides', 7],
  ['S2 grants the vote', 'without gravity', 'unknownRule', 8],
  ['> You refuse.', '> You refuse.\nwithout election-restriction', 'lateSetup', 12],
  ['if Yes', 'if No', 'unknownOption', 7],
  ['if Yes', 'if Maybe', 'unknownOption', 7],
  ['- [x] No', '- [x] No\n- [ ] Later', 'oneDetour', 3],
  ['> You refuse.', 'if Yes: Again.\n> You refuse.', 'oneDetour', 3],
  ['- [x] No', '- [ ] No', 'oneRightOption', 3],
  ['turn S2', 'turn S7', 'unknownServer', 4],
  ['turn S2:', 'turn', 'unknownLine', 4],
  ['> You refuse.\ngo on', 'scene\nservers 3\n> Elsewhere.', 'unansweredTurn', 3],
  ['> You refuse.', '> You refuse.\nscene after a miss\nservers 3\n> No turn.\nelect S1', 'badSecondCase', 12],
  ['> You refuse.', '> You refuse.\ntakes long', 'unknownLine', 12],
])('%j as %j is refused', (from, to, type, line) => {
  expect(compileLesson(TURN.replace(from, to))).toMatchObject({ ok: false, error: { type, line } });
});

test('a part has what a lecturer needs, and the audience does not get the marking guide', () => {
  const text = 'servers 3\n> One.\npaper §5.2\ntakes 4 minutes\nexercise Why?\nmarking Because.\nmarking And so.';
  const teachingOf = (typed: string) => lessonOrThrow(typed).scenes[0].steps[0].teaching;
  expect(teachingOf(text)).toEqual({ section: '§5.2', minutes: 4, exercise: 'Why?', marking: ['Because.', 'And so.'] });
  expect(teachingOf(withoutNoteLines(text))?.marking).toBeUndefined();
});

test.each([
  ['with retry-lookup', '1 1 -'],
  ['', '12 1 -'],
])('a new leader that gets a retry of its own uncommitted entry, %j', (option, terms) => {
  const [{ run, end }] = lessonOrThrow(`${option}
S1: leader, term 1
servers 3
write x←1 at S1, only to S2, replies lost
crash S1 S3
restart S1
elect S1
retry at S1, until S1 hears`).scenes;
  expect(clusterFacts(run, end).terms).toBe(terms);
});

test('a wrong option is refused if Raft commits as far with a later reply of the step', () => {
  const text = `S1: 1 | 2 2 2, leader, term 2
S2: 1 | 2 2 2
S3: 1 | 2 2
S4: 1 | 2
S5: 1 |
S1 sends heartbeats, until sent
> You are S1.
turn S1: Up to which entry may you commit?
- [x] Entry 2
- [ ] Entry 3
if Entry 3: Wrong!
S1 commits up to entry 3
go on
> Entry 2.
go on`;
  expect(compileLesson(text)).toMatchObject({ ok: false, error: { type: 'asRaft', line: 11 } });
});

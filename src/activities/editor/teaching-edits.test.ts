import { expect, test } from 'vitest';
import { spellingOf } from '../../engine/scenario-text/syntax/line-spelling';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { stepInText } from './step-lines';
import { typedNoteOf, typedQuestionOf, withNote, withQuestion } from './teaching-edits';

const STORY = 'servers 3\n\n> One.\nelect S1\n\n> Two.\nwrite x=1\n';
const placeAt = (text: string, line: number | null) => stepInText(text, lessonOrThrow(text).scenes[0].line, line)!;
const stepsOf = (text: string) => lessonOrThrow(text).scenes[0].steps;
const QUESTION = {
  text: 'Is it *safe*?',
  options: [
    { text: 'Yes', isRight: true },
    { text: 'No', isRight: false },
  ],
};

test.each(['en', 'zh'])('a note is added, replaced, and removed in %s', (language) => {
  let text = STORY;
  for (const note of ['Pause here.\nAsk “why”, see https://raft.github.io // twice', 'Go on.', '']) {
    text = withNote(text, placeAt(text, 3), note, spellingOf(language)).text;
    expect(typedNoteOf(text, placeAt(text, 3))).toBe(note);
    expect(stepsOf(text).map((step) => step.note ?? '')).toEqual([note, '']);
  }
  expect(text).toBe(STORY);
});

test.each([
  [null, 0],
  [3, 1],
  [6, 2],
])('a question added at line %s becomes step %i', (line, index) => {
  const added = withQuestion(STORY, placeAt(STORY, line), QUESTION);
  expect(stepsOf(added.text)[index]).toMatchObject({
    line: added.line,
    options: [{ correct: true }, { correct: false }],
  });
  expect(typedQuestionOf(added.text, placeAt(added.text, added.line))).toEqual(QUESTION);
});

test.each(['? Old?', '> One.\npredict Old?'])('editing %j keeps its other lines', (start) => {
  const text = `servers 3\n${start}\n- [ ] A\nnote Wait.\n- [ ] B\n- [x] C\n> Two.\nelect S1`;
  expect(withQuestion(text, placeAt(text, 2), QUESTION).text).toBe(
    `servers 3\n${start.replace('Old?', QUESTION.text)}\n- [x] Yes\n- [ ] No\nnote Wait.\n> Two.\nelect S1`,
  );
});

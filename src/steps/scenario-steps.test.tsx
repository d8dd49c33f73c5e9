import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { compileLesson } from '../engine/scenario-text';
import { loadAllTextsSync } from '../i18n/all-texts-eager';
import { stagePicture } from '../picture/stage/stage-picture';
import { SentenceText } from './SentenceText';
import { stepsOfLesson } from './scenario-steps';
import { stillOfStep } from './step-stage';

function stepsOf(text: string) {
  const compiled = compileLesson(text);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  return stepsOfLesson(compiled.value);
}

test.each([
  ['a table alone', 'servers 3', ['0']],
  ['a first step that plays', 'servers 3\n> Go.\nS1 times out', ['0', '1']],
  ['a first step that stands still', 'servers 3\n> Look.\n> Go.\nS1 times out', ['1', '2']],
])('%s opens with a still', (_, text, ids) => {
  expect(stepsOf(text).map(({ id }) => id)).toEqual(ids);
});

test('a question keeps the entries and servers of the step before it, but no verdict', () => {
  const steps = stepsOf(
    'servers 3\nelect S1\nwrite x←1 at S1, only to S2\ncrash S1\n> S2 refuses.\nS3 times out, until S2 hears\n? Who wins?\n- [x] S2\n- [ ] S3',
  );
  const options = { size: { width: 800, height: 400 }, texts: loadAllTextsSync('en').stage };
  const [told, asking] = steps.slice(-2).map((step) => stagePicture(stillOfStep(step, steps), null, options).marks);
  const fates = (marks: typeof told) =>
    marks.flatMap((mark) => (mark.type === 'entry' ? [[mark.key, mark.solid]] : []));
  expect(fates(asking)).toEqual(fates(told));
  // The label "times out" replaces the candidate's role.
  expect(told.map(({ key }) => key.replace(/^change timesOut (\d).*/, 'state $1'))).toEqual(
    expect.arrayContaining(asking.map(({ key }) => key)),
  );
  expect([told, asking].map((marks) => marks.some(({ key }) => key.startsWith('verdict')))).toEqual([true, false]);
});

test('a later scene that begins with an animation opens with the title of its part', () => {
  const steps = stepsOf('# A\nservers 3\n> One.\nscene\n## B\nservers 5\n> Two.\nname two\ncrash S1');
  expect(steps.map(({ id, number, part, sentence }) => [id, number, part, sentence.text])).toEqual([
    ['1', 1, undefined, 'One.'],
    ['2-scene', 1, 'B', 'B'],
    ['two', 2, undefined, 'Two.'],
  ]);
});

test('a sentence has four marks, and is otherwise text', () => {
  const [{ sentence }] = stepsOf('servers 3\n> **A** *b* `c` [d](https://example.org/) <img>');
  expect(renderToStaticMarkup(<SentenceText sentence={sentence} />)).toBe(
    '<strong>A</strong> <em>b</em> <code translate="no">c</code> <a href="https://example.org/" rel="noopener">d</a> &lt;img&gt;',
  );
});

test('a number stays on the line of its noun, and the text is unchanged', () => {
  const [{ sentence }] = stepsOf('servers 3\n> In term 1, **prevLogIndex** 2 waits 150 ms. 它在任期 3。');
  const html = renderToStaticMarkup(<SentenceText sentence={sentence} />);
  const unbroken = [...html.matchAll(/nowrap">(.*?)<\/span>/g)].map(([, piece]) => piece);
  expect(unbroken).toEqual(['term 1', '<strong>prevLogIndex</strong> 2', 'waits 150 ms', '任期 3']);
  expect(html.replace(/<.*?>/g, '')).toBe(sentence.text);
});

test('a step in which a leader sends heartbeats is about them', () => {
  const steps = stepsOf('servers 3\n> One.\nS1 times out\n> Entry 1 is old news.\nS1 sends heartbeats');
  expect(steps.map(({ about }) => about?.heartbeats)).toEqual([undefined, undefined, true]);
});

test('a text without steps ends without the losses that nobody asked for', () => {
  const compiled = compileLesson('servers 3\nelect S1\nwrite x←1 at S1, only to S2\ncrash S1\nelect S2');
  const [only] = compiled.ok ? stepsOfLesson(compiled.value) : [];
  expect(only.about).toEqual({ since: only.time + 1, untold: [expect.any(Number)] });
});

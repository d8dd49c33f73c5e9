import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { compileScenario } from '../../engine/scenario-text';
import { SentenceText } from './SentenceText';
import { stepsOfScenario } from './scenario-steps';

function stepsOf(text: string) {
  const compiled = compileScenario(text);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  return stepsOfScenario(compiled.value);
}

test.each([
  ['a table alone', 'servers 3', ['0']],
  ['a first step that plays', 'servers 3\n> Go.\nS1 times out', ['0', '1']],
  ['a first step that stands still', 'servers 3\n> Look.\n> Go.\nS1 times out', ['1', '2']],
])('%s opens with a still', (_, text, ids) => {
  expect(stepsOf(text).map(({ id }) => id)).toEqual(ids);
});

test('a question hides what would answer it', () => {
  const [question, answer] = stepsOf('servers 3\n? Who wins?\n- [x] S1\n- [ ] S2\nS1 times out');
  expect([question.picture?.isQuestion, answer.picture?.isQuestion]).toEqual([true, undefined]);
});

test('a sentence has four marks, and is otherwise text', () => {
  const [{ sentence }] = stepsOf('servers 3\n> **A** *b* `c` [d](https://example.org/) <img>');
  expect(renderToStaticMarkup(<SentenceText sentence={sentence} />)).toBe(
    '<strong>A</strong> <em>b</em> <code translate="no">c</code> <a href="https://example.org/" rel="noopener">d</a> &lt;img&gt;',
  );
});

test('a step in which a leader sends heartbeats is about them', () => {
  const steps = stepsOf('servers 3\n> One.\nS1 times out\n> Entry 1 is old news.\nS1 sends heartbeats');
  expect(steps.map(({ about }) => about?.heartbeats)).toEqual([undefined, undefined, true]);
});

test('a text without steps ends without the losses that nobody asked for', () => {
  const compiled = compileScenario('servers 3\nelect S1\nwrite x←1 at S1, only to S2\ncrash S1\nelect S2');
  const [only] = compiled.ok ? stepsOfScenario(compiled.value) : [];
  expect(only.about).toEqual({ since: only.time + 1, untold: [expect.any(Number)] });
});

import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { canvasQtiZip, type LmsQuizItem, moodleQuizXml } from './lms-quiz-export';

const picture = { png: new Uint8Array([137, 80, 78, 71]), width: 720, description: 'S1 has "tea".' };
const ITEMS: readonly LmsQuizItem[] = [
  {
    title: 'Who leads?',
    question: 'Two ask & "one" <wins>.',
    picture,
    parts: [
      { label: 'Leader', choices: ['S1', 'S2', 'S3'], answer: [1], isOne: true },
      { label: 'Voters', choices: ['S1', 'S2', 'S3', 'S4'], answer: [0, 2, 3], isOne: false },
    ],
    why: 'S2 was < 10 ms quicker.',
  },
  {
    title: 'Who is down?',
    question: 'Look.',
    picture: null,
    parts: [{ label: 'Down', choices: ['S1', 'S2'], answer: [], isOne: false }],
    why: 'All run.',
  },
];

function read(text: string): Document {
  const xml = new DOMParser().parseFromString(text, 'application/xml');
  expect(xml.querySelector('parsererror')).toBeNull();
  return xml;
}

const textIn = (node: Element | Document, selector: string) => node.querySelector(selector)?.textContent;

test('Moodle gets each part as a question whose right answers are worth all points', () => {
  const questions = [...read(moodleQuizXml(ITEMS, 'None')).querySelectorAll('question')];
  expect(questions.map((question) => textIn(question, 'name text'))).toEqual([
    'Who leads? 1',
    'Who leads? 2',
    'Who is down?',
  ]);
  const fractions = questions.map((question) =>
    [...question.querySelectorAll('answer')].map((answer) => Number(answer.getAttribute('fraction'))),
  );
  expect(fractions).toEqual([
    [0, 100, 0],
    [33.33333, -50, 33.33333, 33.33333, -50],
    [-50, -50, 100],
  ]);
  // The text is HTML within XML.
  expect(textIn(questions[0], 'questiontext text')).toContain('Two ask &amp; &quot;one&quot; &lt;wins&gt;.');
  expect(textIn(questions[0], 'questiontext text')).toContain(
    '<img src="@@PLUGINFILE@@/cluster-1.png" width="720" alt="S1 has &quot;tea&quot;." />',
  );
  expect(textIn(questions[0], 'file')).toBe('iVBORw==');
  expect(questions[2].querySelector('file')).toBeNull();
});

test('Canvas gets a package whose manifest names every file, and whose conditions name every choice', () => {
  const files = unzipSync(canvasQtiZip('Raft', ITEMS, 'None'));
  const manifest = read(strFromU8(files['imsmanifest.xml']));
  const named = [...manifest.querySelectorAll('file')].map((file) => file.getAttribute('href'));
  expect(named).toEqual(['quiz.xml', 'images/cluster-1.png']);
  expect(Object.keys(files).sort()).toEqual(['imsmanifest.xml', ...named].sort());
  const items = [...read(strFromU8(files['quiz.xml'])).querySelectorAll('item')];
  expect(items.map((item) => textIn(item, 'fieldentry'))).toEqual([
    'multiple_choice_question',
    'multiple_answers_question',
    'multiple_answers_question',
  ]);
  const right = items.map((item) =>
    [...item.querySelectorAll('varequal')]
      .filter((one) => one.parentElement?.tagName !== 'not')
      .map((one) => one.textContent),
  );
  expect(right).toEqual([['2'], ['1', '3', '4'], ['3']]);
  expect(textIn(items[0], 'presentation > material')).toContain('images/cluster-1.png');
});

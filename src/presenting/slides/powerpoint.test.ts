import { expect, test } from 'vitest';
import { parseSentence } from '../../engine/scenario-text/syntax/sentences';
import { storyOfLesson } from '../../steps/lesson-story';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { faultsOfDeck, partsOfDeck } from '../../testing/teaching/deck-faults';
import { en } from '../../testing/wording';
import { type SlideStep, textSlideOf } from '../plan/lecture-plan';
import { withOpeningsAndRules } from '../plan/part-slides';
import { planOfStory } from '../plan/story-plan';
import { deckStepsOf, liveUrlOf } from './deck-steps';
import { powerPointOf } from './powerpoint';

const LESSON = `# Votes & <b>
S1: 1
S2: 1 | 2
S3: 1 2 |, down
S1 times out, until sent
> You are S2.
turn S2: Do you vote for S1?
- [ ] Yes
- [x] No
if Yes: S1 wins.
S2 grants the vote
go on
> You **refuse**.
go on
note A secret.`;

async function filesOf(withNotes: boolean) {
  const { title, steps } = await planOfStory(storyOfLesson(lessonOrThrow(LESSON)), 'en', '');
  const picture = { png: new Uint8Array(8), description: 'S1, "candidate"' };
  const slides = deckStepsOf(steps, false).map(({ step, number }) => ({ step, number, picture, url: null }));
  return partsOfDeck(await powerPointOf(slides, { title, language: 'en', withNotes, linkLabel: '' }));
}

test('a turn is its question, the harm and the answer, and all words stay text', async () => {
  const files = await filesOf(true);
  const slides = [1, 2, 3].map((number) => files[`ppt/slides/slide${number}.xml`]);
  const title = 'Votes &amp; &lt;b&gt;';
  expect(slides.map((xml) => [...xml.matchAll(/<a:t>([^\d<].*?)<\/a:t>/g)].map(([, text]) => text))).toEqual([
    [title, 'You are S2.', 'Do you vote for S1?', 'A. Yes', 'B. No'],
    [title, 'Do you vote for S1?', '✕ A. Yes', 'S1 wins.'],
    [title, 'Do you vote for S1?', en.stepQuestion.answerIs(['B. No']), 'You ', 'refuse', '.'],
  ]);
  expect(slides.map((xml) => /<a:t>(\d.*?)<\/a:t>/.exec(xml)?.[1])).toEqual(['1', '1a', '2']);
  expect(slides[0]).toContain('descr="S1, &quot;candidate&quot;"');
  expect(files['ppt/notesSlides/notesSlide3.xml']).toContain('A secret.');
});

test('a paragraph has its properties once, and every part that is named exists', async () => {
  const files = await filesOf(true);
  expect(faultsOfDeck(files)).toEqual([]);
  const { 'ppt/slides/slide3.xml': slide, ...rest } = files;
  expect(faultsOfDeck(rest)).toContain('no ppt/slides/slide3.xml');
  expect(faultsOfDeck({ 'a.xml': slide.replace('</a:r>', '</a:r><a:pPr/>') })).toEqual(['late properties in a.xml']);
});

test('each line of a list is one bullet, even with bold words', async () => {
  const step = {
    ...textSlideOf('1', 'List'),
    sentence: parseSentence('**One**: a\n**Two** and **three**'),
    isList: true,
  } as const;
  const options = { title: '', language: 'en', withNotes: false, linkLabel: '' };
  const files = partsOfDeck(await powerPointOf([{ step, number: '1', picture: null, url: null }], options));
  const bullets = files['ppt/slides/slide1.xml'].split('<a:p>').filter((paragraph) => paragraph.includes('<a:buChar'));
  expect(bullets.map((xml) => [...xml.matchAll(/<a:t>(.*?)<\/a:t>/g)].map(([, text]) => text).join(''))).toEqual([
    'One: a',
    'Two and three',
  ]);
  expect(faultsOfDeck(files)).toEqual([]);
});

/** The title and the body of a slide: the height of the box, and each paragraph's font size and gap, all in points. */
async function boxesOf(step: SlideStep) {
  const options = { title: 'Raft', language: 'en', withNotes: false, linkLabel: '' };
  const files = partsOfDeck(await powerPointOf([{ step, number: '1', picture: null, url: null }], options));
  const [, ...shapes] = files['ppt/slides/slide1.xml'].split('<p:sp>');
  const numberIn = (xml: string, pattern: RegExp) => Number(pattern.exec(xml)?.[1] ?? 0);
  return shapes.map((shape) => {
    const [box, ...paragraphs] = shape.split('<a:p>');
    return {
      height: numberIn(box, / cy="(\d+)"/) / 12_700,
      sizes: paragraphs.map((xml) => numberIn(xml, / sz="(\d+)"/) / 100),
      gaps: paragraphs.map((xml) => numberIn(xml, /<a:spcPts val="(\d+)"/) / 100),
    };
  });
}

test.each([{}, { isList: true }] as const)('ten short lines fit on a text slide %j, and stay legible', async (kind) => {
  const sentence = parseSentence(Array.from({ length: 10 }, (_, i) => `Topic ${i}`).join('\n'));
  const [, { height, sizes, gaps }] = await boxesOf({ ...textSlideOf('1', 'Agenda'), sentence, ...kind });
  expect(sizes).toHaveLength(10);
  // A line of Calibri is 1.22 em tall, and the slide master adds 20% before a paragraph.
  expect(sizes.reduce((sum, size, i) => sum + size * 1.22 * 1.2 + gaps[i], 0)).toBeLessThanOrEqual(height);
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(18);
});

test('a poll without a cluster is larger than the lecture’s title', async () => {
  const lesson = lessonOrThrow('? Which language do you use?\n- [ ] Go\n- [ ] Rust');
  const [title, poll] = await boxesOf((await planOfStory(storyOfLesson(lesson), 'en', '')).steps[0]);
  expect([title.sizes, poll.sizes]).toEqual([[24], [40, 36, 36]]);
});

test('without notes, no file holds them', async () => {
  expect(Object.values(await filesOf(false)).join()).not.toContain('secret');
});

const PARTS = `word tea
## Marked
S1: leader / S2: / S3:
> One.
opening Three servers.
rule A rule for “{word}”.
note A secret.
> Two.
key step
## Unmarked
> Three.
> Four.`;

async function slidesOfParts() {
  const { steps } = await planOfStory(storyOfLesson(lessonOrThrow(PARTS)), 'en', 'owl');
  return withOpeningsAndRules('', [{ slides: steps, isWhole: true }], 'en');
}

test('a short deck has the key steps of a part that names some, and all steps of any other', async () => {
  const slides = await slidesOfParts();
  const sentences = (isWhole: boolean) => deckStepsOf(slides, isWhole).map(({ step }) => step.sentence.text);
  expect(sentences(false)).toEqual(['Three servers.', 'Two.', 'A rule for “owl”.', 'Three.', 'Four.']);
  expect(sentences(true)).toEqual(['Three servers.', 'One.', 'Two.', 'A rule for “owl”.', 'Three.', 'Four.']);
});

test('each slide of an own lesson links to its step, and its part’s opening and rule to the first', async () => {
  const slides = await slidesOfParts();
  const urls = slides.map((slide) => liveUrlOf(slide, slides, 'https://example.org/') ?? '');
  expect(urls.map((url) => /^https:\/\/example.org\/#story=own&run=.+&cue=(\d)$/.exec(url)?.[1]).join('')).toBe(
    '112134',
  );
});

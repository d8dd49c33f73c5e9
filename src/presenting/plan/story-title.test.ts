/** A title tells how a story ends, so it mustn't be the caption of a picture in which nothing has happened yet. */
import { expect, test } from 'vitest';
import { previewOf } from '../../activities/editor/preview';
import { lessonIn } from '../../draw';
import { stepsOfFigure } from '../../figure/figure-content';
import { storyOfLesson } from '../../steps/lesson-story';
import { partsOfDeck } from '../../testing/teaching/deck-faults';
import { powerPointOf } from '../slides/powerpoint';
import { revealDeckHtml } from '../slides/reveal-deck';
import { printedSentenceOf, runningTitleOf } from './lecture-plan';
import { planOfStory } from './story-plan';

const TITLE = 'A leader crashes';
const TEXT = `# ${TITLE}\nservers 3\nelect S1\n> Down.\ncrash S1\nscene\nservers 3\n> Up.\nelect S2`;
const story = storyOfLesson(lessonIn(TEXT, {}));
const plan = await planOfStory(story, 'en', '');

test.each([
  ['the reader', story.steps],
  ['a figure', stepsOfFigure(lessonIn(TEXT, {}))],
  ['the editor', previewOf(TEXT).preview!.steps.slice(1)],
  ['slides', plan.steps.map((slide) => ({ ...slide, sentence: printedSentenceOf(slide) }))],
])('in %s, each scene opens without a caption', (_, steps) => {
  expect(steps.map(({ id, sentence }) => `${id}:${sentence.text}`)).toEqual(['0:', '1:Down.', '2-scene:', '2:Up.']);
});

test('the editor’s picture of the table has no caption either', () => {
  expect(previewOf(TEXT).preview!.steps[0]).toMatchObject({ isTable: true, sentence: { text: '' } });
});

test('slides show the title as a title, even in a lecture with another name', async () => {
  expect(plan.steps.map(runningTitleOf)).toEqual([TITLE, TITLE, TITLE, TITLE]);
  expect(plan.steps.some(({ explains }) => explains)).toBe(false);
  const [, first] = revealDeckHtml({ ...plan, title: 'Week 3' }, 'en', false).split('<section>');
  expect(first).toContain(`<small class="story-title">${TITLE}</small>`);
  expect(first).not.toContain('<h2');
  const file = await powerPointOf([{ step: plan.steps[0], number: '1', picture: null, url: null }], {
    title: 'Week 3',
    language: 'en',
    withNotes: false,
    linkLabel: '',
  });
  const shapes = partsOfDeck(file)
    ['ppt/slides/slide1.xml'].split('<p:sp>')
    .filter((one) => one.includes(TITLE));
  expect(shapes).toEqual([expect.stringContaining('type="title"')]);
});

test('a table without steps is the whole story, so its title still describes it', () => {
  expect(storyOfLesson(lessonIn('# Three logs\nS1: 1\nS2: 1\nS3: 1', {})).steps[0].sentence.text).toBe('Three logs');
});

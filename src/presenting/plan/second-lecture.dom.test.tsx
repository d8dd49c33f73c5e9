/** Checks details of the second lecture's slides, notes, and handout. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { STEPS_BACK_AT_RULES } from '../../content/rule-steps';
import { STEP_IDS } from '../../content/step-ids';
import { LECTURE_EDITIONS, TOURS } from '../../content/tours/catalog';
import { SlideList } from '../SlideList';
import { quotedWrite, writeOfSlide } from '../what-if/slide-write';
import { withSpeechInCaption } from './lecture-plan';
import { withFrameSlides } from './part-slides';
import { loadStoryPlan } from './story-plan';

const { steps } = (await loadStoryPlan('second-lecture-core-2', 'en'))!;
const slide = (id: string) => steps.find((step) => step.id === id)!;

test.each(LECTURE_EDITIONS)('no opening slide of %s has the next slide’s notes', async (edition) => {
  const slides = withFrameSlides((await loadStoryPlan(edition, 'en'))!.steps, null);
  for (const [i, { frames, notes }] of slides.entries())
    if (frames === 'opening') expect(notes).toBe(slides[i + 1].source?.text ?? '');
});

test('a handout resumes only at steps that exist', () => {
  const known = TOURS.flatMap(({ id }) => STEP_IDS[id].split(' ').map((step) => `${id}-${step}`));
  expect(known).toEqual(expect.arrayContaining([...STEPS_BACK_AT_RULES]));
});

test.each(['written', 'stale', 'asks-first', 'fresh'])('a what-if on the slide %s is about the newer write', (id) => {
  const shown = slide(`tour-3-${id}`);
  expect(quotedWrite(writeOfSlide(shown, steps)!, shown)).toBe('“tea”');
});

test('the proof’s five steps are numbered, and the speech isn’t a sixth', () => {
  document.body.innerHTML = renderToStaticMarkup(<SlideList step={withSpeechInCaption(slide('proof-outline'))} />);
  expect(document.querySelectorAll('ol > li')).toHaveLength(5);
  expect(document.querySelector('ol + p')?.textContent).toMatch(/^The third step/);
});

import { expect, test } from 'vitest';
import { FAQ_QUESTIONS } from '../../content/faq';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { stagePicture } from '../../picture/stage/stage-picture';
import { stillOfStep } from '../../steps/step-stage';
import { LAPTOP_STAGE, PHONE_STAGE, wordsOf } from '../../testing/pictures/chapter-films';
import { findCoveredMarks } from '../../testing/pictures/find-covered-marks';
import { loadAnswerStep } from './load-answer-step';

async function pictureOf(id: string, size = LAPTOP_STAGE) {
  const [{ at }] = FAQ_QUESTIONS.filter((question) => question.id === id);
  const { step } = await loadAnswerStep('en', at);
  const still = stillOfStep(step, [step]);
  const view = { ...still.view, entries: undefined };
  return stagePicture({ ...still, view }, null, { size, texts: loadAllTextsSync('en').stage });
}

test.each([LAPTOP_STAGE, PHONE_STAGE])('at a width of $width, all three indexes are labeled', async (size) => {
  const picture = await pictureOf('three-indexes', size);
  expect(
    wordsOf(picture.marks)
      .filter((text) => text.includes('Index'))
      .sort(),
  ).toEqual(['commitIndex = 3', 'matchIndex = 0', 'matchIndex = 3', 'nextIndex = 3', 'nextIndex = 4']);
  expect(findCoveredMarks(picture)).toEqual([]);
});

test('the question about a delayed request draws that request', async () => {
  const { marks } = await pictureOf('late-append');
  expect(wordsOf(marks.filter(({ key }) => key.startsWith('carried')))).toEqual(['x←1']);
});

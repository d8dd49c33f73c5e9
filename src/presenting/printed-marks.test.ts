/** A handout's pictures are the smallest, so their marks are the first to collide. */
import { describe, expect, test } from 'vitest';
import { LANGUAGES, loadTexts } from '../i18n';
import { stagePicture } from '../picture/stage/stage-picture';
import { stillOfStep } from '../steps/step-stage';
import { loadStoryPlan } from './plan/story-plan';

describe.each(LANGUAGES)('on paper in %s', async (language) => {
  const { steps } = (await loadStoryPlan('45-minutes-core', language))!;
  const { stage: texts } = await loadTexts(language);
  const marksOf = (id: string, size = { width: 390, height: 243 }) => {
    const still = stillOfStep(steps.find((step) => step.id === id)!, steps);
    return stagePicture({ ...still, view: { ...still.view, room: undefined } }, null, { size, texts }).marks;
  };

  test.each(['tour-2-no-holes', 'tour-2-second-try'])('%s labels its one nextIndex', (id) => {
    const marks = marksOf(id);
    expect(marks.filter(({ key }) => /^(next|match)Index/.test(key))).toHaveLength(1);
    expect(marks.filter((mark) => mark.type === 'text' && mark.text.includes('nextIndex'))).toMatchObject([
      { opacity: 1 },
    ]);
  });

  test('every entry of a membership change has a label, and no label is cut short', async () => {
    const second = (await loadStoryPlan('second-lecture-core', language))!.steps;
    for (const step of second.filter(({ id }) => /joint|both|new-list/.test(id))) {
      const still = stillOfStep(step, second);
      const { marks } = stagePicture({ ...still, view: { ...still.view, room: undefined } }, null, {
        size: { width: 390, height: 243 },
        texts,
      });
      const cells = marks.flatMap((mark) => (mark.type === 'entry' && mark.key.startsWith('cell') ? mark : []));
      expect(cells.length).toBeGreaterThan(5);
      expect(
        cells.filter(({ label }) => !label),
        step.id,
      ).toEqual([]);
      expect(marks.filter((mark) => mark.type === 'text' && mark.text.endsWith('…'))).toEqual([]);
    }
  });

  test('a vote request has a label only if there’s room for its arrow too', () => {
    const labelsIn = (marks: ReturnType<typeof marksOf>) =>
      marks.flatMap((mark) => (mark.type === 'pill' ? [mark.lines.length] : []));
    expect(labelsIn(marksOf('tour-lacks'))).toEqual([0]);
    expect(labelsIn(marksOf('tour-lacks', { width: 690, height: 475 }))).toEqual([1]);
  });
});

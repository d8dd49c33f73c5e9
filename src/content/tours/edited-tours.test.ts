/** Tests the edits that an instructor might make to a copy of a tour. */
import { expect, test } from 'vitest';
import { loadTour } from '../../activities/chapter/load-lesson';
import { compileLesson, linesOf } from '../../engine/scenario-text';
import { stepsOfLesson } from '../../steps/scenario-steps';
import { sampleUnlessFull } from '../../testing/seeded-sample';
import { TOURS } from './catalog';

const textOf = async (language: string, id: string) => (await loadTour(language, id)).lesson?.text ?? '';

function stepsOf(text: string) {
  const lesson = compileLesson(text);
  if (!lesson.ok) throw new Error(JSON.stringify(lesson.error));
  return stepsOfLesson(lesson.value);
}

const picturesOf = (text: string) =>
  stepsOf(text).map(({ id, time, run, about }) => ({ id, time, about, actions: run.actions }));

test.each(sampleUnlessFull(TOURS, 1))('search and replace renames the servers of $id', async ({ id }) => {
  for (const [language, names] of [
    ['en', ['Anna', 'Ben', 'Cara', 'Dirk', 'Eva', 'Finn', 'Gus']],
    ['zh-CN', [...'甲乙丙丁戊己庚']],
  ] as const) {
    const text = await textOf(language, id);
    const renamed = text.replaceAll(/S(\d)/g, (_, number) => names[number - 1]);
    expect(picturesOf(renamed)).toEqual(picturesOf(text));
    for (const { scene } of stepsOf(renamed))
      expect(scene.table.rows.filter(({ name }) => /^S/.test(name))).toEqual([]);
  }
});

test.each(sampleUnlessFull(TOURS, 1))(
  'each step of $id can be skipped, and the other pictures stay',
  async ({ id }) => {
    const text = await textOf('en', id);
    const all = stepsOf(text);
    const pictures = picturesOf(text);
    // Each pass skips every third step, so that no two skipped steps are next to each other.
    for (const rest of [0, 1, 2]) {
      const skipped = all.filter(({ line }, i) => line !== null && i % 3 === rest);
      const lines = linesOf(text).map((one, i) => (skipped.some(({ line }) => line === i + 1) ? `${one}\nskip` : one));
      const left = pictures.filter((picture) => !skipped.some((step) => step.id === picture.id));
      expect(picturesOf(lines.join('\n'))).toEqual(left);
      expect(stepsOf(lines.join('\n')).flatMap(({ part }) => part ?? [])).toEqual(
        all.flatMap(({ part }) => part ?? []),
      );
    }
  },
);

test('a prediction goes with the step that answers it', () => {
  const steps = stepsOf('servers 3\n> One\npredict Who?\n- [x] S1\n- [ ] S2\n> Two\n跳过\nelect S1\n> Three');
  expect(steps.map(({ sentence, question, number }) => [sentence.text, question, number])).toEqual([
    ['One', undefined, 1],
    ['Three', undefined, 2],
  ]);
});

import { test } from 'vitest';
import { expectGolden } from '../../testing/golden';
import { CHAPTERS, locateSteps } from '.';

/** Links, embeds, and saved lectures refer to steps, so the golden file may gain lines, but none may change. */
test('every step of a chapter stays at its instant', async () => {
  const lines = (await Promise.all(CHAPTERS.map(({ load }) => load()))).flatMap(({ chapter }) => {
    const positions = locateSteps(chapter);
    if (!positions.ok) throw new Error(`${positions.error} is not found`);
    return positions.value.map(({ step, act, time }) => `${chapter.id} ${step.id}: act ${act + 1}, ${time} µs`);
  });
  expectGolden('step-instants', lines.join('\n'));
});

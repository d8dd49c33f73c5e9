import { expect, test } from 'vitest';
import { SCENARIOS } from '../../content/scenarios';
import { frameAt } from '../../engine/trace/frame-at';
import type { StagePart } from '../../engine/trace/step-subject';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { startupTexts } from '../../i18n/en/core/startup-texts';
import { markTexts } from '../../i18n/en/explanations/marks';
import { markAt } from '../../picture/stage/pointer/pointed-mark';
import { stagePicture } from '../../picture/stage/stage-picture';
import { traceOfStep } from '../../steps/step-stage';
import { stepsOfChapter } from '../../testing/pictures/chapter-films';
import { factsOfMark } from './mark-facts';

test('an entry that only a misled follower considers committed is not described as committed', async () => {
  const step = (await stepsOfChapter('tour-2')).find(({ id }) => id === 'appended') ?? expect.fail();
  const trace = traceOfStep(step);
  const factsAt = (server: number) =>
    factsOfMark(trace, frameAt(trace, step.time), { type: 'entries', server, from: 2, count: 1 });
  expect([1, 3].map(factsAt)).toMatchObject([{ state: 'minority' }, { state: 'known' }]);
});

test('an entry is told apart from another one at the same index, and is outlined', () => {
  const { run, until } = SCENARIOS.find(({ id }) => id === 'figure-8') ?? expect.fail();
  const trace = createTrace(run);
  const { at: time } =
    transitionsBetween(trace, 0, until).find(({ server, after }) => server === 5 && after?.log.index === 2) ??
    expect.fail();
  const pointed = { type: 'entries', server: 5, from: 2, count: 1 } as const;
  const sentence = (without: StagePart[]) =>
    markTexts.entry(factsOfMark(trace, frameAt(trace, time), pointed, without) as never);
  expect(sentence([])).toBe('S5’s entry 2, from term 3, is on one of five servers, so it isn’t committed.');
  expect(sentence(['terms'])).toBe('S5’s entry 2 is on one of five servers, so it isn’t committed.');

  const options = { size: { width: 960, height: 560 }, texts: startupTexts.stage };
  for (const arrangement of ['rows', 'ring'] as const) {
    const { marks } = stagePicture({ trace, time, view: { arrangement, pointed } }, null, options);
    const outlines = marks.filter(({ key }) => key.startsWith('pointed'));
    expect(outlines.map((outline) => markAt(marks, outline))).toEqual([pointed]);
  }
});

/** A step tells the same story wherever it's shown, and whichever steps are shown with it. */
import { describe, expect, test } from 'vitest';
import { embeddedSteps } from '../embed/frame/content/step-range';
import { encodeAnyRun } from '../engine/protocols/run-link';
import { joinExcerpts } from '../engine/scenario-text/excerpt';
import { stepsOfFigure } from '../figure/figure-content';
import { stagePicture } from '../picture/stage/stage-picture';
import type { StageMoment } from '../picture/stage/stage-view';
import { stepsOfLesson } from '../steps/scenario-steps';
import type { Step } from '../steps/step';
import { stillOfStep } from '../steps/step-stage';
import { lessonOrThrow } from '../testing/runs/scenario-helpers';
import { en } from '../testing/wording';
import { loadDownloadPlans } from './download/load-download-plans';
import { stillOfSlide } from './PrintedStepPicture';
import { postOfSteps } from './post/lesson-post';
import { keyStepsOfPost } from './post/post-steps';
import { framesOfPost, type Post, stillsOfPost } from './post/post-stills';
import { deckStepsOf } from './slides/deck-steps';

const storyWith = (teaching: string) => `# Three parts
servers 3
## Election
> S1 wins.
${teaching}
name wins
key step
S1 times out
point at S1 to S2 "Asks"
> A write.
name first
write x←1 at S1
> Another write.
name second
key step
write x←2 at S1
## Failure
> S1 crashes, and S2 takes over.
${teaching}
name takeover
crash S1
S2 times out
point at S2 to S3 "Asks again"
> Nothing happens.
name idle
## Recovery
> S2 takes a write.
${teaching}
name third
write x←3 at S2
`;

/** The marks without their places and with equally many empty cells, since both depend on the room in an outlet. */
const marksOf = (still: StageMoment) =>
  stagePicture({ ...still, view: { ...still.view, entries: 5 } }, null, {
    size: { width: 900, height: 500 },
    texts: en.stage,
  })
    .marks.map(({ key, says }) => `${key}: ${says ?? ''}`)
    .sort();

type Shown = readonly (readonly [Step, StageMoment])[];
const inPlayer = (steps: readonly Step[]): Shown => steps.map((step) => [step, stillOfStep(step, steps)]);
const inStrip = (post: Post): Shown => stillsOfPost(post).map((still, i) => [post.steps[i], still]);
function inFilm(post: Post): Shown {
  const frames = framesOfPost(post, 1000);
  return post.steps.map((step, i) => [step, frames.findLast(({ place }) => place === i)!]);
}

describe.each([
  ['plain parts', ''],
  ['parts with an opening and a rule', 'opening What comes next?\nrule Majorities decide.'],
])('in a story of %s', async (_, teaching) => {
  const text = storyWith(teaching);
  const lesson = lessonOrThrow(text);
  const told = stepsOfLesson(lesson, { isCustom: true });
  const written = told.filter(({ line }) => line !== null);
  const expected = new Map(written.map((step) => [step.id, marksOf(stillOfStep(step, told))]));
  const { lecture, parts } = await loadDownloadPlans('en', `#lecture=own&run=${encodeAnyRun(lesson.scenes[0].run)}`);
  const figure = stepsOfFigure(lesson);
  const tails = written.map((_, i) => written.slice(i));
  const posts = parts.flatMap((part) =>
    [keyStepsOfPost(part), ...part.steps.map((_, i) => part.steps.slice(i))].map((steps) => ({
      part,
      steps,
      texts: en.stage,
    })),
  );
  const decks = [lecture.steps, ...parts.map(({ slides = [] }) => slides)];
  const excerptOf = (steps: typeof written) =>
    lessonOrThrow(joinExcerpts('Part', [{ text, steps: steps.flatMap(({ line }) => line ?? []) }]));
  const outlets: Record<string, () => Shown> = {
    'a figure': () => inPlayer(figure),
    'a figure of an excerpt': () => tails.flatMap((steps) => inPlayer(stepsOfFigure(excerptOf(steps)))),
    'an iframe with a range': () =>
      tails.flatMap(([{ id }]) =>
        inPlayer(embeddedSteps({ id: null }, told, { t: { type: 'cue', id }, from: null, to: 'cue:third' })!),
      ),
    'a strip': () => posts.flatMap(inStrip),
    'an animation': () => posts.flatMap(inFilm),
    'an animation from the command line': () =>
      figure.flatMap((_, i) => inFilm(postOfSteps('', figure, figure.slice(i), en.stage))),
    PowerPoint: () =>
      decks
        .flatMap((slides) => [true, false].flatMap((isWhole) => deckStepsOf(slides, isWhole)))
        .flatMap(({ step, among }) => (expected.has(step.id) ? [[step, stillOfSlide(step, among)] as const] : [])),
  };

  test('the steps in which messages travel have arrows, and the labels are drawn', () => {
    const having = (pattern: RegExp) =>
      [...expected].flatMap(([id, marks]) => (marks.some((mark) => pattern.test(mark)) ? id : []));
    expect(having(/^arrow \d/)).toEqual(['wins', 'first', 'second', 'takeover', 'third']);
    expect(having(/^point \d/)).toEqual(['wins', 'takeover']);
  });

  test.each(Object.keys(outlets))('each step has the same marks in %s', (outlet) => {
    const shown = outlets[outlet]().filter(([{ id }]) => expected.has(id));
    expect(new Set(shown.map(([{ id }]) => id))).toEqual(new Set(expected.keys()));
    for (const [{ id }, still] of shown) expect(marksOf(still), id).toEqual(expected.get(id));
  });

  test('an excerpt numbers its steps from 1, with no step before them', () => {
    const steps = stepsOfFigure(excerptOf(written.slice(3, 5))).filter(({ standsAt }) => !standsAt);
    expect(steps.map(({ id, number }) => `${number} ${id}`)).toEqual(['1 takeover', '2 idle']);
  });
});

/** Outputs such as embeds, slides, and exports show the same marks, sentence, and question as the page. */
import { renderToStaticMarkup } from 'react-dom/server';
import { afterAll, describe, expect, test } from 'vitest';
import { loadTour } from '../../activities/chapter/load-lesson';
import { loadStory } from '../../activities/chapter/load-story';
import { TOURS } from '../../content/tours/catalog';
import { fetchEmbedContent } from '../../embed/frame/content/load-content';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { compileLesson, LESSON_LABELS } from '../../engine/scenario-text';
import { parseEmbedOptions } from '../../engine/share/embed-options';
import { createTrace } from '../../engine/trace/trace-operations';
import { assert } from '../../engine/utils';
import { drawEachStill } from '../../figure/draw-stills';
import { stepsOfFigure, stillOfFigure } from '../../figure/figure-content';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { stagePicture } from '../../picture/stage/stage-picture';
import type { StageMoment } from '../../picture/stage/stage-view';
import { parseLectureAddress } from '../../presenting/lecture-address';
import { stillOfSlide } from '../../presenting/PrintedStepPicture';
import { parseProjectedRunState, projectionOf, writeLook } from '../../presenting/phone-mirroring';
import { loadLecturePlan } from '../../presenting/plan/load-plan';
import { SlideWords } from '../../presenting/SlideWords';
import { lectureVideoClipsOf } from '../../presenting/slides/lecture-video-clips';
import { revealDeckHtml, withoutAnyNotes } from '../../presenting/slides/reveal-deck';
import { storyOfLesson } from '../../steps/lesson-story';
import { SentenceText } from '../../steps/SentenceText';
import { type Step, stepsWithWord } from '../../steps/step';
import { stillOfStep } from '../../steps/step-stage';
import { storeWord } from '../../store/stored-keys';
import { createFakeEnvironment } from '../fake-environment';
import { sampleUnlessFull } from '../seeded-sample';

storeWord('owl');
afterAll(() => sessionStorage.clear());

const texts = loadAllTextsSync('en');

function lessonOf(text: string) {
  const compiled = compileLesson(text);
  assert(compiled.ok, JSON.stringify(compiled.ok || compiled.error));
  return compiled.value;
}

const GERMAN = lessonOf(`# Zwei Szenen
language de
label leader "Anführer"
servers 3
as ring
> Niemand **führt**.
note Geheim
predict Wer schafft's & "gewinnt"?
- [x] S1
- [ ] S2
> S1 hat's geschafft & ist "oben".
name Gewählt
S1 times out
scene
## Der Schnitt
servers 5
elect S2
> Das Netz zerfällt.
cut S1 S2 | S3 S4 S5
? Geht es weiter?
- [ ] Ja
- [x] Nein
> Zwei sind zu wenig.
write x←1 at S2`);

const marksOf = (still: StageMoment) =>
  stagePicture(still, null, { size: { width: 700, height: 480 }, texts: texts.stage }).marks;

const sightOf = (step: Step, still: StageMoment) => ({
  marks: marksOf(still),
  sentence: step.sentence,
  question: step.question && { sentence: step.question.sentence, options: step.question.options },
});
const sightsOf = (steps: readonly Step[]) => steps.map((step) => sightOf(step, stillOfStep(step, steps)));

async function embedded(parameters: string) {
  const { story } = await fetchEmbedContent(parseEmbedOptions(new URLSearchParams(parameters)).options);
  assert(story !== null, 'it is a story');
  return story.createPlayer(createFakeEnvironment().store, () => true);
}

describe.each(['tour', ...sampleUnlessFull(['majorities', 'partition'], 1), 'own'])('%s', async (id) => {
  const run = id === 'own' ? `&run=${encodeAnyRun(GERMAN.scenes[0].run)}` : '';
  const story = (await loadStory('en', id)) ?? storyOfLesson(GERMAN);
  const page = sightsOf(stepsWithWord(story, 'owl'));
  const address = parseLectureAddress(`#lecture=${id}${run}`);
  const loaded = address && (await loadLecturePlan(address, texts, { decodeRun: decodeAnyRun }));
  assert(loaded !== null, 'it is a lecture');
  // Leave out the text slides, such as titles, openings, and rules.
  const chapterSteps = loaded.plan.steps.filter(({ heading }) => heading === undefined);

  test('in an embed', async () => {
    expect(sightsOf((await embedded(`${run || `story=${id}`}&word=owl`)).steps)).toEqual(page);
  });

  test('on the projector, on paper and in a film', () => {
    const held = lectureVideoClipsOf(chapterSteps).filter(({ motion }) => motion === undefined);
    expect(held.map(({ step }) => sightOf(step, stillOfSlide(step, chapterSteps)))).toEqual(page);
    for (const [i, { sentence, question }] of page.entries()) {
      const words = renderToStaticMarkup(<SlideWords step={chapterSteps[i]} />);
      for (const said of [sentence, question?.sentence ?? sentence, ...(question?.options ?? [])])
        expect(words).toContain(renderToStaticMarkup(<SentenceText sentence={said} />));
      expect(chapterSteps[i].isQuestion && chapterSteps[i].poll?.text).toBe(
        question && (question.sentence ?? sentence).text,
      );
    }
  });

  test('on a phone, which gets no notes', async () => {
    for (const [i, step] of chapterSteps.entries()) {
      const shown = await parseProjectedRunState(await writeLook(projectionOf(step, chapterSteps)));
      assert(shown?.step !== undefined, 'the phone gets a step');
      expect(shown.step.sentence).toEqual(page[i].sentence);
      expect(marksOf({ trace: createTrace(shown.run), time: shown.time, view: shown.step.view })).toEqual(
        page[i].marks,
      );
      expect(JSON.stringify(shown)).not.toContain('Geheim');
    }
  });

  test('on live slides, which have no notes', async () => {
    const [, ...slides] = revealDeckHtml(withoutAnyNotes({ ...loaded.plan, steps: chapterSteps }), 'en', true).split(
      '<section>',
    );
    expect(slides).toHaveLength(page.length);
    for (const [i, slide] of slides.entries()) {
      const { sentence, question } = page[i];
      // React escapes apostrophes, and the deck doesn't. The deck also keeps numbers on their line with no-break spaces
      // instead of spans.
      for (const said of [sentence, question?.sentence ?? sentence])
        expect(slide.replaceAll('\u00a0', ' ')).toContain(
          renderToStaticMarkup(<SentenceText sentence={said} />)
            .replaceAll('&#x27;', "'")
            .replaceAll('\u00a0', ' ')
            .replace(/<\/?span.*?>/g, ''),
        );
      if (question) continue;
      const { steps, position } = await embedded(slide.split(/embed\.html.|"><img/)[1].replaceAll('&amp;', '&'));
      const step = steps[position().index];
      expect(sightOf(step, stillOfStep(step, steps))).toEqual(page[i]);
      expect(step.run.text ?? '').not.toContain('Geheim');
    }
  });

  test.runIf(story.lesson)('in a figure', () => {
    // A figure's text is its author's own, even if it was copied from a tour.
    const lesson = lessonOf(story.lesson?.text ?? '');
    const told = stepsOfFigure(lesson).filter(({ standsAt }) => standsAt === undefined);
    expect(sightsOf(told)).toEqual(sightsOf(storyOfLesson(lesson).steps));
  });
});

test.each(sampleUnlessFull(TOURS, 1))('with labels, no word of ours is left in the pictures of $id', async ({ id }) => {
  const labels = LESSON_LABELS.map((label) => `label ${label} "λέξη"`).join('\n');
  const steps = stepsOfFigure(lessonOf(`${(await loadTour('zh-CN', id)).lesson?.text}\nlanguage el\n${labels}`));
  const drawings = drawEachStill(
    steps.map((step) => ({ ...stillOfFigure(step, steps, texts.stage), animation: null })),
    { texts: texts.stage, theme: 'light', width: 1000 },
  );
  const written = drawings.flatMap(({ svg }) =>
    svg.replace(/<(title|desc|style)>.*?<\/\1>|&\w+;/gs, '').split(/<[^>]*>/),
  );
  expect(written.join()).toContain('λέξη');
  // Names from the paper, such as commitIndex, are not translated.
  expect(new Set(written.filter((text) => /[a-z]{3}/.test(text.replace(/\w+Index/g, ''))))).toEqual(new Set());
});

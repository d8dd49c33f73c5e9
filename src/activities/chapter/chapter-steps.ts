import {
  type Chapter,
  type ChapterFigure,
  captionValuesAt,
  clusterAtStep,
  type LocatedStep,
  locateSteps,
  raftGroupOfStep,
  runOfChapterAct,
  sideBySideRunsOfAct,
  tryItValuesAt,
} from '../../content/chapters';
import { type ChapterCaptions, fillCaptionPlaceholders, type Texts, tryItTextAtStep } from '../../i18n';
import { plainSentence, SILENCE, type Step } from '../../steps/step';
import { pictureOfChapterStep } from './chapter-picture';

/** Converts a step of a chapter's script to a `Step`, without its texts. */
export function stepOfLocated(chapter: Chapter, position: LocatedStep): Step {
  const { step, time, since, act } = position;
  const { run, id: scenario } = runOfChapterAct(chapter, act);
  const scene = chapter.acts[act];
  return {
    id: step.id,
    run,
    time,
    sentence: SILENCE,
    scenario,
    group: raftGroupOfStep(step),
    about: { since, ...step.about },
    picture: pictureOfChapterStep(chapter, position),
    point: () => step.point?.(clusterAtStep(chapter, position)) ?? null,
    together: scene.sideBySide && { runs: sideBySideRunsOfAct(scene), each: {}, from: scene.scenario.from },
  };
}

/** The steps of a chapter, with their texts filled in from the cluster. */
export function stepsOfChapter(chapter: Chapter, captions: ChapterCaptions, { common, citation }: Texts): Step[] {
  const found = locateSteps(chapter);
  if (!found.ok) throw new Error(`The story has no moment for ${found.error}.`);
  const positions = found.value;
  const figureOf = (figure: ChapterFigure): Step['figure'] =>
    figure.type === 'verdicts'
      ? { ...figure, chapter, positions, captions }
      : captions.figures && { ...figure, words: captions.figures };
  return positions.map((position) => {
    const { id, part, section, question: details, tryAt, figure } = position.step;
    const { say, predict, next, ask } = captions.steps[id];
    const step = stepOfLocated(chapter, position);
    const facts = captionValuesAt(position.step, clusterAtStep(chapter, position));
    const fill = (template: string) => plainSentence(fillCaptionPlaceholders(template, facts, common));
    const tryIt = tryItTextAtStep(captions, id, position.index + 1 === positions.length) ?? undefined;
    return {
      ...step,
      picture: { ...pictureOfChapterStep(chapter, position), ...(chapter.words && { words: captions.words ?? {} }) },
      sentence: fill(say),
      question: predict && {
        sentence: fill(predict.question),
        options: predict.options.map((option, i) => ({ ...fill(option), correct: i === predict.right })),
      },
      next,
      notes: ask,
      part: part && captions.parts[part],
      source: { section, details, text: common.capital(citation(section)) },
      tryIt: tryIt && fillCaptionPlaceholders(tryIt, tryItValuesAt(chapter, positions, position), common),
      tryAt,
      figure: figure && figureOf(figure),
      together: step.together && { ...step.together, each: captions.each?.[id] ?? {} },
    };
  });
}

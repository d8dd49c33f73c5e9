import { type ChapterCaptions, fillCaptionPlaceholders, type Texts, tryItTextAtCue } from '../../i18n';
import {
  type Chapter,
  type CueFigure,
  type CuePosition,
  captionValuesAt,
  clusterAtCue,
  findCuePositions,
  raftGroupOfCue,
  runOfChapterAct,
  sideBySideRunsOfAct,
  tryItValuesAt,
} from '../../lessons/chapters';
import { plainSentence, SILENCE, type Step } from '../../steps/step';
import { pictureOfCue } from './chapter-picture';

/** A cue of a chapter as a step, without its words. */
export function stepOfCue(chapter: Chapter, position: CuePosition): Step {
  const { cue, time, since, act } = position;
  const { run, id: scenario } = runOfChapterAct(chapter, act);
  const scene = chapter.acts[act];
  return {
    id: cue.id,
    run,
    time,
    sentence: SILENCE,
    scenario,
    group: raftGroupOfCue(cue),
    about: { since, ...cue.about },
    picture: pictureOfCue(chapter, position),
    point: () => cue.point?.(clusterAtCue(chapter, position)) ?? null,
    together: scene.sideBySide && { runs: sideBySideRunsOfAct(scene), each: {}, from: scene.scenario.from },
  };
}

/** The steps of a chapter, with their texts filled in from the cluster. */
export function stepsOfChapter(chapter: Chapter, captions: ChapterCaptions, { common, citation }: Texts): Step[] {
  const found = findCuePositions(chapter);
  if (!found.ok) throw new Error(`The story has no moment for ${found.error}.`);
  const positions = found.value;
  const figureOf = (figure: CueFigure): Step['figure'] =>
    figure.type === 'verdicts'
      ? { ...figure, chapter, positions, captions }
      : captions.figures && { ...figure, words: captions.figures };
  return positions.map((position) => {
    const { id, part, section, question: details, tryAt, figure } = position.cue;
    const { say, predict, next, ask } = captions.cues[id];
    const step = stepOfCue(chapter, position);
    const facts = captionValuesAt(position.cue, clusterAtCue(chapter, position));
    const fill = (template: string) => plainSentence(fillCaptionPlaceholders(template, facts, common));
    const tryIt = tryItTextAtCue(captions, id, position.index + 1 === positions.length) ?? undefined;
    return {
      ...step,
      picture: { ...pictureOfCue(chapter, position), ...(chapter.words && { words: captions.words ?? {} }) },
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

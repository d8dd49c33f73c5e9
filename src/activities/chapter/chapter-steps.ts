import {
  type Chapter,
  captionValuesAt,
  clusterAtStep,
  type LocatedStep,
  locateSteps,
  raftGroupOfStep,
  runOfChapterAct,
  sideBySideRunsOfAct,
  tryItValuesAt,
} from '../../content/chapters';
import type { RaftOptions } from '../../engine/raft';
import { parseSentence } from '../../engine/scenario-text/syntax/sentences';
import { type ChapterCaptions, fillCaptionPlaceholders, type Texts, tryItTextAtStep } from '../../i18n';
import { SILENCE, type Step } from '../../steps/step';
import { pictureOfChapterStep } from './chapter-picture';

/** Converts a step of a chapter's script to a `Step`, without its texts. */
export function stepOfLocated(chapter: Chapter, position: LocatedStep): Step {
  const { step, time, since, act } = position;
  const { run, id: scenario } = runOfChapterAct(chapter, act);
  const scene = chapter.acts[act];
  // A quiet step ends with messages in flight only if it waits for them or is about them.
  const hasMessages = chapter.showsAll || step.pause !== undefined || step.about?.client || step.about?.heartbeats;
  return {
    id: step.id,
    isAside: step.aside,
    run,
    time,
    sentence: SILENCE,
    scenario,
    group: raftGroupOfStep(step),
    about: { since, ...(!hasMessages && { messages: false }), ...step.about },
    picture: pictureOfChapterStep(chapter, position),
    together: scene.sideBySide && sideBySideRunsOfAct(scene),
  };
}

/** The steps of a chapter, with their texts filled in from the cluster. */
export function stepsOfChapter(
  chapter: Chapter,
  captions: ChapterCaptions,
  { common, citation, stage }: Texts,
): Step[] {
  const found = locateSteps(chapter);
  if (!found.ok) throw new Error(`The story has no moment for ${found.error}.`);
  const positions = found.value;
  const last = positions.findLast(({ step }) => !step.aside);
  return positions.map((position) => {
    const { id, part, section, question: details, tryAt, showsVerdicts } = position.step;
    const { say, predict, next, ask } = captions.steps[id];
    const step = stepOfLocated(chapter, position);
    const facts = captionValuesAt(position.step, clusterAtStep(chapter, position));
    const fill = (template: string) => parseSentence(fillCaptionPlaceholders(template, facts, common));
    const tryIt = tryItTextAtStep(captions, id, position === last) ?? undefined;
    const { priorities } = step.run.config.options as Partial<RaftOptions>;
    return {
      ...step,
      picture: {
        ...pictureOfChapterStep(chapter, position),
        ...(chapter.words && { words: captions.words ?? {} }),
        ...(priorities?.length && { notes: priorities.map(stage.verdicts.priority) }),
      },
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
      figure: showsVerdicts && { type: 'verdicts', chapter, captions },
    };
  });
}

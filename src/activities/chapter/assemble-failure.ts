/** Uses steps from existing lessons to assemble a story about what goes wrong without one line of the pseudocode. */
import { FAILURE_OUTLINES, FAILURE_RULES, type FailureOutline, type FailureRule } from '../../content/failure-stories';
import { failureStoryId } from '../../content/tours/catalog';
import { parseSentence } from '../../engine/scenario-text/syntax/sentences';
import { FAILURE_TEXTS, type Language } from '../../i18n';
import { type Step, type Story, stepsWithWord } from '../../steps/step';
import { loadTour } from './load-lesson';

/** Null if there's no such story. */
export async function loadFailureStory(language: Language, id: string): Promise<Story | null> {
  const rule = FAILURE_RULES.find((one) => failureStoryId(one) === id);
  if (rule === undefined) return null;
  const outline: FailureOutline = FAILURE_OUTLINES[rule];
  const passages = [...outline.off, ...outline.on];
  const [texts, ...lessons] = await Promise.all([
    FAILURE_TEXTS.load(language),
    ...passages.map(([lesson]) => loadTour(language, lesson)),
  ]);
  const { stop, captions = {} } = texts.stories[rule];

  const stepsWith = (word: string): Step[] => {
    const taken = passages.map(([, first, last], i) => {
      const all = stepsWithWord(lessons[i], word);
      const [from, to] = [first, last].map((name) => all.findIndex((step) => step.id === name));
      return all.slice(from, to + 1).map((step) => plainStep(step, captions[step.id], rule));
    });
    const [off, on] = [taken.slice(0, outline.off.length).flat(), taken.slice(outline.off.length).flat()];
    const told = off.flatMap((step): Step | Step[] => {
      if (step.id === outline.stop) return [step, stopAfter(step, stop, outline)];
      if (step !== off.at(-1)) return step;
      return { ...step, next: texts.replay, picture: step.picture && { ...step.picture, isHarm: true } };
    });
    const replayed = on.map((step) => (step.id === outline.prevents ? withLitLine(step) : step));
    return [...told, ...replayed];
  };
  return {
    id,
    title: texts.titles[rule],
    steps: stepsWith(''),
    lesson: lessons[0].lesson && { ...lessons[0].lesson, text: '', stepsWith },
  };
}

/** Drops a step's extras, such as its question, and makes it show the rule's line of pseudocode. */
function plainStep(
  { id, run, time, sentence, about, picture, voice }: Step,
  caption: string | undefined,
  rule: FailureRule,
): Step {
  const said = caption === undefined ? sentence : parseSentence(caption);
  // Every scene of a story replays the same cluster, so none is announced as a different example.
  return { id, run, time, isSequel: true, sentence: said, about, picture, voice, code: { rule, isLit: false } };
}

function stopAfter(step: Step, caption: string, { inFlight }: FailureOutline): Step {
  const stop = withLitLine({ ...step, id: 'line', sentence: parseSentence(caption) });
  if (inFlight === undefined) return stop;
  const about = { ...inFlight.about, since: step.time + 1, untold: step.about?.untold };
  return { ...stop, time: step.time + inFlight.after, about };
}

const withLitLine = (step: Step): Step => ({ ...step, code: step.code && { ...step.code, isLit: true } });

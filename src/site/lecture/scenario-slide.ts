/** Edits the caption and notes of a slide that comes from a scenario, in that scenario's text. */
import { previewOf } from '../../activities/editor/preview';
import { saveText } from '../../activities/editor/saved-texts';
import { typedTitleOf, withTitle } from '../../activities/editor/scenario-title';
import { type StepLines, stepInText, typedCaptionAt } from '../../activities/editor/step-lines';
import { withCaption } from '../../activities/editor/story-edits';
import { typedNoteOf, withNote } from '../../activities/editor/teaching-edits';
import { linesOf } from '../../engine/scenario-text';
import { spellingOf } from '../../engine/scenario-text/syntax/line-spelling';
import type { Lecture, LectureStep } from '../../engine/share/lecture-file';
import type { Language } from '../../i18n';
import type { LectureStepEdit } from '../../presenting/lecture-edits';
import type { SlideStep } from '../../presenting/plan/lecture-plan';
import { getSavedLectureStore } from '../../presenting/saved-lectures';
import { scenarioOfStep, updateTiedSteps } from '../../presenting/scenario-ties';
import type { TextStep } from '../../steps/scenario-steps';

type Words = Pick<LectureStepEdit, 'caption' | 'notes'>;

const compiles = (text: string) => previewOf(text).error === null;

/** Null if the slide doesn't come from a scenario's own lines, like the slide that sums up a part. */
export function scenarioSlideOf(lecture: Lecture, slide: SlideStep, language: Language) {
  const at = Number.parseInt(slide.id, 10) - 1;
  const step = lecture.steps[at];
  const { line, scene } = slide as SlideStep & Partial<TextStep>;
  if (step?.type !== 'scenario' || scene === undefined || line === undefined || slide.frames) return null;
  const { text } = step;
  const isFirst = slide.id === String(at + 1);
  // An opening has no lines. The first one shows the title, and its notes are the lecture step's.
  if (line === null && !isFirst) return null;
  const placeIn = (source: string) => stepInText(source, scene.line, line) as StepLines;
  const rewritten = ({ caption, notes }: Words): string => {
    if (line === null) return caption === undefined ? text : withTitle(text, caption);
    const noted = notes === undefined ? text : withNote(text, placeIn(text), notes, spellingOf(language)).text;
    return caption === undefined || !compiles(noted) ? noted : withCaption(noted, placeIn(noted), line, caption).text;
  };
  const latestStep = (id: string | undefined) =>
    getSavedLectureStore()
      .refresh()
      .find((saved) => saved.id === id)
      ?.lecture.steps.find((one) => one.id === step.id) ?? step;
  return {
    isolated: { lecture, at },
    isTitle: line === null,
    isTied: scenarioOfStep(step) !== null,
    caption: (isFirst && step.caption) || (line === null ? typedTitleOf(text) : typedCaptionAt(linesOf(text), line)),
    notes: line === null ? (step.notes ?? '') : typedNoteOf(text, placeIn(text)),
    /**
     * The edit of the lecture's step, or why there can't be one. The slide knows its place only by line number, so a
     * text that has changed since can't be edited.
     *
     * @param id the saved lecture's ID
     */
    editOf(words: Words, id: string | undefined): LectureStepEdit | 'outdated' | 'faulty' | 'unreadable' {
      const latest = latestStep(id);
      if (latest.type !== 'scenario' || latest.text !== text) return 'outdated';
      const saved = scenarioOfStep(latest);
      if (saved !== null && saved.text !== text) return compiles(saved.text) ? 'outdated' : 'faulty';
      const next = rewritten(words);
      if (!compiles(next)) return 'unreadable';
      return {
        text: next,
        // Restoring a deleted scenario would otherwise overwrite this edit.
        ...(saved === null && next !== text && { savedAs: undefined }),
        ...(isFirst && words.caption !== undefined && { caption: '' }),
        ...(line === null && words.notes !== undefined && { notes: words.notes }),
      };
    },
  };
}

/** Passes a step's edited text on to the scenario that it's tied to, and from there to the other lectures. */
export function saveToScenario(step: LectureStep): void {
  const saved = scenarioOfStep(step);
  if (saved && step.type === 'scenario' && step.text !== saved.text)
    updateTiedSteps(saveText(step.text, saved).key, compiles);
}

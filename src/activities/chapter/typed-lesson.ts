/** The lesson that a run carries as its text. Unlike tours and chapters, it needs the scenario compiler. */
import { lessonOfRun } from '../../engine/scenario-text/compile/compile-scenario';
import { hasPuzzle, parseLesson } from '../../engine/scenario-text/parse/parse-lesson';
import type { AnyRun } from '../../engine/sim';
import { storyOfLesson } from '../../steps/lesson-story';
import type { Story } from '../../steps/step';

/** Whether the run is the unchanged run of a text that sets a puzzle. */
export function isPuzzleRun(run: AnyRun): boolean {
  const parsed = parseLesson(run.text ?? '');
  return parsed.ok && hasPuzzle(parsed.value) && lessonOfRun(run) !== null;
}

/** Null if the run has no text, or if somebody has changed it since. */
export function storyOfRun(run: AnyRun): Story | null {
  const lesson = lessonOfRun(run);
  return lesson && storyOfLesson(lesson);
}

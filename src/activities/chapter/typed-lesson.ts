/** Loads the lesson whose source text is stored in a run. Unlike tours and chapters, it needs the scenario compiler. */

import { lessonOfRun } from '../../engine/scenario-text/compile/compile-scenario';
import { hasPuzzle, parseLesson } from '../../engine/scenario-text/parse/parse-lesson';
import { upgradedTextOf } from '../../engine/scenario-text/tables/print-table';
import type { AnyRun } from '../../engine/sim';
import { storyOfLesson } from '../../steps/lesson-story';
import type { Story } from '../../steps/step';

/** The text of the puzzle that a run comes from. Undefined if there's none, or if the run no longer matches it. */
export function puzzleTextOf(run: AnyRun): string | undefined {
  const parsed = parseLesson(run.text ?? '');
  return parsed.ok && hasPuzzle(parsed.value) && lessonOfRun(run) !== null ? upgradedTextOf(run) : undefined;
}

/** Returns null if the run has no source text, or no longer matches that text. */
export function storyOfRun(run: AnyRun): Story | null {
  const lesson = lessonOfRun(run);
  return lesson && storyOfLesson(lesson);
}

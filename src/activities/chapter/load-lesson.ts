/** Loads the stories that are written as text. Unlike chapters, they need the scenario compiler. */
import { compileLesson, lessonOfRun } from '../../engine/scenario-text/compile/compile-scenario';
import { hasPuzzle, parseLesson } from '../../engine/scenario-text/parse/parse-lesson';
import type { AnyRun } from '../../engine/sim';
import { type Language, languageFolder } from '../../i18n/language';
import { storyOfLesson } from '../../steps/lesson-story';
import type { Story } from '../../steps/step';

const FILES = import.meta.glob<string>('../../content/tours/*.raft', { query: '?raw', import: 'default' });

/** In English if the language lacks it. */
export async function loadTour(language: Language, id: string): Promise<Story> {
  const fileIn = (folder: string) => FILES[`../../content/tours/${id}.${folder}.raft`];
  const lesson = compileLesson(await (fileIn(languageFolder(language)) ?? fileIn('en'))());
  if (!lesson.ok) throw new Error(`Line ${lesson.error.line} of ${id} is faulty.`);
  // A tour is identified by its id, so its runs need not carry its text. That keeps links to them short.
  const scenes = lesson.value.scenes.map((scene) => ({ ...scene, run: { ...scene.run, text: undefined } }));
  return storyOfLesson({ ...lesson.value, scenes }, id);
}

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

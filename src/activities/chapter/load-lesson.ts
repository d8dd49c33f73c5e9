/** Loads the stories that are written as text. Unlike chapters, they need the scenario compiler. */
import { compileLesson, compileScenes, lessonOfRun } from '../../engine/scenario-text/compile/compile-scenario';
import { hasPuzzle, parseLesson } from '../../engine/scenario-text/parse/parse-lesson';
import type { AnyRun } from '../../engine/sim';
import { type Language, languageFolder } from '../../i18n/language';
import { createLazyCache } from '../../i18n/lazy-cache';
import { storyOfLesson } from '../../steps/lesson-story';
import { stepsOfLesson } from '../../steps/scenario-steps';
import type { Step, Story } from '../../steps/step';

const FILES = import.meta.glob<string>('../../content/tours/*.raft', { query: '?raw', import: 'default' });

/** The text of a tour, or of the cases for practice. In English if the language lacks it. */
function loadText(language: Language, id: string): Promise<string> {
  const fileIn = (folder: string) => FILES[`../../content/tours/${id}.${folder}.raft`];
  return (fileIn(languageFolder(language)) ?? fileIn('en'))();
}

/** That text, read but not yet played. */
export const PARSED_TOURS = createLazyCache(async (language, id = '') => {
  const parsed = parseLesson(await loadText(language, id));
  if (!parsed.ok) throw new Error(`Line ${parsed.error.line} of ${id} is faulty.`);
  return parsed.value;
});

/** The steps of the one scene of a tour that has this step. The other scenes are not played. */
export async function loadSceneWith(language: Language, id: string, stepId: string): Promise<readonly Step[]> {
  const tour = await PARSED_TOURS.load(language, id);
  const scenes = tour.scenes.filter(({ steps }) => steps.some(({ name }) => name === stepId));
  return stepsOfLesson(compileScenes({ ...tour, scenes }));
}

export async function loadTour(language: Language, id: string): Promise<Story> {
  const lesson = compileLesson(await loadText(language, id));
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

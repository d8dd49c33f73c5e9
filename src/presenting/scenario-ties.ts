/**
 * A lecture's step can be tied to a saved scenario. The step still has its own text, so nothing is lost if the scenario
 * is deleted or has an error.
 */
import { type BackedUpText, idOfKey, keyOfId, type SavedText, savedTextAt } from '../activities/editor/saved-texts';
import { restoredKeyOf } from '../activities/editor/scenario-backup';
import {
  type IdentifiedStep,
  type Lecture,
  type LectureScenarioStep,
  type LectureStep,
  untied,
} from '../engine/share/lecture-file';
import { withEditedLectureStep } from './lecture-edits';
import { getSavedLectureStore, type SavedLecture } from './saved-lectures';

type Scenario = Pick<SavedText, 'key' | 'text'>;

export const stepOfScenario = ({ key, text }: Scenario): LectureScenarioStep => ({
  type: 'scenario',
  text,
  savedAs: idOfKey(key),
});

const tiedKeyOf = (step: LectureStep): string | null =>
  step.type === 'scenario' && step.savedAs !== undefined ? keyOfId(step.savedAs) : null;

/** The scenario that a step is tied to. Null if the step is only a copy, or its scenario has been deleted or emptied. */
export function scenarioOfStep(step: LectureStep): SavedText | null {
  const key = tiedKeyOf(step);
  const saved = key === null ? null : savedTextAt(key);
  return saved?.text.trim() ? saved : null;
}

export const holdsScenario = ({ steps }: Lecture, key: string): boolean =>
  steps.some((step) => tiedKeyOf(step) === key);

/** The text of every tied step in the saved lectures, with its scenario's key. */
export const tiedTexts = (): readonly Scenario[] =>
  getSavedLectureStore()
    .refresh()
    .flatMap(({ lecture }) => lecture.steps)
    .flatMap((step) => {
      const key = tiedKeyOf(step);
      return step.type === 'scenario' && key !== null ? { key, text: step.text } : [];
    });

/**
 * Gives a saved scenario's text to every step that's tied to it, unless the text has an error.
 *
 * @param compiles called only if there's a step to update
 */
export function updateTiedSteps(
  key: string,
  compiles: (text: string) => boolean,
  shelf = getSavedLectureStore(),
): void {
  const text = savedTextAt(key)?.text;
  if (!text?.trim()) return;
  const isBehind = (step: LectureStep) => step.type === 'scenario' && tiedKeyOf(step) === key && step.text !== text;
  const behind = shelf.refresh().filter(({ lecture }) => lecture.steps.some(isBehind));
  if (behind.length === 0 || !compiles(text)) return;
  const updated = (lecture: Lecture) =>
    lecture.steps.reduce((one, step, at) => (isBehind(step) ? withEditedLectureStep(one, at, { text }) : one), lecture);
  for (const { id } of behind) shelf.change(id, updated);
}

/** The last text that was compiled for each scenario's key, because compiling is slow. */
const verdicts = new Map<string, { readonly text: string; readonly compiles: boolean }>();

/** Rejects if the compiler can't be loaded. */
export async function scenarioCompiles({ key, text }: Scenario): Promise<boolean> {
  const { compileLesson } = await import('../engine/scenario-text');
  const known = verdicts.get(key);
  const compiles = known?.text === text ? known.compiles : compileLesson(text).ok;
  verdicts.set(key, { text, compiles });
  return compiles;
}

/** Like `updateTiedSteps`, for pages that haven't loaded the compiler. It loads only if a step is behind. */
export async function catchUpWithScenario(key: string): Promise<void> {
  const text = savedTextAt(key)?.text;
  if (text === undefined || !tiedTexts().some((tied) => tied.key === key && tied.text !== text)) return;
  if (await scenarioCompiles({ key, text })) updateTiedSteps(key, (latest) => latest === text);
}

/**
 * Fetches the changes that haven't reached a lecture, whatever made them. The tab that changed a scenario may have
 * closed before it could compile it.
 */
export async function catchUpWithScenarios({ steps }: Lecture): Promise<void> {
  for (const key of new Set(steps.flatMap((step) => tiedKeyOf(step) ?? []))) await catchUpWithScenario(key);
}

/**
 * Ties a backup's lecture to the backup's scenarios, once those have been added here. A step whose text differs from
 * its scenario's becomes a copy, or the next edit would silently replace that text.
 */
export function withRestoredTies(saved: SavedLecture, scenarios: readonly BackedUpText[]): SavedLecture {
  const restored = (step: IdentifiedStep): IdentifiedStep => {
    if (step.type !== 'scenario' || step.savedAs === undefined) return step;
    const scenario = scenarios.find(({ key, text }) => key === tiedKeyOf(step) && text === step.text);
    const key = scenario && restoredKeyOf(scenario);
    return key === undefined ? untied(step) : { ...step, savedAs: idOfKey(key) };
  };
  return { ...saved, lecture: { ...saved.lecture, steps: saved.lecture.steps.map(restored) } };
}

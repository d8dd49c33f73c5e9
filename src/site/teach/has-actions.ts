import { parseLesson } from '../../engine/scenario-text/parse/parse-lesson';

/**
 * Whether anything happens in a scenario, in which case only the editor can tell when its captions stop being true. Null
 * if the text doesn't parse.
 */
export function hasActions(text: string): boolean | null {
  if (text.trim() === '') return false;
  const parsed = parseLesson(text);
  if (!parsed.ok) return null;
  return parsed.value.scenes.some(
    ({ setup, steps }) => setup.length > 0 || steps.some(({ instructions, turn }) => instructions.length > 0 || turn),
  );
}

/** Reads a run from any supported input: a link, JSON, or a scenario's source. */

import { linkFragmentOf, type ParsedRunText, runFromText } from '../share/parse-run-text';
import { COLOR_CODES, jsonDamageOf } from '../share/text-damage';
import { errorResult, okResult, type Result } from '../utils';
import { compileLesson } from './compile/compile-scenario';
import { isInstruction } from './parse/parse-instruction';
import { linesOf, parseScenario } from './parse/parse-lesson';
import { describeEach, SCENARIO_LIMITS, type ScenarioError } from './scenario-errors';
import { inEnglish } from './syntax/chinese-lines';
import { hasDiagramHeader } from './syntax/sequence-syntax';
import { normalize } from './syntax/typography';

/** Whether a text is meant as a scenario, even one with errors. Links, JSON, and prose aren't. */
export function isScenarioText(text: string): boolean {
  const head = text.slice(0, SCENARIO_LIMITS.characters);
  // A slash separates servers in a table, so a URL or a path would otherwise parse as one.
  if (/^(?:\w+:\/\/\S*|(?=[\d_.]*[a-z])[\w.]+(?::\d{4,})?\/[^\s:]*)$/i.test(head.trim())) return false;
  // Mermaid and PlantUML count, so that their authors get the scenario's error, which says what to write instead.
  if (parseScenario(text).ok || hasDiagramHeader(linesOf(head))) return true;
  if (jsonDamageOf(head) !== null) return false;
  if (/^\s*[{[]/.test(head) || /(?:^|[#&])(?:run|scenario|seed)=/.test(linkFragmentOf(text) ?? '')) return false;
  const isTelling = (line: string) =>
    /^(?:servers \d+|\d+ (?:servers|nodes))$|^\p{L}\d?: ?(?:leader|领导者|$)|^\|? ?\S{1,16}(?: ?[:|\t,] ?| )(?:t|term ?)?\d+(?:$|[\s,|]|:\D)/iu.test(
      line,
    ) || isInstruction(line);
  return linesOf(head.replace(COLOR_CODES, '')).some((line) => isTelling(inEnglish(normalize(line))));
}

/** Whether a text is meant as a link or a saved run, even a damaged one. */
export const isRunText = (text: string): boolean =>
  !isScenarioText(text) &&
  (/^\s*\{/.test(text) || jsonDamageOf(text) !== null || (linkFragmentOf(text) ?? '').includes('='));

/**
 * A stricter `isScenarioText`, for input that might be a program's log. If the text has errors, its first two
 * statements must look like a table.
 */
export function beginsAsScenario(given: string): boolean {
  const text = given.replace(COLOR_CODES, '');
  const statements = linesOf(text.slice(0, SCENARIO_LIMITS.characters)).filter(
    (line) => !/^\s*(?:#|\/\/|$)/.test(line),
  );
  const head = parseScenario(statements.slice(0, 2).join('\n'));
  if (hasDiagramHeader(statements.slice(0, 2))) return true;
  const isTable =
    head.ok ||
    ![
      'diagramSyntax',
      'unknownLine',
      'badCell',
      'badName',
      'badHeader',
      'notRow',
      'strayNumber',
      'unknownColumn',
      'limit',
    ].includes(head.error.type);
  return (
    isScenarioText(text) && (parseScenario(text).ok || (isTable && !isInstruction(normalize(statements[0] ?? ''))))
  );
}

/**
 * Reads a run and a time in it. For a scenario, that's the end of its last scene, not counting a `scene after a miss`.
 * Never throws.
 *
 * @param describe turns a scenario's error into a message
 */
export function runFromAnyText(text: string, describe: (error: ScenarioError) => string): Result<ParsedRunText> {
  if (!isScenarioText(text)) return runFromText(text);
  const compiled = compileLesson(text);
  if (!compiled.ok) return errorResult(describeEach(compiled.error, describe));
  const [{ run, end }] = compiled.value.scenes.filter(({ isSecondCase }) => !isSecondCase).slice(-1);
  return okResult({ run, time: end });
}

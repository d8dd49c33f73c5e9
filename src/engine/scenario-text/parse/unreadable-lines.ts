/**
 * Finds every line that the parser can't read. The parser stops at one, so each is set aside in turn and the rest is
 * parsed again. An error that may come only from a line that was set aside isn't reported.
 */
import { RUN_LIMITS } from '../../share/run-limits';
import type { ScenarioError, ScenarioResult } from '../scenario-errors';
import { inEnglish } from '../syntax/chinese-lines';
import { LIST_MARK } from '../syntax/line-kinds';
import { normalize } from '../syntax/typography';
import { isTableLine } from '../tables/parse-table';
import { isInstruction } from './parse-instruction';
import { markedLinesOf, parseLesson, parseLines } from './parse-lesson';

/** Errors about the text or its steps as a whole, which setting one line aside would only multiply. */
const isOfWhole = (error: ScenarioError): boolean =>
  /^(?:characters|lines|scenes|colorCodes|diagramSyntax|twoQuestions|unanswered|emptyInvitation|one|badSecondCase|sameStepName)/.test(
    'limit' in error ? error.limit : error.type,
  );
/** Errors that say that another line is missing. */
const OF_MISSING = /^(?:stray(?:Option|Detail)|fewOptions|noSite)/;
/** Errors about a table's layout, without which its rows mean something else. */
const OF_LAYOUT = /^(?:unknownColumn|bad(?:Header|Index|Pair)|roundTripLine)/;
const NAME_OF_ROW = /^(?:\p{L}+ ?\d|\p{L}) ?:/u;
/** Bounds the lines parsed in all passes together, since the editor does this after every keystroke. */
const MOST_LINES_PARSED = 40_000;

/** If `result` failed because the text can't be parsed, gives its first unreadable line, with the others attached. */
export function withUnreadableLines<T>(text: string, result: ScenarioResult<T>): ScenarioResult<T> {
  if (result.ok || isOfWhole(result.error) || parseLesson(text).ok) return result;
  const [first = result.error, ...others] = unreadableLinesIn(markedLinesOf(text));
  return { ok: false, error: others.length > 0 ? { ...first, others } : first };
}

function unreadableLinesIn(typed: readonly string[]): ScenarioError[] {
  const lines = [...typed];
  const found: ScenarioError[] = [];
  const textOf = ({ line }: { line: number }) => inEnglish(normalize(typed[line - 1] ?? ''));
  let count: number | null = null;
  for (let parsed = 0; parsed < MOST_LINES_PARSED; parsed += lines.length) {
    const read = parseLines(lines, count);
    if (read.ok) break;
    const { error } = read;
    const i = error.line - 1;
    const isWhole = isOfWhole(error);
    if (error.type === 'diagramSyntax' || (!isWhole && lines[i] === typed[i])) found.push(error);
    if (count === null && lacksServers(error)) count = RUN_LIMITS.serversMost;
    else if (isWhole || !lines[i] || lines[i].startsWith('>')) break;
    // A step stays a step, so that the lines below still belong to it.
    else if (lines[i].startsWith('?')) lines[i] = '>';
    // A row keeps its name, so that the lines below can still be checked against the servers.
    else lines[i] = (lines[i] === typed[i] && NAME_OF_ROW.exec(normalize(lines[i]))?.[0]) || '';
  }
  const firstAction = typed.findIndex((_, i) => isInstruction(textOf({ line: i + 1 }))) + 1 || typed.length + 1;
  const mayFollow = (error: ScenarioError, cause: ScenarioError): boolean => {
    const text = textOf(error);
    if (lacksServers(error))
      return cause.line < firstAction || isTableLine(textOf(cause)) || cause.type === 'lateSetup';
    // A choice without its box is itself unreadable.
    if (OF_MISSING.test(error.type) && !(error.type === 'fewOptions' && LIST_MARK.test(text)))
      return error !== found[0] || cause.line < error.line;
    // The lines below a misspelled `scene` are about another cluster, and those below an `if` may turn off a rule.
    if (cause.line < error.line && /^(?:scene|场景|if |如果)/i.test(textOf(cause)))
      return /^(?:lateSetup|unknownServer)/.test(error.type);
    // An `if` line may name a choice that was set aside.
    if (cause.line < error.line && /^(?:if |如果)/i.test(text)) return true;
    if (cause.type === error.type) return false;
    const isOfLayout = OF_LAYOUT.test(cause.type) && error !== found[0];
    if (error.type === 'unknownServer') {
      const meant = ('hint' in cause && cause.hint) || 'add';
      return isOfLayout || (/add|加入/.test(meant) && textOf(cause).toLowerCase().includes(error.text.toLowerCase()));
    }
    if (isOfLayout && !isInstruction(text) && isTableLine(text)) return true;
    if (/site/i.test(cause.type) || /^site /i.test(textOf(cause)))
      return error !== found[0] && /^(?:round|add)/i.test(text);
    return cause.type === 'strayOption' && /^without /i.test(text);
  };
  // Setting a row aside can leave too few servers, and then any name may be right.
  const areNamesGuessed = count !== null;
  return found
    .filter((error) => !(areNamesGuessed && error !== found[0] && error.type === 'unknownServer'))
    .filter((error) => !found.some((cause) => cause !== error && mayFollow(error, cause)))
    .sort((a, b) => a.line - b.line);
}

const lacksServers = (error: ScenarioError): boolean =>
  error.type === 'serverCount' && error.count < RUN_LIMITS.serversLeast;

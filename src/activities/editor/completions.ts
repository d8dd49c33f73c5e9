/** Suggests completions for a line of a scenario. */
import {
  CLAUSE_EXAMPLES,
  LESSON_EXAMPLES,
  LINE_EXAMPLES,
  type LineExample,
  RULE_NAMES,
  SCENARIO_OPTIONS,
} from '../../engine/scenario-text';

export interface LineCompletions {
  /** The column at which a completion starts replacing the typed text. */
  readonly from: number;
  readonly options: readonly string[];
}

type Spelling = keyof LineExample;

/**
 * Suggests lines in the page's language, or in the other language if none of those match what is typed.
 *
 * @param typed the line up to the cursor
 */
export function completionsOf(typed: string, names: readonly string[], spelling: Spelling = 'en'): LineCompletions {
  const comma = Math.max(typed.lastIndexOf(','), typed.lastIndexOf('，'));
  const part = typed.slice(comma + 1).trimStart();
  const from = typed.length - part.length;
  if (/^\s*[#>?/＃＞？-]/.test(typed)) return { from, options: [] };
  const clauses = /^[^"“]*[:：]/.test(typed) ? CLAUSE_EXAMPLES.row : CLAUSE_EXAMPLES.line;
  // Chinese is typed with or without spaces.
  const bare = (text: string) => (/\p{sc=Han}/u.test(part) ? text.replaceAll(' ', '') : text).toLowerCase();
  const fitting = (one: Spelling) =>
    castWith(comma < 0 ? LINES : clauses, one, names).filter((option) => bare(option).startsWith(bare(part)));
  const both = [fitting(spelling), fitting(spelling === 'en' ? 'zh' : 'en')];
  // Enter accepts a suggestion, so don't offer any for a line that's already complete.
  const isComplete = both.flat().some((option) => bare(option) === bare(part));
  return { from, options: isComplete ? [] : (both.find((options) => options.length > 0) ?? []) };
}

/** The ID of the rule that a suggested line turns off, if any. */
export const ruleOfLine = (line: string): string | undefined =>
  Object.entries(RULE_NAMES).find(([, name]) => line.endsWith(` ${name}`))?.[0];

const LINES: readonly LineExample[] = [
  { en: 'elect S1', zh: 'S1 当选' },
  { en: 'copy S1 to S2', zh: 'S1 复制给 S2' },
  ...LINE_EXAMPLES,
  ...LESSON_EXAMPLES,
  ...Object.keys(SCENARIO_OPTIONS).map((option) => ({ en: `with ${option}`, zh: `启用 ${option}` })),
  ...Object.values(RULE_NAMES).map((rule) => ({ en: `without ${rule}`, zh: `关闭 ${rule}` })),
];

/**
 * Repeats each example for each server, with its name in place of S1. S4 stands for a server that does not exist yet.
 */
function castWith(examples: readonly LineExample[], spelling: Spelling, names: readonly string[]): string[] {
  const lines = examples.flatMap((example) =>
    names.map((name) => {
      const cast = [name, ...names.filter((other) => other !== name)].slice(0, 3);
      return example[spelling].replace(/\bS(\d)\b/g, (_, id) => cast[id - 1] ?? `S${names.length + 1}`);
    }),
  );
  return [...new Set(lines)];
}

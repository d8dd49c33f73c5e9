/** How a line of a scenario can go on. */
import { RULE_SWITCHES } from '../../engine/raft';
import { LINE_EXAMPLES, SCENARIO_OPTIONS } from '../../engine/scenario-text';

export interface LineCompletions {
  /** The column at which they replace what is typed. */
  readonly from: number;
  readonly options: readonly string[];
}

/** @param typed the line up to the cursor */
export function completionsOf(typed: string, names: readonly string[]): LineCompletions {
  const part = /[^,]*$/.exec(typed)?.[0].trimStart() ?? '';
  const from = typed.length - part.length;
  const all = /^\s*[#>?/-]/.test(typed) ? [] : typed.includes(',') ? clausesOf(typed, names) : linesWith(names);
  const begins = (option: string) => option.toLowerCase().startsWith(part.toLowerCase());
  // Enter takes a suggestion, so a line that is complete gets none.
  const isComplete = all.some((option) => begins(option) && option.length === part.length);
  return { from, options: isComplete ? [] : [...new Set(all.filter(begins))] };
}

/** Each example with each server in the place of S1. */
function linesWith(names: readonly string[]): readonly string[] {
  const examples = LINE_EXAMPLES.flatMap(({ en: line }) =>
    names.map((name) => {
      const cast = [name, ...names.filter((other) => other !== name)];
      return line.replace(/\bS(\d)\b/g, (usual, id) => cast[id - 1] ?? usual);
    }),
  );
  return [
    ...names.flatMap((name) => [
      `elect ${name}`,
      ...names.flatMap((to) => (to === name ? [] : `copy ${name} to ${to}`)),
    ]),
    ...examples,
    ...Object.keys(SCENARIO_OPTIONS).map((option) => `with ${option}`),
    ...RULE_SWITCHES.map((rule) => `without ${rule}`),
  ];
}

const clausesOf = (typed: string, names: readonly string[]): readonly string[] =>
  /^[^"]*:/.test(typed)
    ? ['leader', 'down', 'term ', ...names.map((name) => `voted for ${name}`)]
    : [
        ...[...names, 'nobody'].map((name) => `only to ${name}`),
        ...names.flatMap((name) => [`until ${name} answers`, `until ${name} leads`]),
        'until entry 1 commits',
      ];

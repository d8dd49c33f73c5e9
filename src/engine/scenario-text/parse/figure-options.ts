/** Parses the `figure …` line, which says how a scenario is shown as a figure. See docs/guides/figures.md. */
import { closestSpelling } from '../../spelling-suggestions';
import { excerpt, refuse } from '../scenario-errors';

/** Matches the `figure` line, which can appear anywhere in a scenario. */
export const FIGURE_LINE = /^figure[\s:]+(\p{L}{2}.*)$/iu;

/** The marks that the figure builder offers. A mark is a part of the picture that an author can show or hide. */
export const FIGURE_MARKS = [
  'timers',
  'terms',
  'commit',
  'client',
  'values',
  'verdicts',
  'logs',
  'roles',
  'tallies',
  'messages',
  'arrows',
] as const;

/** The names that `show`, `hide`, and `without` accept. */
export const VIEW_MARKS = [...FIGURE_MARKS, 'indexes', 'keys', 'clock', 'unknown', 'unaware'] as const;
export type ViewMark = (typeof VIEW_MARKS)[number];

/** The names that `as` accepts. In a `figure` line, `roles` is a mark instead of an arrangement. */
export const ARRANGEMENTS = ['rows', 'ring', 'roles'] as const;

export interface FigureOptions {
  readonly arrangement: 'rows' | 'ring';
  /** Set if the scenario specifies an arrangement. Otherwise, the default depends on how the figure plays. */
  readonly isArranged?: true;
  /** With `live`, the cluster keeps running from where the scenario ends. */
  readonly play: 'steps' | 'loop' | 'still' | 'live';
  /** Whether the reader can act on the servers, and gets a link to the sandbox. */
  readonly sandbox: boolean;
  /** The playback speed relative to the default. Defaults to 1. */
  readonly speed?: number;
  readonly without: readonly ViewMark[];
}

export const DEFAULT_FIGURE_OPTIONS: FigureOptions = {
  arrangement: 'rows',
  play: 'steps',
  sandbox: false,
  without: [],
};

const WORDS = new Map<string, Partial<FigureOptions>>([
  ['rows', { arrangement: 'rows', isArranged: true }],
  ['ring', { arrangement: 'ring', isArranged: true }],
  ['steps', { play: 'steps' }],
  ['loop', { play: 'loop' }],
  ['still', { play: 'still' }],
  ['live', { play: 'live' }],
  ['sandbox', { sandbox: true }],
]);

const SPEEDS = { least: 0.25, most: 4 };

/** Applies a list of options, such as `ring, loop, speed 2, without timers terms`, on top of `before`. */
export function withFigureOptions(before: FigureOptions, list: string): FigureOptions {
  let options = before;
  let leavesOut = false;
  for (const word of list.toLowerCase().match(/speed\s+[^\s,]+|[^\s,]+/g) ?? []) {
    const mark = VIEW_MARKS.find((known) => known === word);
    if (word === 'and') continue;
    if (word === 'without') leavesOut = true;
    else if (word.startsWith('speed')) options = { ...options, speed: speedIn(word) };
    else if (WORDS.has(word)) options = { ...options, ...WORDS.get(word) };
    else if (mark !== undefined && leavesOut) options = { ...options, without: [...options.without, mark] };
    else refuse({ type: 'unknownOption', text: excerpt(word), hint: hintFor(excerpt(word), leavesOut) });
  }
  return options.isArranged ? options : { ...options, arrangement: options.play === 'live' ? 'ring' : 'rows' };
}

function speedIn(option: string): number {
  const speed = Number(/^speed\s+([\d.]+)[x×]?$/.exec(option)?.[1]);
  if (speed >= SPEEDS.least && speed <= SPEEDS.most) return speed;
  return refuse({ type: 'unknownOption', text: excerpt(option), hint: `speed ${SPEEDS.least} … speed ${SPEEDS.most}` });
}

function hintFor(word: string, leavesOut: boolean): string {
  const mark = closestSpelling(word, VIEW_MARKS);
  if (mark !== null) return `without ${mark}`;
  const words = [...WORDS.keys(), 'speed', 'without'];
  return closestSpelling(word, words) ?? (leavesOut ? FIGURE_MARKS : words).join(', ');
}

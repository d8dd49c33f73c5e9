/** A puzzle on the board. Its texts are in each language's `board/puzzles.ts`. */

export interface PuzzleEntry {
  readonly id: string;
  /** The step that teaches the rule, as `TOUR/STEP`. */
  readonly taughtAt?: string;
}

/** The puzzles, from easiest to hardest. The last has every rule on, and has no solution. */
export const PUZZLES = [
  { id: 'two-votes', taughtAt: 'tour/votes' },
  { id: 'anybody-leads', taughtAt: 'tour/never' },
  { id: 'half', taughtAt: 'tour/commits' },
  { id: 'forgotten-vote', taughtAt: 'tour-2/voted-for' },
  { id: 'old-leader', taughtAt: 'tour-2/voter' },
  { id: 'last-term-only', taughtAt: 'tour-2/length' },
  { id: 'wiped-disk', taughtAt: 'tour-2/disk-first' },
  { id: 'stale-read', taughtAt: 'tour-3/asks-first' },
  { id: 'forgotten-term', taughtAt: 'tour-2/voted-for' },
  { id: 'just-append', taughtAt: 'tour-2/check' },
  { id: 'longest', taughtAt: 'tour-2/last-term' },
  { id: 'figure-8', taughtAt: 'tour-2/own-term' },
  { id: 'figure-8-five', taughtAt: 'tour-2/own-term' },
  { id: 'raft' },
] as const satisfies readonly PuzzleEntry[];

export type PuzzleId = (typeof PUZZLES)[number]['id'];

/** The unwinnable puzzle, and the step at which the tours prove that it can't be won. */
export const UNWINNABLE_PUZZLE = { id: 'raft', proof: 'tour-2/completeness' } as const;

export const findPuzzle = (id: string): (PuzzleEntry & { readonly id: PuzzleId }) | null =>
  PUZZLES.find((puzzle) => puzzle.id === id) ?? null;

/** The first unsolved puzzle. If `after` is given, only the puzzles that come after it count. */
export const nextPuzzleOf = (solved: object, after?: string): PuzzleId | undefined =>
  PUZZLES.slice(PUZZLES.findIndex(({ id }) => id === after) + 1).find(({ id }) => !(id in solved))?.id;

/** Takes a puzzle's title from its first line, so that lists don't have to load the parser. */
export const puzzleTitleOf = (text: string): string => text.slice('# '.length, text.indexOf('\n'));

/** A puzzle's first caption, up to its goal in bold. */
export const puzzlePremiseOf = (text: string): string => /^> ([^*\n]*)/m.exec(text)?.[1].trim() ?? '';

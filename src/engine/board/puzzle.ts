/** A puzzle is a scenario's step with a goal. The steps after it in its scene are a solution. */
import { findViolations, type Violation } from '../invariants';
import { SAFETY_PROPERTY_IDS } from '../invariants/property-ids';
import { compileLesson } from '../scenario-text/compile/compile-scenario';
import { linesOf, parseLesson } from '../scenario-text/parse/parse-lesson';
import type { Lesson, PuzzleGoal, ScenarioStep, Sentence, ServerAction } from '../scenario-text/scenario-types';
import { type Spelling, spellingOf } from '../scenario-text/syntax/line-spelling';
import { runBefore } from '../sim';
import { type BoardMove, moveOfInstruction, serversOf } from './board-move';
import { type PlayedMove, type Position, playMove, positionAt } from './position';

export const MAX_MOVES = 200;

export interface Puzzle {
  readonly lesson: Lesson;
  /** The step that sets the task. */
  readonly task: ScenarioStep;
  readonly goal: PuzzleGoal;
  readonly spelling: Spelling;
  readonly start: Position;
  /** The author's solution; null if the scenario has none that wins using the board's moves. */
  readonly solution: readonly BoardMove[] | null;
  /** Whether the scenario continues after the task with lines that don't win using the board's moves. */
  readonly hasFailedSolution: boolean;
  /** The solution's last caption, which states the rule that prevents the violation. */
  readonly moral: Sentence | null;
  /** The story and step that teach that rule, as `STORY/STEP`. */
  readonly chapter: string | null;
  /** Whether the puzzle is built in, in which case its solution is already the shortest one known. */
  readonly isBuiltIn?: boolean;
  /** Whether the puzzle is unwinnable, so that it ends only when the player gives up. */
  readonly isUnwinnable?: boolean;
  /** The scenario's source without the solution. */
  readonly head: string;
}

/** The moves so far, each with the position after it. */
export type Game = readonly PlayedMove[];

/**
 * The first puzzle in a lesson, or null if it has none.
 *
 * @param language the language of the moves' lines, unless the lesson specifies one
 */
export function puzzleOf(lesson: Lesson, language: string): Puzzle | null {
  const place = lesson.scenes.findIndex(({ steps }) => steps.some(({ goal }) => goal));
  const parsed = parseLesson(lesson.text);
  if (place < 0 || !parsed.ok) return null;
  const { run, steps } = lesson.scenes[place];
  const index = steps.findIndex(({ goal }) => goal);
  const task = steps[index];
  const later = parsed.value.scenes[place].steps.slice(index + 1);
  const end = later[0]?.line ?? lesson.scenes[place + 1]?.line ?? Number.POSITIVE_INFINITY;
  const unsolved: Puzzle = {
    lesson,
    task,
    goal: task.goal as PuzzleGoal,
    spelling: spellingOf(lesson.language ?? language),
    // Drop the scenario's source, or a link to the game would give away the solution.
    start: positionAt(runBefore({ ...run, text: undefined }, task.at + 1), task.at),
    solution: null,
    hasFailedSolution: false,
    moral: later.findLast(({ sentence }) => sentence.text !== '')?.sentence ?? null,
    chapter: later.findLast(({ chapter }) => chapter)?.chapter ?? null,
    head: linesOf(lesson.text)
      .slice(0, end - 1)
      .join('\n')
      .trimEnd(),
  };
  const moves = later.flatMap(({ instructions }) =>
    instructions.flatMap((line) => moveOfInstruction(line.instruction) ?? []),
  );
  const game = replay(unsolved, moves);
  if (winOf(unsolved, game) !== null) return { ...unsolved, solution: movesOfGame(game) };
  return { ...unsolved, hasFailedSolution: later.some(({ instructions }) => instructions.length > 0) };
}

/** Compiles a puzzle. Returns null if the scenario has an error or no goal. */
export function puzzleOfText(text: string, language: string): Puzzle | null {
  const lesson = compileLesson(text);
  return lesson.ok ? puzzleOf(lesson.value, language) : null;
}

export const movesOfGame = (game: Game): BoardMove[] => game.map(({ move }) => move);

export const positionOf = ({ start }: Puzzle, game: Game): Position => game.at(-1) ?? start;

/** What the player may do to a single server, besides sending it a write. Only one disk can be wiped per game. */
export const actionsIn = ({ task }: Puzzle, game: Game): readonly ServerAction[] =>
  (task.allows ?? []).filter((action) => action !== 'wipe' || game.every(({ move }) => move.type !== 'wipe'));

/** The game after one more move; null if the puzzle or Raft does not allow that move, or the game has `MAX_MOVES`. */
export function gameAfter(puzzle: Puzzle, game: Game, move: BoardMove): Game | null {
  const position = positionOf(puzzle, game);
  const servers = serversOf(move);
  const isAllowed = move.type === 'talk' || move.type === 'write' || actionsIn(puzzle, game).includes(move.type);
  const areServers = servers[0] !== servers[1] && servers.every((id) => id <= position.hosts.length);
  if (!isAllowed || !areServers || game.length >= MAX_MOVES) return null;
  const played = playMove(position, move, puzzle.spelling);
  return played.ok ? [...game, played.value] : null;
}

/** Plays these moves in order, stopping at a win or at the first move that isn't allowed. */
export function replay(puzzle: Puzzle, moves: readonly (BoardMove | null)[], from: Game = []): Game {
  let game = from;
  for (const move of moves) {
    const longer = move && gameAfter(puzzle, game, move);
    if (longer === null) break;
    game = longer;
  }
  const win = winOf(puzzle, game);
  return win === null ? game : game.slice(0, game.findIndex(({ time }) => time >= win.at) + 1);
}

/**
 * The first safety violation after the puzzle's start that meets its goal, or null. The moves that caused it don't have
 * to match the author's solution.
 */
export function winOf(puzzle: Puzzle, game: Game): Violation | null {
  const { run, time } = positionOf(puzzle, game);
  const { goal, start } = puzzle;
  const violations = findViolations(run, time, SAFETY_PROPERTY_IDS.length);
  return violations.find(({ property, at }) => at > start.time && (goal === 'anything' || property === goal)) ?? null;
}

/** The puzzle's text with a game in place of its solution. */
export const textOfGame = ({ head }: Puzzle, game: Game): string =>
  `${[head, '', ...game.flatMap(({ lines }) => lines)].join('\n').trimEnd()}\n`;

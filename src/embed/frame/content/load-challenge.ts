import { challengeVariantOfSeed } from '../../../content/challenges/variant-numbers';
import { findPuzzle } from '../../../content/puzzles';
import { type PuzzleLink, puzzleAddress } from '../../../store/route';
import type { EmbedContent, EmbedContentOptions } from './embed-content-types';

const PUZZLE = 'puzzle-';

/** Adds a puzzle to the content. No run is needed, because the board opens the puzzle's run itself. */
export const withPuzzle = (content: EmbedContent, puzzle: PuzzleLink, text?: string): EmbedContent => ({
  ...content,
  time: 0,
  challenge: { id: PUZZLE + puzzle.puzzle, variant: 1, address: puzzleAddress(puzzle), puzzle, text },
});

/** Loads a challenge, a level, a puzzle, or a code exercise. Its texts and components load later. */
export async function fetchEmbedChallenge(
  plain: EmbedContent,
  id: string,
  { seed, code }: EmbedContentOptions,
): Promise<EmbedContent> {
  if (id.startsWith('server-')) return fetchLevel(plain, id);
  if (id.startsWith(PUZZLE)) {
    const entry = findPuzzle(id.slice(PUZZLE.length));
    return entry === null ? { ...plain, fault: 'challenge' } : withPuzzle(plain, { puzzle: entry.id });
  }
  if (id.startsWith('write-')) return fetchExercise(plain, id, code);
  const [{ findChallenge }, { challengeInstanceOf }] = await Promise.all([
    import('../../../content/challenges/catalog'),
    import('../../../content/challenges/challenge-builders'),
  ]);
  const entry = findChallenge(id);
  if (entry === null) return { ...plain, fault: 'challenge' };
  const [found, { createChallengePlayer: createPlayer }] = await Promise.all([
    entry.load(),
    import('../../../activities/challenge/challenge-player'),
  ]);
  const variant = challengeVariantOfSeed(seed ?? Math.floor(Math.random() * 2 ** 32));
  const situation = challengeInstanceOf(found, variant);
  const { topic } = entry;
  const { logs, client } = found;
  const { run, instant } = situation;
  const address = `#challenge=${id}&v=${variant}`;
  const challenge = { id, topic, variant, address, logs, client, situation, createPlayer };
  return { ...plain, run, time: instant, challenge };
}

async function fetchLevel(plain: EmbedContent, id: string): Promise<EmbedContent> {
  const { loadLevel } = await import('../../../content/levels/catalog');
  const [level, { createLevelPlayer: createPlayer }] = await Promise.all([
    loadLevel(id),
    import('../../../activities/level/level-player'),
  ]);
  if (level === null) return { ...plain, fault: 'challenge' };
  const challenge = { id, variant: 1, address: `#server=${level.id}`, level, createPlayer };
  return { ...plain, run: level.run, time: level.from, challenge };
}

async function fetchExercise(plain: EmbedContent, id: string, packed: string | null): Promise<EmbedContent> {
  const [{ exerciseOfChallengeId }, { userFunctionDemoRun }, { sourceIn, userFunctionAddress }] = await Promise.all([
    import('../../../user-code/rules/exercises'),
    import('../../../user-code/rules/demo-and-fuzz-runs'),
    import('../../../activities/code-editor/user-function-link'),
  ]);
  const exercise = exerciseOfChallengeId(id);
  if (exercise === null) return { ...plain, fault: 'challenge' };
  const code = packed === null ? null : sourceIn(packed);
  const address = userFunctionAddress(exercise.id, code ?? undefined);
  return { ...plain, run: userFunctionDemoRun(exercise.id), challenge: { id, variant: 1, address, exercise, code } };
}

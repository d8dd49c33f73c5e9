/** Encodes a game's moves for a URL, such as `w1-12-32`. See docs/contributing/internals.md. */
import type { BoardMove } from './board-move';

const LETTERS = { write: 'w', read: 'r', restart: 'c', wipe: 'd' } as const;
const TYPES = Object.keys(LETTERS) as (keyof typeof LETTERS)[];

export const formatMoves = (moves: readonly BoardMove[]): string =>
  moves.map((move) => (move.type === 'talk' ? `${move.from}${move.to}` : LETTERS[move.type] + move.server)).join('-');

function parseMove(code: string): BoardMove | null {
  const [, first, second] = /^([a-z1-9])([1-9])$/.exec(code) ?? [];
  const type = TYPES.find((one) => LETTERS[one] === first);
  if (type !== undefined) return { type, server: Number(second) };
  return Number(first) > 0 ? { type: 'talk', from: Number(first), to: Number(second) } : null;
}

/** Parses a list of moves. Each invalid move becomes null. */
export const parseMoves = (text: string): (BoardMove | null)[] => (text === '' ? [] : text.split('-').map(parseMove));

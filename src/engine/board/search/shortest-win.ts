/** A breadth-first search over the board's moves. */
import type { ServerAction } from '../../scenario-text/scenario-types';
import type { BoardMove } from '../board-move';
import { PositionKeys } from './position-key';
import { quickMove } from './quick-move';
import type { QuickPosition } from './quick-position';

export interface SearchBounds {
  /** The maximum number of positions to examine, including repeats. */
  readonly positions: number;
  readonly moves: number;
  /** The maximum number of writes. There's no limit by default. */
  readonly words?: number;
  readonly reads?: number;
}

export interface SearchProgress {
  /** How many new positions the search has found after one move, after two, and so on. */
  readonly counts: readonly number[];
  /** There's no win within this many moves. */
  readonly covered: number;
}

export interface SearchResult extends SearchProgress {
  readonly way: readonly BoardMove[] | null;
}

interface Node {
  readonly parent: Node | null;
  readonly move: BoardMove;
}

/** How many positions to examine between progress reports. */
const STRIDE = 200;

export function everyMove({ hosts }: QuickPosition, actions: readonly ServerAction[]): BoardMove[] {
  const ids = hosts.map(({ id }) => id);
  return [
    ...ids.map((server): BoardMove => ({ type: 'write', server })),
    ...ids.flatMap((from) => ids.flatMap((to): BoardMove[] => (to === from ? [] : [{ type: 'talk', from, to }]))),
    ...actions.flatMap((type) => ids.map((server) => ({ type, server }))),
  ];
}

/** Searches for the shortest win. `actions` lists the moves that are allowed besides `talk` and `write`. */
export function* shortestWin(
  start: QuickPosition,
  actions: readonly ServerAction[],
  bounds: SearchBounds,
): Generator<SearchProgress, SearchResult, void> {
  const { words = Number.POSITIVE_INFINITY, reads = Number.POSITIVE_INFINITY } = bounds;
  const moves = everyMove(start, actions);
  const isLeft = ({ type }: BoardMove, state: QuickPosition) =>
    type === 'write'
      ? state.words.length < words
      : type === 'read'
        ? state.reads < reads
        : type !== 'wipe' || state.wipes === 0;
  const keys = new PositionKeys(start.origin);
  const keyOf = (state: QuickPosition) =>
    keys.keyOf(state, [state.wipes, bounds.words ? state.words.length : 0, bounds.reads ? state.reads : 0]);
  const seen = new Set([keyOf(start)]);
  // Storing every state would take gigabytes. Neighbors in a layer share most of their moves, so only the states along
  // the latest path are cached.
  const kept: { readonly node: Node; readonly state: QuickPosition }[] = [];
  const stateOf = (node: Node | null, depth: number): QuickPosition => {
    if (node === null) return start;
    if (kept[depth]?.node !== node)
      kept[depth] = { node, state: quickMove(stateOf(node.parent, depth - 1), node.move) as QuickPosition };
    return kept[depth].state;
  };
  const counts: number[] = [];
  let layer: (Node | null)[] = [null];
  let looked = 0;
  for (let covered = 0; covered < bounds.moves; covered++) {
    const next: Node[] = [];
    const progress = () => ({ counts: [...counts, next.length], covered });
    for (const parent of layer) {
      const state = stateOf(parent, covered);
      for (const move of moves) {
        const after = isLeft(move, state) ? quickMove(state, move) : null;
        if (after === null) continue;
        if (seen.size < seen.add(keyOf(after)).size || after.isWon) next.push({ parent, move });
        if (after.isWon) return { ...progress(), way: wayTo({ parent, move }) };
        if (++looked >= bounds.positions) return { ...progress(), way: null };
        if (looked % STRIDE === 0) yield progress();
      }
    }
    counts.push(next.length);
    layer = next;
  }
  return { counts, covered: bounds.moves, way: null };
}

const wayTo = (node: Node | null): BoardMove[] => (node === null ? [] : [...wayTo(node.parent), node.move]);

export { type BoardMove, type Spelling, spellingOf, type TalkKind, talkKindOf } from './board-move';
export { type Harm, harmOf } from './harm';
export { formatMoves, parseMoves } from './move-list-format';
export type { MoveOutcome, Refusal, Replication, Word } from './move-outcome';
export { type Advice, adviceFor } from './next-move';
export { type PlayedMove, type Position, playMove, positionAt, withheldSince } from './position';
export {
  actionsIn,
  byRaftsRules,
  type Game,
  MAX_MOVES,
  type Puzzle,
  positionOf,
  puzzleOf,
  replay,
  textOfGame,
  winOf,
  withMove,
} from './puzzle';

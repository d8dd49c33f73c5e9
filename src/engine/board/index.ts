export { type BoardMove, type Spelling, spellingOf, type TalkKind, talkKindOf, termOfTalk } from './board-move';
export { byRaftsRules, type RaftsGame } from './by-rafts-rules';
export { formatMoves, parseMoves } from './move-list-format';
export type { MoveOutcome, Refusal, Replication, Word } from './move-outcome';
export { type PlayedMove, type Position, playMove, positionAt, withheldSince } from './position';
export * from './puzzle';
export type { Advice } from './search/board-tasks';
export type { SearchBounds, SearchProgress, SearchResult } from './search/shortest-win';
export { type Harm, type PlayedOn, showHarm } from './show-harm';

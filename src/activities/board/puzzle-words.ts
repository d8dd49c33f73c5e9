/** What the board says: one sentence, and a quiet line below it. */
import { actionsIn, type BoardMove, MAX_MOVES, type PlayedMove, positionOf, talkKindOf } from '../../engine/board';
import type { ServerId } from '../../engine/cluster-model';
import type { Sentence } from '../../engine/scenario-text';
import type { ServerHost } from '../../engine/sim';
import { type BoardTexts, serverName } from '../../i18n';
import { plainSentence } from '../../steps/step';
import type { PuzzleState } from './puzzle-state';

export const moveInWords = (move: BoardMove, hosts: readonly ServerHost[], texts: BoardTexts): string =>
  move.type === 'talk'
    ? texts.talk(talkKindOf(hosts[move.from - 1], move.to), move.from, move.to)
    : texts.actions[move.type](move.server);

/** What the gesture will do if she lets go, or what it still needs; null if none has begun. */
export function gestureInWords(
  { from, to }: { readonly from: ServerId | null; readonly to: ServerId | null },
  hosts: readonly ServerHost[],
  texts: BoardTexts,
): string | null {
  if (from === null) return null;
  if (to !== null) return moveInWords({ type: 'talk', from, to }, hosts, texts);
  const kinds = hosts.flatMap(({ id }) => (id === from ? [] : talkKindOf(hosts[from - 1], id)));
  return texts.whom(kinds.includes('ask') ? 'ask' : kinds[0], from);
}

/** How far the stage has played. */
export interface ClipPlace {
  readonly index: number;
  readonly isOver: boolean;
}

/** What came of a move is told only once the stage shows it. */
export function sentenceOf(state: PuzzleState, { index, isOver }: ClipPlace, texts: BoardTexts): Sentence {
  const { puzzle, game, clip, win, pick } = state;
  const told = ({ outcome }: PlayedMove) => plainSentence(texts.outcome(outcome));
  const announced = (played: readonly PlayedMove[], i: number) =>
    plainSentence(moveInWords(played[i].move, (played[i - 1] ?? puzzle.start).hosts, texts));
  if (pick === 'asked') return plainSentence(texts.pick);
  if (pick !== null && win?.again) return isOver ? told(win.again.game[index - 1]) : announced(win.again.game, index);
  if (win !== null && isOver) return plainSentence(texts.harm(win.harm));
  const last = game.at(-1);
  if (last === undefined) return puzzle.task.sentence;
  return !clip.isRewind && clip.steps[index].time < last.time ? announced(game, game.length - 1) : told(last);
}

/** The line below the sentence, before a win. @param guide the move with which the first puzzle teaches the gesture */
export function asideOf(state: PuzzleState, guide: BoardMove | null, isOver: boolean, texts: BoardTexts): string {
  const { puzzle, game, hint } = state;
  const { hosts } = positionOf(puzzle, game);
  if (game.length >= MAX_MOVES) return texts.full(MAX_MOVES);
  if (hint?.type === 'words') return hint.text;
  if (hint !== null) return hint.type === 'move' ? texts.tryMove(moveInWords(hint.move, hosts, texts)) : texts.deadEnd;
  if (guide?.type === 'talk') return texts.firstGesture(serverName(guide.from), serverName(guide.to));
  const outcome = game.at(-1)?.outcome;
  if (isOver && outcome?.type === 'notTaken' && outcome.refusal.type === 'laterTerm')
    return texts.mayStand(outcome.from);
  const hasLogs = !state.clip.steps[0].picture?.without?.includes('logs');
  const canWrite = hasLogs && hosts.some(({ server }) => server.role === 'leader');
  return texts.gesture(canWrite, actionsIn(puzzle, game));
}

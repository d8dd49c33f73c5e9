/** The board's text: a caption and a line of help below it. */
import {
  actionsIn,
  type BoardMove,
  type Game,
  gameAfter,
  MAX_MOVES,
  positionOf,
  talkKindOf,
  termOfTalk,
} from '../../engine/board';
import type { ServerId } from '../../engine/cluster-model';
import type { Sentence } from '../../engine/scenario-text';
import type { ServerHost } from '../../engine/sim';
import { type BoardTexts, serverName } from '../../i18n';
import { plainSentence } from '../../steps/step';
import type { Hint } from './hints';
import type { PuzzleState } from './puzzle-state';

export const moveInWords = (move: BoardMove, hosts: readonly ServerHost[], texts: BoardTexts): string =>
  move.type === 'talk'
    ? texts.talk(
        talkKindOf(hosts[move.from - 1], move.to),
        move.from,
        move.to,
        termOfTalk(hosts[move.from - 1], move.to),
      )
    : texts.actions[move.type](move.server);

/** Describes the move that the gesture would make, or prompts for a target server. Null if no gesture has started. */
export function gestureInWords(
  { from, to }: { readonly from: ServerId | null; readonly to: ServerId | null },
  hosts: readonly ServerHost[],
  texts: BoardTexts,
): string | null {
  if (from === null) return null;
  if (to !== null) return moveInWords({ type: 'talk', from, to }, hosts, texts);
  const host = hosts[from - 1];
  const { role, currentTerm } = host.server;
  if (role === 'leader') return texts.whom.send(from, currentTerm);
  const others = hosts.flatMap(({ id }) => (id === from ? [] : id));
  const open = others.filter((id) => talkKindOf(host, id) === 'ask');
  if (open.length === 0) return texts.whom.stand(from, currentTerm + 1);
  return texts.whom.ask(from, currentTerm, open.length < others.length ? open : null);
}

/** How far the stage has played. */
export interface ClipPlace {
  readonly index: number;
  readonly isOver: boolean;
}

/** The caption. It doesn't reveal a move's outcome until the stage has shown it. */
export function sentenceOf(state: PuzzleState, { index, isOver }: ClipPlace, texts: BoardTexts): Sentence {
  const { puzzle, clip, win, pick } = state;
  if (pick === 'asked') return plainSentence(texts.pick);
  if (win !== null && pick === null && isOver) return plainSentence(texts.harm(win.harm));
  const played = playedIn(state);
  if (played.length === 0) return puzzle.task.sentence;
  const next = clip.isRewind ? -1 : played.findIndex(({ time }) => time > clip.steps[index].time);
  if (next < 0) return plainSentence(texts.outcome(played[played.length - 1].outcome));
  const before = played[next - 1] ?? puzzle.start;
  return plainSentence(moveInWords(played[next].move, before.hosts, texts));
}

/** The game on stage: either the player's own or its replay with all rules on. */
const playedIn = ({ game, win, pick }: PuzzleState): Game =>
  typeof pick === 'number' && win?.again ? win.again.game : game;

/** The outcome of each move that the stage has played so far. */
export const movesShown = (state: PuzzleState, { index }: ClipPlace, texts: BoardTexts): string[] =>
  playedIn(state).flatMap(({ time, outcome }) => (time <= state.clip.steps[index].time ? texts.outcome(outcome) : []));

/** Explains why a suggested move helps if it will be rejected but passes on a term. Empty for any other move. */
function purposeOf(move: BoardMove, { puzzle, game }: PuzzleState, texts: BoardTexts): string {
  const outcome = gameAfter(puzzle, game, move)?.at(-1)?.outcome;
  if (outcome?.type !== 'noVote' && outcome?.type !== 'notTaken') return '';
  const { refusal, term } = outcome;
  const [from, to] = [serverName(outcome.from), serverName(outcome.to)];
  if (refusal.type === 'laterTerm') return texts.learnsTerm(from, to, refusal.term);
  return outcome.type === 'noVote' && refusal.type !== 'silent' ? texts.raisesTerm(to, term) : '';
}

function hintInWords(hint: Hint, state: PuzzleState, texts: BoardTexts): string {
  switch (hint.type) {
    case 'words':
      return hint.text;
    case 'distance':
      return texts.distance(hint.moves);
    case 'move':
      return texts.tryMove(
        moveInWords(hint.move, positionOf(state.puzzle, state.game).hosts, texts),
        purposeOf(hint.move, state, texts),
      );
    case 'none':
      return texts.noWin(hint.covered);
    default:
      return texts[hint.type];
  }
}

/**
 * The line of help below the caption, until the player wins.
 *
 * @param guide the move that the first puzzle suggests to teach the gesture
 */
export function asideOf(state: PuzzleState, guide: BoardMove | null, isOver: boolean, texts: BoardTexts): string {
  const { puzzle, game, hint } = state;
  const { hosts } = positionOf(puzzle, game);
  if (game.length >= MAX_MOVES) return texts.full(MAX_MOVES);
  if (hint !== null) return hintInWords(hint, state, texts);
  if (guide?.type === 'talk') return texts.firstGesture(serverName(guide.from), serverName(guide.to));
  const outcome = game.at(-1)?.outcome;
  if (isOver && outcome?.type === 'notTaken' && outcome.refusal.type === 'laterTerm')
    return texts.mayStand(outcome.from);
  const hasLogs = !state.clip.steps[0].picture?.without?.includes('logs');
  const canWrite = hasLogs && hosts.some(({ server }) => server.role === 'leader');
  return texts.gesture(canWrite, actionsIn(puzzle, game));
}

/** The order of a step's moves, wins, and step-downs, which a caption tells and a scenario must therefore keep. */
import { type Change, isFaultOrRepair } from '../../outline/run-changes';
import type { Transition } from '../../sim';

type Standing = { readonly role: string; readonly status: string };

/** Moves on links all count as one, because a line can stand for several of them. */
const moveOf = (id?: number | null, before?: Standing | null, after?: Standing | null): string =>
  before?.status === after?.status ? 'move' : `move ${id} ${after?.status}`;

const turnOf = (id: number, before: Standing, after: Standing, term: number): string[] =>
  (before.role === 'leader') === (after.role === 'leader')
    ? []
    : [after.role === 'leader' ? `win ${term}` : `down ${id}`];

export function turnsOfTransition({ action, server, before, after }: Transition): string[] {
  if (action !== null && isFaultOrRepair(action)) return [moveOf(server, before, after)];
  return server && before && after ? turnOf(server, before, after, after.currentTerm) : [];
}

function turnsOfChange({ origin, server }: Change): string[] {
  if (origin?.type === 'action') return [moveOf(server?.id, server?.before, server?.after)];
  return server ? turnOf(server.id, server.before, server.after, server.after.term) : [];
}

const isMove = (turn: string) => turn.startsWith('move');

export const isTurn = (change: Change): boolean => !turnsOfChange(change).every(isMove);

/** Between two moves, it makes no difference to the story just when a leader steps down. */
function storyOf(turns: readonly string[]): string {
  const groups: string[][] = [];
  for (const [i, turn] of turns.entries()) {
    if (i === 0 || isMove(turn) !== isMove(turns[i - 1])) groups.push([]);
    groups[groups.length - 1].push(turn);
  }
  const isWin = (turn: string) => turn.startsWith('win');
  return groups
    .map((group) => [...group.filter(isWin), ...new Set(group.filter((one) => !isWin(one)).sort())])
    .join('|');
}

export const keepsOrder = (turns: readonly string[], changes: readonly Change[]): boolean =>
  storyOf(turns) === storyOf(changes.toSorted((a, b) => a.at - b.at).flatMap(turnsOfChange));

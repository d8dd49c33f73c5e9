/** The order of a step's moves, wins, and step-downs, which a caption tells and a scenario must therefore keep. */
import { type Change, isFaultOrRepair } from '../../outline/run-changes';
import type { Transition } from '../../sim';

const MOVE = 'move';

const turnOf = (id: number, was: string, is: string, term: number): string[] =>
  (was === 'leader') === (is === 'leader') ? [] : [is === 'leader' ? `win ${term}` : `down ${id}`];

export function turnsOfTransition({ action, server, before, after }: Transition): string[] {
  if (action !== null && isFaultOrRepair(action)) return [MOVE];
  return server && before && after ? turnOf(server, before.role, after.role, after.currentTerm) : [];
}

const turnsOfChange = ({ origin, server }: Change): string[] =>
  origin?.type === 'action'
    ? [MOVE]
    : server
      ? turnOf(server.id, server.before.role, server.after.role, server.after.term)
      : [];

export const isTurn = (change: Change): boolean => turnsOfChange(change).some((turn) => turn !== MOVE);

/** Between two moves, it makes no difference to the story just when a leader steps down. */
const storyOf = (turns: readonly string[]): string =>
  turns
    .join()
    .split(/(?:,?move,?)+/)
    .map((part) => {
      const between = part.split(',');
      return [
        ...between.filter((one) => one.startsWith('win')),
        ...between.filter((one) => one.startsWith('down')).sort(),
      ];
    })
    .join('|');

export const keepsOrder = (turns: readonly string[], changes: readonly Change[]): boolean =>
  storyOf(turns) === storyOf(changes.toSorted((a, b) => a.at - b.at).flatMap(turnsOfChange));

/** Makes the moves of `src/steps/cluster-actions.ts` on the store's cluster. */
import { type ClusterMove, clusterMovesAt } from '../../steps/cluster-actions';
import type { AppStore } from '../app-store';
import { addMember } from './protocol-commands';
import { sendByHand } from './send-by-hand';

export function clusterMovesOf(store: AppStore, value?: string): ClusterMove[] {
  const { session, view } = store.getState();
  const selected = view.selection?.type === 'server' ? view.selection.id : null;
  return clusterMovesAt(session.trace, store.frameToMove(), { selected, value, clientFor: () => session.client });
}

export function makeMove(store: AppStore, { actions, target }: ClusterMove): void {
  const [first] = actions;
  if (first.type === 'clientRequest' || first.type === 'submit')
    sendByHand(store, first.operation, typeof target === 'number' ? target : null);
  else if (first.type === 'addServer') addMember({ store }, first);
  else if (actions.length === 1) store.act(first);
  else store.actTogether(actions);
}

/** The command that needs the same permission as this move, in an embed. */
export const commandOfMove = ({ name }: ClusterMove) =>
  name === 'write' || name === 'addServer' ? name : name === 'crash' || name === 'restart' ? 'crash' : 'heal';

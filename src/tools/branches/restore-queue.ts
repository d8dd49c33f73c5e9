import type { AppStore, QueuedAction, WaitingAction } from '../../store';
import { waitingJoin } from '../../store/commands/protocol-commands';
import { waitingRequest } from '../../store/commands/send-by-hand';

/** Turns stored actions back into ones that can wait for a leader. */
export const restoreQueue = (store: AppStore, queue: readonly QueuedAction[]): WaitingAction[] =>
  queue.map(({ at, group, operation, client = 1, server }) => ({
    at,
    group,
    ...(operation ? waitingRequest(store, { client, operation, server }) : waitingJoin({ store }, Number(server))),
  }));

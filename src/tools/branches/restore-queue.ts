import type { AppStore, QueuedAction } from '../../store';
import { uiCommandContextOf } from '../../store/commands/command-hooks';
import { waitingJoin } from '../../store/commands/protocol-commands';
import { waitingRequest } from '../../store/commands/send-by-hand';

/** Makes stored actions wait for a leader again. */
export function restoreQueue(store: AppStore, queue: readonly QueuedAction[]): void {
  const waiting = queue.map(({ at, group, operation, client = 1, server }) => ({
    at,
    group,
    ...(operation
      ? waitingRequest(store, { client, operation, server })
      : waitingJoin(uiCommandContextOf(store), Number(server))),
  }));
  store.restoreWaiting(waiting);
}

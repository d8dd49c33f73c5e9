/** Sends the reader's writes and reads. */
import type { Operation, ServerId } from '../../engine/cluster-model';
import { allMessagesInFlight } from '../../engine/sim';
import { requestByHand } from '../../steps/requests-by-hand';
import type { AppStore } from '../app-store';

/** Sends a request. If an earlier one still looks for a leader, that one goes first, or it would win later. */
export function sendByHand(store: AppStore, operation: Operation, chosen: ServerId | null = null): boolean {
  const { session, view, playback } = store.getState();
  const { client } = view;
  const request = requestByHand(session.trace, store.frame(), client, operation, chosen);
  const { pending = [], interval } = store.frame().clients[client - 1] ?? {};
  const waiting = pending.at(-1);
  const to = request.type === 'clientRequest' && request.once ? request.to : null;
  if (to === null || interval !== 0 || waiting === undefined || waiting.once || waiting.target === to)
    return store.act(request).ok;
  const newest = () =>
    allMessagesInFlight(store.cluster())
      .filter(({ packet }) => packet.type === 'ClientRequest')
      .reduce((a, b) => (b.key > a.key ? b : a));
  const resumes = !playback.playing && !store.isHeld();
  if (resumes) store.hold();
  const first = store.act({ type: 'retryRequest', client, to }).ok ? newest() : null;
  const isSent = store.act(request, first !== null).ok;
  if (isSent && first !== null && newest().arrivesAt <= first.arrivesAt)
    store.act({ type: 'deliver', message: first.key }, true);
  if (resumes) store.play();
  return isSent;
}

/** A read goes through the log, unless leaders answer without a check: that switch is about reads that bypass it. */
export const plainRead = (store: AppStore, key: string): Operation =>
  store.frame().options.off.includes('readLocal') ? { type: 'read', key, mode: 'readIndex' } : { type: 'get', key };

/** Reads the key of the last request. `isLocal`: the server answers from its own copy. */
export function readByHand(store: AppStore, chosen: ServerId | null, isLocal = false): void {
  const last = store.frame().clients[store.getState().view.client - 1];
  const { key = 'x' } = ((last?.pending.at(-1) ?? last?.recent.at(-1))?.operation ?? {}) as Partial<Operation>;
  sendByHand(store, isLocal ? { type: 'read', key, mode: 'stale' } : plainRead(store, key), chosen);
}

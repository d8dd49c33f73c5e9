/** Sends the reader's writes and reads. */
import type { Operation, ServerId } from '../../engine/cluster-model';
import { allMessagesInFlight } from '../../engine/sim';
import { logIndexOfOperation } from '../../engine/trace/operation-index';
import { protocolSupportsAction } from '../../engine/trace/supported-actions';
import { requestByHand, valuesWrittenIn } from '../../steps/requests-by-hand';
import type { AppState, QueuedRequest } from '../app-state';
import type { AppStore } from '../app-store';
import { hasRunningLeader } from '../store-internals';

/**
 * Sends a request to the chosen server, or else to the leader. Each open request retries on its own timer, so several
 * would reach a new leader in any order. Those behind the first therefore wait in a queue, and follow it one by one.
 */
export function sendByHand(store: AppStore, operation: Operation, chosen: ServerId | null = null): boolean {
  const { queued, client } = store.getState().view;
  const request = { client, operation, chosen };
  // A stale read needs no leader.
  const isLocal = operation.type === 'read' && operation.mode === 'stale';
  if (isLocal || (queued.length === 0 && !isBlocked(store, client))) return send(store, request);
  store.setQueued([...queued, request]);
  store.notify({ type: 'queued', count: queued.length + 1 });
  if (queued.length === 0) drainQueue(store);
  return true;
}

/** Whether a client's request still looks for a leader, and there is none to send the next request to. */
function isBlocked(store: AppStore, client: number): boolean {
  const frame = store.frame();
  const { pending = [], interval } = frame.clients[client - 1] ?? {};
  const seeks = interval === 0 && pending.some(({ once, pinned }) => !once && !pinned);
  const { kit } = store.getState().session.trace;
  return seeks && !hasRunningLeader(frame) && protocolSupportsAction(kit, 'retryRequest');
}

const requestsInFlight = (store: AppStore) =>
  allMessagesInFlight(store.cluster()).filter(({ packet }) => packet.type === 'ClientRequest');

function drainQueue(store: AppStore): void {
  const actions = () => store.getState().session.run.actions;
  const lastRequest = () => actions().findLast(({ action }) => action.type === 'clientRequest');
  let ahead = lastRequest();
  const update = (queued: readonly QueuedRequest[]) => {
    store.setQueued(queued);
    if (queued.length === 0) for (const stop of stops) stop();
  };
  const sendNext = () => {
    const [next, ...rest] = store.getState().view.queued;
    // Acting in the past would replace what the reader has done since.
    const isPast = (actions().at(-1)?.at ?? 0) > store.time();
    if (next === undefined || isPast || isBlocked(store, next.client) || requestsInFlight(store).length > 0) return;
    update(rest);
    send(store, next);
    ahead = lastRequest();
  };
  const stops = [
    store.subscribeTransition(() => queueMicrotask(sendNext)),
    // Undo, or another cluster, takes away the request that the queue waits behind.
    store.subscribe(({ session }, before) => {
      if (session.run !== before.session.run && !actions().some((one) => one === ahead)) update([]);
    }),
  ];
}

/** Sends a request now. If an earlier one still looks for a leader, that one goes first, or it would win later. */
function send(store: AppStore, { client, operation, chosen }: QueuedRequest): boolean {
  const { session, playback } = store.getState();
  const request = requestByHand(session.trace, store.frame(), client, operation, chosen);
  const { pending = [], interval } = store.frame().clients[client - 1] ?? {};
  const waiting = pending.at(-1);
  const to = request.type === 'clientRequest' && request.once ? request.to : null;
  const isBehind = to !== null && interval === 0 && waiting !== undefined && !waiting.once;
  if (!isBehind || logIndexOfOperation(store.frame().servers[to - 1].log, client, waiting.serial) > 0)
    return store.act(request).ok;
  const newest = () => requestsInFlight(store).reduce((a, b) => (b.key > a.key ? b : a));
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

/** The values that the reader has written so far, including those in the queue. */
export const valuesByHand = ({ session, view }: AppState): string[] => [
  ...valuesWrittenIn(session.trace.run),
  ...view.queued.flatMap(({ operation }) => (operation.type === 'put' ? operation.value : [])),
];

/** Sends the reader's writes and reads. */
import { type Operation, READ_MODES, type ServerId } from '../../engine/cluster-model';
import { type Action, allMessagesInFlight } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { logIndexOfOperation } from '../../engine/trace/operation-index';
import { protocolSupportsAction } from '../../engine/trace/supported-actions';
import { requestByHand, valuesWrittenIn } from '../../steps/requests-by-hand';
import type { AppState } from '../app-state';
import type { AppStore } from '../app-store';
import { hasRunningLeader } from '../store-internals';
import { waitingRequests } from '../waiting-actions';

/**
 * Sends a request to the chosen server, or to the leader by default. Each pending request retries on its own timer, so
 * several of them could reach a new leader in any order. To prevent that, requests made while an earlier one waits for
 * a leader are queued and then sent one at a time.
 */
export function sendByHand(store: AppStore, operation: Operation, chosen: ServerId | null = null): boolean {
  const { client } = store.getState().session;
  const queued = waitingRequests(store.getState()).filter(({ at }) => at <= store.time());
  const request = { client, operation, server: chosen };
  // A stale read needs no leader.
  const isLocal = operation.type === 'read' && operation.mode === 'stale';
  if (isLocal || (queued.length === 0 && !isBlocked(store, client))) return send(store, request);
  store.actWhenReady(waitingRequest(store, request));
  store.notify({ type: 'queued', count: queued.length + 1 });
  return true;
}

/** Whether the selected client can send this request now. */
export function canSendByHand(store: AppStore, operation: Operation, chosen: ServerId | null = null): boolean {
  const { trace, client } = store.getState().session;
  return store.refusal(requestByHand(trace, store.frameToMove(), client, operation, chosen)) === null;
}

export const waitingRequest = (store: AppStore, request: Request) => ({
  ...request,
  isReady: () => !isBlocked(store, request.client) && requestsInFlight(store).length === 0,
  perform: () => send(store, request, 'waited'),
});

/** Whether a client has a request that's still looking for a leader, and there's no leader to send the next one to. */
function isBlocked(store: AppStore, client: number): boolean {
  const frame = store.frame();
  const { pending = [], interval } = frame.clients[client - 1] ?? {};
  const seeks = interval === 0 && pending.some(({ once, pinned }) => !once && !pinned);
  const { kit } = store.getState().session.trace;
  return seeks && !hasRunningLeader(frame) && protocolSupportsAction(kit, 'retryRequest');
}

const requestsInFlight = (store: AppStore) =>
  allMessagesInFlight(store.cluster()).filter(({ packet }) => packet.type === 'ClientRequest');

interface Request {
  readonly client: number;
  readonly operation: Operation;
  readonly server: ServerId | null;
}

/**
 * Sends a request now. If it goes to a leader while an earlier request is still looking for one, the earlier request is
 * sent first, so that it can't overwrite this one later.
 */
function send(store: AppStore, { client, operation, server }: Request, sequel?: 'waited'): boolean {
  const { session } = store.getState();
  const request = requestByHand(session.trace, store.frameToMove(), client, operation, server);
  if (request.type === 'submit') return submitInOrder(store, request, sequel);
  const to = request.type === 'clientRequest' && request.once ? request.to : null;
  const [retry] = to === null ? [] : retryOfEarlier(store, client, to);
  if (retry === undefined) return store.act(request, { sequel }).ok;
  const [second, first] = allMessagesInFlight(store.clusterAfter([retry, request])).sort((a, b) => b.key - a.key);
  const hurry: Action[] = first && second.arrivesAt <= first.arrivesAt ? [{ type: 'deliver', message: first.key }] : [];
  return store.act(request, { setUp: [retry, ...hurry], sequel }).ok;
}

/** Sends a client's last request to this leader, if that request is still looking for one. */
function retryOfEarlier(store: AppStore, client: number, to: ServerId): Action[] {
  const { clients, servers } = store.frame();
  const { pending = [], interval } = clients[client - 1] ?? {};
  const waiting = pending.at(-1);
  const seeks = interval === 0 && waiting !== undefined && !waiting.once;
  const isMissing = seeks && logIndexOfOperation(servers[to - 1].log, client, waiting.serial) <= 0;
  return isMissing ? [{ type: 'retryRequest', client, to }] : [];
}

type Submit = Extract<Action, { type: 'submit' }>;

/** Pauses and hands a request to a leader at once. Earlier requests reach the leader first, even the queued ones. */
export function submitByHand(store: AppStore, submit: Submit): void {
  store.finishExchange();
  store.hold();
  const queued = waitingRequests(store.getState()).filter(({ at }) => at <= store.time());
  if (queued.length > 0) store.restoreWaiting(store.getState().session.waiting.filter((one) => !queued.includes(one)));
  for (const { perform } of queued) perform();
  submitInOrder(store, submit);
}

function submitInOrder(store: AppStore, submit: Submit, sequel?: 'waited'): boolean {
  // A request in flight may arrive during the exchange that's playing.
  store.finishExchange();
  const retry = retryOfEarlier(store, store.getState().session.client, submit.server);
  const deliveries = allMessagesInFlight(store.clusterAfter(retry))
    .filter(({ packet, dropReason }) => packet.type === 'ClientRequest' && packet.to === submit.server && !dropReason)
    .sort((a, b) => a.key - b.key)
    .map(({ key }): Action => ({ type: 'deliver', message: key }));
  return store.act(submit, { setUp: [...retry, ...deliveries], sequel }).ok;
}

/** Reads go through the log like a write, or use one of the faster modes. */
export const READ_MODE_CHOICES = ['log', ...READ_MODES] as const;
export type ReadModeChoice = (typeof READ_MODE_CHOICES)[number];

/** Reads normally go through the log, but the `readLocal` switch only affects reads that bypass it. */
export const usualReadMode = ({ options }: Frame): ReadModeChoice =>
  options.off.includes('readLocal') ? 'readIndex' : 'log';

export const readOf = (key: string, mode: ReadModeChoice): Operation =>
  mode === 'log' ? { type: 'get', key } : { type: 'read', key, mode };

/** Reads the `typed` key, or else the key of the selected client's last request, or else x. */
export function readByHand(
  store: AppStore,
  chosen: ServerId | null,
  mode = usualReadMode(store.frame()),
  typed?: string,
): void {
  const last = store.frame().clients[store.getState().session.client - 1];
  const { key = 'x' } = ((last?.pending.at(-1) ?? last?.recent.at(-1))?.operation ?? {}) as Partial<Operation>;
  sendByHand(store, readOf(typed ?? key, mode), chosen);
}

/** The values in the run's initial logs and those written by hand, including writes that are still queued. */
export const valuesByHand = ({ session }: AppState): string[] => [
  ...valuesWrittenIn(session.trace.run),
  ...session.waiting.flatMap(({ operation }) => (operation?.type === 'put' ? operation.value : [])),
];

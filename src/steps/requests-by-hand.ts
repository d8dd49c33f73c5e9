/** What the reader sends as a client. */
import type { Operation, ServerId } from '../engine/cluster-model';
import type { Action, AnyRun, Run } from '../engine/sim';
import type { Frame } from '../engine/trace/frame-types';
import { protocolSupportsAction } from '../engine/trace/supported-actions';
import type { Trace } from '../engine/trace/trace-types';
import { leaderWhoseIndexesAreShown } from '../picture/primitives/geometry';

/**
 * Whom a client asks if the reader names nobody. Null: it finds out by itself, and begins with whoever answered last. If
 * none has, or that server no longer leads, the reader means the leader in the picture.
 */
export function defaultRequestReceiver({ clients, servers }: Frame, client: number): ServerId | null {
  const last = clients[client - 1]?.leader ?? null;
  if (last !== null && servers[last - 1].status !== 'crashed' && servers[last - 1].role === 'leader') return null;
  return leaderWhoseIndexesAreShown(servers, null)?.id ?? null;
}

/**
 * A request to a server that leads is sent once. A retry would bring a write back that the reader has just seen lost, so
 * sending it again is her choice, where the protocol offers that.
 *
 * @param chosen null: the client chooses
 */
export function requestByHand(
  { kit }: Trace,
  frame: Frame,
  client: number,
  operation: Operation,
  chosen: ServerId | null = null,
): Action {
  const to = chosen ?? defaultRequestReceiver(frame, client);
  const receiver = frame.servers[(to ?? frame.clients[client - 1]?.leader ?? 0) - 1];
  const leads = receiver?.role === 'leader' && receiver.status !== 'crashed';
  if (leads && protocolSupportsAction(kit, 'retryRequest'))
    return { type: 'clientRequest', client, operation, to: receiver.id, once: true };
  return { type: 'clientRequest', client, operation, to };
}

/** The values that a run begins with, and those that were sent by hand. */
export function valuesWrittenIn(run: AnyRun): string[] {
  const { actions, config } = run as Run;
  const sent = actions.flatMap(({ action }) => (action.type === 'clientRequest' ? action.operation : []));
  const given = config.initial?.flatMap(({ commands = [] }) => commands) ?? [];
  return [...given, ...sent].flatMap((one) => (one?.type === 'put' ? one.value : []));
}

/** The first number from `least` on that is none of these values. */
export function unusedNumber(used: readonly string[], least: number): string {
  let number = least;
  while (used.includes(String(number))) number++;
  return String(number);
}

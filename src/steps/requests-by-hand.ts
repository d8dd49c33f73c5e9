/** Builds the requests that the reader sends as a client. */
import type { Operation, ServerId } from '../engine/cluster-model';
import type { Action, AnyRun, Run } from '../engine/sim';
import type { Frame } from '../engine/trace/frame-types';
import { protocolSupportsAction } from '../engine/trace/supported-actions';
import type { Trace } from '../engine/trace/trace-types';
import { leaderWhoseIndexesAreShown } from '../picture/primitives/geometry';

/**
 * The server to contact when the reader doesn't pick one. Returns null if the client's last known leader hasn't crashed
 * and still considers itself the leader. Otherwise, it returns the leader with the highest term, if there is one.
 *
 * A request that names a server waits for that server even if it crashes. So if the protocol doesn't let the reader
 * retry by hand, this always returns null, and the client finds the leader itself.
 */
export function defaultRequestReceiver({ kit }: Trace, { clients, servers }: Frame, client: number): ServerId | null {
  if (!protocolSupportsAction(kit, 'retryRequest')) return null;
  const last = clients[client - 1]?.leader ?? null;
  if (last !== null && servers[last - 1].status !== 'crashed' && servers[last - 1].role === 'leader') return null;
  return leaderWhoseIndexesAreShown(servers, null)?.id ?? null;
}

/**
 * The action for a request from the reader. If the protocol lets the reader retry by hand, a request to a leader is
 * sent only once, because an automatic retry would bring back a write that the reader just watched get lost. If
 * `chosen` is null, `defaultRequestReceiver` picks the server or leaves that to the client.
 */
export function requestByHand(
  trace: Trace,
  frame: Frame,
  client: number,
  operation: Operation,
  chosen: ServerId | null = null,
): Action {
  const to = chosen ?? defaultRequestReceiver(trace, frame, client);
  const receiver = frame.servers[(to ?? frame.clients[client - 1]?.leader ?? 0) - 1];
  const leads = receiver?.role === 'leader' && receiver.status !== 'crashed';
  if (!leads || !protocolSupportsAction(trace.kit, 'retryRequest'))
    return { type: 'clientRequest', client, operation, to };
  // While the reader directs the cluster, a request left in flight would be lost if they crashed the leader next.
  if (frame.isByHand && client === 1 && operation.type === 'put')
    return { type: 'submit', server: receiver.id, operation };
  return { type: 'clientRequest', client, operation, to: receiver.id, once: true };
}

/** The reader's writes all go to one key, so that each server shows the latest. */
export const putX = (value: string): Operation => ({ type: 'put', key: 'x', value });

/** The values that a run begins with, and those that were sent by hand. */
export function valuesWrittenIn(run: AnyRun): string[] {
  const { actions, config } = run as Run;
  const sent = actions.flatMap(({ action }) => ('operation' in action ? action.operation : []));
  const given = config.initial?.flatMap(({ commands = [] }) => commands) ?? [];
  return [...given, ...sent].flatMap((one) => (one?.type === 'put' ? one.value : []));
}

/** The smallest number, starting from `least`, that isn't among the `used` values. */
export function unusedNumber(used: readonly string[], least: number): string {
  let number = least;
  while (used.includes(String(number))) number++;
  return String(number);
}

/** A value that hasn't been written yet. It's one of the `words` if the cluster holds words, and otherwise a number. */
export function unusedValue(
  used: readonly string[],
  words: readonly string[],
  isInWords = used.some((value) => /^\p{L}{2,}$/u.test(value)),
): string {
  // The digits are shuffled, so that a value isn't mistaken for an index.
  return [...(isInWords ? words : []), ...'8359271460'].find((one) => !used.includes(one)) ?? unusedNumber(used, 10);
}

/**
 * Subscribes to server-sent events, and reconnects after any failure. `EventSource` isn't enough, because it gives up
 * after a 502, can't tell that from a 404, and doesn't notice a connection that has died silently.
 */

/** The interval of the server's keepalive, in milliseconds. Some networks close silent connections. */
export const SSE_KEEPALIVE_MS = 15_000;

/**
 * `away` means that the server is unavailable, `gone` that it has no such stream, and `busy` that it isn't accepting
 * more clients right now.
 */
export type DisconnectReason = 'away' | 'gone' | 'busy';

const REASON_OF_STATUS: Readonly<Record<number, DisconnectReason>> = { 404: 'gone', 429: 'busy' };
const RETRY_AFTER: Readonly<Record<DisconnectReason, number>> = { away: 1000, gone: 5000, busy: 2000 };

/** Calls `onMessage` with the JSON of each event, and `onBytes` whenever anything arrives, until the stream ends. */
export async function readServerSentEvents<Message>(
  { body }: Response,
  onMessage: (message: Message) => void,
  onBytes?: () => void,
): Promise<void> {
  if (body === null) return;
  const reader = body.getReader();
  const decoder = new TextDecoder();
  let rest = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    onBytes?.();
    const events = (rest + decoder.decode(part.value, { stream: true })).split('\n\n');
    rest = events.pop() ?? '';
    for (const event of events) {
      const data = /^data: (.*)$/m.exec(event)?.[1];
      if (data !== undefined) onMessage(JSON.parse(data));
    }
  }
}

export interface EventStream {
  reconnect(): void;
  close(): void;
}

export function subscribeToEventStream<Message>(
  address: string,
  onMessage: (message: Message) => void,
  onDisconnect: (why: DisconnectReason) => void,
): EventStream {
  let request: AbortController | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const close = () => {
    clearTimeout(timer);
    request?.abort();
  };
  const retry = (why: DisconnectReason) => {
    close();
    timer = setTimeout(reconnect, RETRY_AFTER[why]);
    onDisconnect(why);
  };
  const expectHeartbeat = () => {
    clearTimeout(timer);
    timer = setTimeout(() => retry('away'), 1.5 * SSE_KEEPALIVE_MS);
  };
  const reconnect = async () => {
    close();
    request = new AbortController();
    const { signal } = request;
    expectHeartbeat();
    const headers = { Accept: 'text/event-stream' };
    const response = await fetch(address, { signal, headers, cache: 'no-store' }).catch(() => null);
    if (response?.ok && !signal.aborted)
      await readServerSentEvents(response, onMessage, expectHeartbeat).catch(() => undefined);
    if (!signal.aborted) retry(REASON_OF_STATUS[response?.status ?? 0] ?? 'away');
  };
  reconnect();
  return { reconnect, close };
}

/**
 * Subscribes to server-sent events, and reconnects after any failure. `EventSource` isn't enough, because it gives up
 * after a 502, can't tell that from a 404, and doesn't notice a connection that has died silently. If a
 * proxy holds the events back, this falls back to long polling.
 */

/** The interval of the server's keepalive, in milliseconds. Some networks close silent connections. */
export const SSE_KEEPALIVE_MS = 15_000;

/** The server sends its first event at once and each event whole, so a longer wait suggests a proxy that buffers. */
export const BUFFERING_SUSPECTED_MS = 2000;

/** The pause between two polls, which limits their rate while the state keeps changing. */
const POLL_PAUSE_MS = 150;

/** The answer to a poll. The next poll sends `version` back as `seen`, and the server waits for a different one. */
export interface PolledState<Message> {
  readonly version: string;
  readonly message: Message;
}

/**
 * `away` means that the server is unavailable, `gone` that it has no such stream, and `busy` that it isn't accepting
 * more clients right now.
 */
export type DisconnectReason = 'away' | 'gone' | 'busy';

const REASON_OF_STATUS: Readonly<Record<number, DisconnectReason>> = { 404: 'gone', 429: 'busy' };
const RETRY_AFTER: Readonly<Record<DisconnectReason, number>> = { away: 1000, gone: 5000, busy: 2000 };

/**
 * Calls `onMessage` with the JSON of each event, until the stream ends. Whenever anything arrives, it tells `onBytes`
 * whether the stream has stopped in the middle of an event.
 */
export async function readServerSentEvents<Message>(
  { body }: Response,
  onMessage: (message: Message) => void,
  onBytes?: (isMidEvent: boolean) => void,
): Promise<void> {
  if (body === null) return;
  const reader = body.getReader();
  const decoder = new TextDecoder();
  let rest = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const events = (rest + decoder.decode(part.value, { stream: true })).split('\n\n');
    rest = events.pop() ?? '';
    onBytes?.(rest !== '');
    for (const event of events) {
      // A regular expression's `.` and `$` would also end a line at U+2028, which JSON doesn't escape.
      const data = /(?:^|\n)data: ([^\r\n]*)/.exec(event)?.[1];
      if (data !== undefined) onMessage(JSON.parse(data));
    }
  }
}

export interface EventStream {
  reconnect(): void;
  close(): void;
}

/** Posts JSON. Rejects after `timeoutMs`, because a request can hang for minutes on a bad network. */
export function postWithin(timeoutMs: number, address: string, value: unknown): Promise<Response> {
  const request = new AbortController();
  const timer = setTimeout(() => request.abort(), timeoutMs);
  const init = { method: 'POST', body: JSON.stringify(value), signal: request.signal };
  return fetch(address, init).finally(() => clearTimeout(timer));
}

export function subscribeToEventStream<Message>(
  address: string,
  onMessage: (message: Message) => void,
  onDisconnect: (why: DisconnectReason) => void,
): EventStream & { isPolling(): boolean } {
  let isPolling = false;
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
  const unlessHeardWithin = (milliseconds: number, giveUp: () => void) => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      // Polling works on every network, so there's no reason to go back to the stream.
      isPolling = true;
      giveUp();
    }, milliseconds);
  };
  const expectEvent = () => unlessHeardWithin(BUFFERING_SUSPECTED_MS, reconnect);
  const expectHeartbeat = () => unlessHeardWithin(1.5 * SSE_KEEPALIVE_MS, () => retry('away'));
  const stream = async (signal: AbortSignal): Promise<number> => {
    expectEvent();
    const response = await fetch(address, { signal, headers: { Accept: 'text/event-stream' }, cache: 'no-store' });
    if (response.ok && !signal.aborted)
      await readServerSentEvents(response, onMessage, (isMidEvent) => (isMidEvent ? expectEvent() : expectHeartbeat()));
    return response.status;
  };
  const poll = async (signal: AbortSignal): Promise<number> => {
    for (let seen = ''; !signal.aborted; ) {
      expectHeartbeat();
      const url = `${address}${address.includes('?') ? '&' : '?'}seen=${seen}`;
      const response = await fetch(url, { signal, cache: 'no-store' });
      if (!response.ok) return response.status;
      const { version, message }: PolledState<Message> = await response.json();
      if (version !== seen && !signal.aborted) onMessage(message);
      seen = version;
      await new Promise((resume) => setTimeout(resume, POLL_PAUSE_MS));
    }
    return 0;
  };
  const reconnect = async () => {
    close();
    request = new AbortController();
    const { signal } = request;
    const status = await (isPolling ? poll(signal) : stream(signal)).catch(() => 0);
    if (!signal.aborted) retry(REASON_OF_STATUS[status] ?? 'away');
  };
  reconnect();
  return { reconnect, close, isPolling: () => isPolling };
}

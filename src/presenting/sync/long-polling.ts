/**
 * Follows a state on the class's server by long polling, and reconnects after any failure. Unlike a stream of events,
 * this works behind a proxy that passes on only complete responses.
 */

/** The server answers a poll within this time even if nothing has changed, because some networks close silent connections. */
export const POLL_TIMEOUT_MS = 15_000;

/** The pause between two polls, which limits their rate while the state keeps changing. */
const POLL_PAUSE_MS = 150;

/** The answer to a poll. The next poll sends `version` back as `seen`, and the server waits for a different one. */
export interface PolledState<Message> {
  readonly version: string;
  readonly message: Message;
}

/**
 * `away` means that the server is unavailable, `gone` that it has no such class, and `busy` that it isn't accepting
 * more clients right now.
 */
export type DisconnectReason = 'away' | 'gone' | 'busy';

const REASON_OF_STATUS: Readonly<Record<number, DisconnectReason>> = { 404: 'gone', 429: 'busy' };
const RETRY_AFTER: Readonly<Record<DisconnectReason, number>> = { away: 1000, gone: 5000, busy: 2000 };

export interface Subscription {
  reconnect(): void;
  close(): void;
}

export function subscribeToState<Message>(
  address: string,
  onMessage: (message: Message) => void,
  onDisconnect: (why: DisconnectReason) => void,
): Subscription {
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
  const poll = async (signal: AbortSignal): Promise<number> => {
    for (let seen = ''; !signal.aborted;) {
      // A connection can die without an error.
      clearTimeout(timer);
      timer = setTimeout(() => retry('away'), 1.5 * POLL_TIMEOUT_MS);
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
    const status = await poll(signal).catch(() => 0);
    if (!signal.aborted) retry(REASON_OF_STATUS[status] ?? 'away');
  };
  reconnect();
  return { reconnect, close };
}

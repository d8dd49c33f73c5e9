/** Sends a changing state to clients by long polling: each request waits until the state changes. */
import { createHash } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { POLL_TIMEOUT_MS, type PolledState } from '../presenting/sync/long-polling';

export interface StateFeed {
  /** @param seen the version that the client already has, if any */
  serve(response: ServerResponse, seen: string | null): void;
  /** Sends the current state to all clients. */
  publish(): void;
  /** Fails all waiting requests, so that the clients show an outage and try again. */
  disconnect(): void;
}

export function createStateFeed(current: () => unknown): StateFeed {
  const waiting = new Set<ServerResponse>();
  const polled = (): PolledState<unknown> => {
    const message = current();
    // A hash is the same in every process that serves the class, and after a restart.
    return { version: createHash('sha256').update(JSON.stringify(message)).digest('hex').slice(0, 16), message };
  };
  const answer = (responses: Iterable<ServerResponse>, status: number, text: string) => {
    for (const response of responses) {
      waiting.delete(response);
      response.writeHead(status, { 'Content-Type': 'application/json' }).end(text);
    }
  };
  const publish = () => answer(waiting, 200, JSON.stringify(polled()));
  setInterval(publish, POLL_TIMEOUT_MS).unref();
  return {
    serve: (response, seen) => {
      const state = polled();
      if (state.version !== seen) return answer([response], 200, JSON.stringify(state));
      waiting.add(response.on('close', () => waiting.delete(response)));
    },
    publish,
    disconnect: () => answer(waiting, 503, ''),
  };
}

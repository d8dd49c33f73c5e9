/**
 * Sends a changing state to clients. Most get a stream of server-sent events. A proxy that buffers passes on only
 * complete responses, so clients behind one poll instead, and each request waits until the state changes.
 */
import { createHash } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { type PolledState, SSE_KEEPALIVE_MS } from '../presenting/sync/server-sent-events';

export interface StateFeed {
  /**
   * Answers a client's request.
   *
   * @param seen null for a stream. For a poll, it's the version that the client has, which is empty at first.
   * @param onEnd called when the response is complete or the client has gone
   */
  serve(response: ServerResponse, seen: string | null, onEnd?: () => void): void;
  /** Sends the current state to all clients. */
  publish(): void;
  /** Ends all responses, so that the clients reconnect. */
  disconnect(): void;
}

export function createStateFeed(current: () => unknown): StateFeed {
  const streams = new Set<ServerResponse>();
  const polls = new Set<ServerResponse>();
  const event = () => `data: ${JSON.stringify(current())}\n\n`;
  const polled = (): PolledState<unknown> => {
    const message = current();
    // A hash is the same in every process that serves the class, and after a restart.
    return { version: createHash('sha256').update(JSON.stringify(message)).digest('hex').slice(0, 16), message };
  };
  const answer = (responses: readonly ServerResponse[], state: PolledState<unknown>) => {
    const text = JSON.stringify(state);
    for (const response of responses) {
      polls.delete(response);
      response.writeHead(200, { 'Content-Type': 'application/json' }).end(text);
    }
  };
  setInterval(() => {
    for (const stream of streams) stream.write(':\n\n');
    if (polls.size > 0) answer([...polls], polled());
  }, SSE_KEEPALIVE_MS).unref();
  return {
    serve: (response, seen, onEnd) => {
      // The client may have disconnected while we waited for Redis.
      if (response.destroyed) return onEnd?.();
      response.on('close', () => {
        streams.delete(response);
        polls.delete(response);
        onEnd?.();
      });
      if (seen === null) {
        // Keeps nginx from buffering the event stream.
        response.writeHead(200, { 'Content-Type': 'text/event-stream', 'X-Accel-Buffering': 'no' });
        response.write(`retry: 1000\n${event()}`);
        streams.add(response);
        return;
      }
      const state = polled();
      if (state.version === seen) polls.add(response);
      else answer([response], state);
    },
    publish: () => {
      const text = event();
      for (const stream of streams) stream.write(text);
      if (polls.size > 0) answer([...polls], polled());
    },
    disconnect: () => {
      for (const stream of streams) stream.end();
      for (const poll of polls) poll.writeHead(503).end();
      streams.clear();
      polls.clear();
    },
  };
}

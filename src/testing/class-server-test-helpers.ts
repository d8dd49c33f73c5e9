/** Starts a class server on a free port, and creates clients for it. Everything shuts down when the test ends. */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import type { ClassEventLog } from '../class-server/event-log';
import { type ClassRoomOptions, createClassRequestHandler } from '../class-server/request-handler';
import { subscribeToState } from '../presenting/sync/long-polling';

export const SAMPLE_POLL_QUESTION = { id: 'healing.2', parts: [3], round: 1, isOpen: true, isShown: false };

export const testPhoneName = (name: string): string => `${name}-0123456789abcdef`;

/** Returns the server's origin. */
export async function startTestServer(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Starts a class room, and returns its origin. Requests that the room doesn't handle get status 418. */
export function startTestClassRoom(log: ClassEventLog, options?: ClassRoomOptions): Promise<string> {
  const { handler, setAddress } = createClassRequestHandler(log, options);
  setAddress(`https://class.test/${log.code}`);
  onTestFinished(log.close);
  return startTestServer((request, response) => {
    if (!handler(new URL(request.url ?? '', 'http://room').pathname, request, response)) response.writeHead(418).end();
  });
}

/** Returns a function that waits for the next matching message, skipping any before it. */
export async function listenToState<Message>(address: string) {
  const queue: Message[] = [];
  let wake = () => {};
  await new Promise<void>((resolve, reject) => {
    wake = resolve;
    const onMessage = (message: Message) => {
      queue.push(message);
      wake();
    };
    onTestFinished(subscribeToState(address, onMessage, reject).close);
  });
  return async (fits: (message: Message) => boolean = () => true): Promise<Message> => {
    for (;;) {
      const message = queue.shift();
      if (message === undefined) await new Promise<void>((resolve) => (wake = resolve));
      else if (fits(message)) return message;
    }
  };
}

/** Posts JSON, and returns the response's status. */
export const postJson = async (address: string, value: unknown, headers = {}): Promise<number> =>
  (await fetch(address, { method: 'POST', body: JSON.stringify(value), headers })).status;

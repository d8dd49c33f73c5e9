import { afterEach, expect, test, vi } from 'vitest';
import {
  BUFFERING_SUSPECTED_MS,
  readServerSentEvents,
  SSE_KEEPALIVE_MS,
  subscribeToEventStream,
} from './server-sent-events';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** A stream that sends this text in two chunks, and then nothing more. */
const silentAfter = (text: string) =>
  new Response(
    new ReadableStream({
      start: (controller) => {
        for (const part of [text.slice(0, 8), text.slice(8)]) controller.enqueue(new TextEncoder().encode(part));
      },
    }),
  );

test('the Unicode line and paragraph separators don’t end an event’s line', async () => {
  const text = 'a\u2028b\u2029data: c';
  const seen: unknown[] = [];
  await readServerSentEvents(new Response(`data: ${JSON.stringify(text)}\n\n`), (message) => seen.push(message));
  expect(seen).toEqual([text]);
});

test('a stream comes back after a 502, a 404, an end and a silence, and names each', async () => {
  vi.useFakeTimers();
  const responses = [
    new Response('Bad Gateway', { status: 502 }),
    new Response(null, { status: 404 }),
    new Response('data: 1\n\n'),
    silentAfter('data: [2,3]\n\n:\n\n'),
    Response.json({ version: 'a', message: 4 }),
  ];
  const fetch = vi.fn(async () => responses.shift() ?? new Promise(() => {}));
  vi.stubGlobal('fetch', fetch);
  const seen: unknown[] = [];
  const note = (news: unknown) => void seen.push(news);
  const stream = subscribeToEventStream('count', note, note);
  await vi.advanceTimersByTimeAsync(2.5 * SSE_KEEPALIVE_MS);
  expect(seen).toEqual(['away', 'gone', 1, 'away', [2, 3], 'away', 4]);
  stream.close();
  await vi.advanceTimersByTimeAsync(10 * SSE_KEEPALIVE_MS);
  expect(fetch).toHaveBeenCalledTimes(6);
});

test.each([
  ['sends no headers', () => new Promise(() => {}), []],
  ['sends no events', () => new Response(new ReadableStream()), []],
  ['holds back the end of an event', () => silentAfter('data: 0\n\ndata: {"que'), [0]],
])('if a proxy %s, polling takes over for good, without reporting an outage', async (_, stream, streamed) => {
  vi.useFakeTimers();
  const polled = ['a', 'a', 'b'].map((version) => Response.json({ version, message: version }));
  const fetch = vi.fn(async (url: string) =>
    url.includes('seen=') ? (polled.shift() ?? new Promise(() => {})) : stream(),
  );
  vi.stubGlobal('fetch', fetch);
  const seen: unknown[] = [];
  const note = (news: unknown) => void seen.push(news);
  const events = subscribeToEventStream('count', note, note);
  await vi.advanceTimersByTimeAsync(2 * BUFFERING_SUSPECTED_MS);
  events.reconnect();
  events.close();
  expect(seen).toEqual([...streamed, 'a', 'b']);
  expect(fetch.mock.calls.map(([url]) => url.slice(5))).toEqual([
    '',
    '?seen=',
    '?seen=a',
    '?seen=a',
    '?seen=b',
    '?seen=',
  ]);
});

import { afterEach, expect, test, vi } from 'vitest';
import { POLL_TIMEOUT_MS, subscribeToState } from './long-polling';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('a subscription reports each new version once, and comes back after a 502, a 404, and a silence', async () => {
  vi.useFakeTimers();
  const state = (version: string) => Response.json({ version, message: version });
  const silence = new Promise<never>(() => {});
  const failures = [502, 404].map((status) => new Response(null, { status }));
  const responses = [...failures, state('a'), state('a'), state('b'), silence, state('b')];
  const fetch = vi.fn(async (_: string) => responses.shift() ?? silence);
  vi.stubGlobal('fetch', fetch);
  const seen: unknown[] = [];
  const note = (news: unknown) => void seen.push(news);
  const subscription = subscribeToState('count', note, note);
  await vi.advanceTimersByTimeAsync(2.5 * POLL_TIMEOUT_MS);
  expect(seen).toEqual(['away', 'gone', 'a', 'b', 'away', 'b']);
  subscription.close();
  await vi.advanceTimersByTimeAsync(10 * POLL_TIMEOUT_MS);
  expect(fetch.mock.calls.map(([url]) => url.replace('count?seen=', ''))).toEqual(['', '', '', 'a', 'a', 'b', '', 'b']);
});

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { replaceUrl, updateHistoryState } from './url-writer';

beforeEach(() => {
  window.history.replaceState(null, '', '#story=leader-election&cue=first');
});

test('the address follows the steps of a chapter', () => {
  replaceUrl('#story=leader-election&cue=crash');
  expect(window.location.hash).toBe('#story=leader-election&cue=crash');
});

test('an anchor within the page is no other page', () => {
  window.location.hash = '#stage';
  replaceUrl('#story=leader-election&cue=crash');
  expect(window.location.hash).toBe('#story=leader-election&cue=crash');
});

test.each(['#story=split-votes', '#learn', '#play'])('a page doesn’t undo a navigation to %s', (next) => {
  window.location.hash = next;
  replaceUrl('#story=leader-election&cue=crash');
  expect(window.location.hash).toBe(next);
});

test('features share the history state', () => {
  updateHistoryState({ entry: 'a' });
  replaceUrl('#story=leader-election&cue=crash', { text: 'b' });
  expect(window.history.state).toEqual({ entry: 'a', text: 'b' });
});

describe('in a browser that limits updates', () => {
  afterEach(() => {
    vi.restoreAllMocks();
    vi.useRealTimers();
  });

  /** Drags the play head for 16 seconds in a browser that accepts 100 updates per period. */
  async function drag(periodMs: number) {
    // The query gives this test its own copy of the module, which remembers recent updates.
    const writer: typeof import('./url-writer') = await import(/* @vite-ignore */ `./url-writer.ts?${copies++}`);
    vi.useFakeTimers();
    window.history.replaceState(null, '', '#seed=3');
    const browser = { accepted: [] as { at: number; url: string }[], refused: 0 };
    const replaceState = window.history.replaceState.bind(window.history);
    vi.spyOn(window.history, 'replaceState').mockImplementation((state, unused, url) => {
      if (browser.accepted.filter(({ at }) => at > Date.now() - periodMs).length >= 100) {
        browser.refused++;
        throw new DOMException('Too many updates', 'SecurityError');
      }
      browser.accepted.push({ at: Date.now(), url: String(url) });
      replaceState(state, unused, url);
    });
    for (let time = 1; time <= 1000; time++) {
      vi.advanceTimersByTime(16);
      writer.replaceUrl(`#seed=3&t=${time}`);
    }
    return { writer, browser };
  }
  let copies = 0;

  test('dragging stays within the limit and ends on the last value', async () => {
    const { writer, browser } = await drag(10_000);
    expect(writer.currentHash()).toBe('#seed=3&t=1000');
    vi.runAllTimers();
    expect([browser.refused, window.location.hash]).toEqual([0, '#seed=3&t=1000']);
  });

  test('a refused update is retried', async () => {
    const { browser } = await drag(30_000);
    vi.runAllTimers();
    expect(browser.refused).toBeGreaterThan(0);
    expect(window.location.hash).toBe('#seed=3&t=1000');
  });

  test('the last value is written before leaving the page', async () => {
    const { writer, browser } = await drag(10_000);
    writer.navigate('#learn');
    expect(browser.accepted.at(-1)?.url).toMatch(/t=1000$/);
  });

  test('a delayed update never reaches the next page', async () => {
    await drag(10_000);
    window.location.hash = '#seed=4';
    vi.runAllTimers();
    expect(window.location.hash).toBe('#seed=4');
  });
});

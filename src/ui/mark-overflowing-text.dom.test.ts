import { afterEach, expect, test, vi } from 'vitest';
import { markOverflowingTextRef } from './mark-overflowing-text';

afterEach(() => vi.unstubAllGlobals());

test('words that only a class makes visible are fitted, too', async () => {
  vi.stubGlobal(
    'ResizeObserver',
    class {
      observe() {}
    },
  );
  const box = document.createElement('div');
  const words = box.appendChild(document.createElement('p'));
  words.className = 'is-away';
  Object.defineProperty(box, 'scrollHeight', { get: () => (words.className === '' ? 100 : 0) });
  markOverflowingTextRef(box);
  // React's strict mode calls a ref twice.
  markOverflowingTextRef(box);
  words.className = '';
  await vi.waitFor(() => expect(box.className).toBe('is-long'));
});

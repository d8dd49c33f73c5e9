import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { AppStore } from '../../store';
import { currentHash } from '../../store/address/url-writer';
import { openFiles } from './open-file';

const clearAddress = () => history.replaceState(null, '', '#');
// Test files share their window, so an earlier one may have left its address there.
beforeEach(clearAddress);
afterEach(clearAddress);

/** The text that the editor gets, or the code of the error that the reader is shown. */
async function open(bytes: Buffer, name = 'a.raft'): Promise<string | null> {
  const notify = vi.fn();
  const isOpen = await openFiles({ notify } as unknown as AppStore, [new File([new Uint8Array(bytes)], name)]);
  if (!isOpen) return notify.mock.calls[0][0].error.code;
  // A text with comments opens once the code that hides them from the address bar has loaded.
  return vi.waitUntil(() => new URLSearchParams(currentHash()).get('text'), { timeout: 30_000 });
}

test('a long scenario opens whole, even if UTF-16 doubles its size', async () => {
  const text = `servers 3\n${`// ${'x'.repeat(96)}\n`.repeat(550)}elect S1`;
  expect(await open(Buffer.from(`\ufeff${text}`, 'utf16le'))).toBe(text);
});

test('a scenario that is far too long is refused instead of cut', async () => {
  expect(await open(Buffer.from('elect S1\n'.repeat(12_000)))).toBe('longScenario');
});

test.each([
  ['a.raft', 'servers 3\n> \xc8\xd5\xd6\xbe'],
  ['a.txt', 'servers 3\n> \xc8\xd5\xd6\xbe'],
  ['a.json', '{"version":4,"text":"\xc8\xd5\xd6\xbe"}'],
])('%s in GBK is refused', async (name, text) => {
  expect(await open(Buffer.from(text, 'latin1'), name)).toBe('notText');
});

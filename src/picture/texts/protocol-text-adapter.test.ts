import { expect, test, vi } from 'vitest';
import { PROTOCOL_TEXTS } from '../../i18n';
import { preloadProtocolPageTexts } from './protocol-text-adapter';

test('the words of another protocol are there before it is shown, and only then', async () => {
  const load = vi.spyOn(PROTOCOL_TEXTS, 'load');
  await preloadProtocolPageTexts('en', 'split-votes');
  expect(load).not.toHaveBeenCalled();
  await preloadProtocolPageTexts('en', 'paxos');
  expect(PROTOCOL_TEXTS.peek('en')?.states.acceptor([])).toBe('ready');
  load.mockRestore();
});

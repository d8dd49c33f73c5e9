import { expect, test, vi } from 'vitest';
import { PROTOCOL_TEXTS } from '../../i18n';
import { loadProtocolWording } from './protocol-wording';

test('the words of another protocol are there before it is shown, and only then', async () => {
  const load = vi.spyOn(PROTOCOL_TEXTS, 'load');
  await loadProtocolWording('en', 'split-votes');
  expect(load).not.toHaveBeenCalled();
  await loadProtocolWording('en', 'paxos');
  expect(PROTOCOL_TEXTS.here('en')?.states.acceptor([])).toBe('ready');
  load.mockRestore();
});

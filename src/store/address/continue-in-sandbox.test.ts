import { expect, test } from 'vitest';
import { createRaftRun } from '../../engine/sim';
import { sandboxAddressAtInstant } from './continue-in-sandbox';
import { linkCodec } from './link-codec';

test('from the instant of taking over, the script does nothing more', () => {
  const crash = { at: 200_000, action: { type: 'crash', server: 4 } } as const;
  const restart = { at: 200_001, action: { type: 'restart', server: 4 } } as const;
  const run = { ...createRaftRun(1), actions: [crash, restart] };
  const address = sandboxAddressAtInstant({ run, time: crash.at }, { question: 'half-down' }, linkCodec);
  const fields = new URLSearchParams(address.slice(1));
  expect(linkCodec.decodeRun(fields.get('run') ?? '')).toMatchObject({ ok: true, value: { actions: [crash] } });
  expect([fields.get('t'), fields.get('back')]).toEqual(['200', 'question:half-down']);
});

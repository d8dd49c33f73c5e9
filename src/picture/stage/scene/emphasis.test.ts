import { expect, test } from 'vitest';
import { isFutile } from './emphasis';
import type { Journey } from './recent-history';
import type { StageInstant } from './stage-instant';

test('a message to a crashed S1 is futile, but a reply to client 1 is not', () => {
  const scene = { frame: { servers: [{ status: 'crashed' }, { status: 'up' }] } } as unknown as StageInstant;
  const sent = (type: string) => ({ flight: { dropReason: null, packet: { type, from: 2, to: 1 } } }) as Journey;
  expect(isFutile(scene, sent('AppendEntries'))).toBe(true);
  expect(isFutile(scene, sent('ClientResponse'))).toBe(false);
});

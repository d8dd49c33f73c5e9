import { expect, test } from 'vitest';
import { redisClientWarning } from './redis-event-log';

test('only a client that ignores `socketTimeout` gets a warning', () => {
  expect(redisClientWarning({ version: '5.0.1' })).toContain('@redis/client 5.0.1');
  expect([redisClientWarning({ version: '5.1.0' }), redisClientWarning()]).toEqual([null, null]);
});

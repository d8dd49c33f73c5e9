import { expect, test } from 'vitest';
import { embedCommandPayload } from './embed-client';

test('a method takes the fields of its command, or the value of the only one', () => {
  const action = { type: 'crash', server: 2 };
  expect([embedCommandPayload('act', { action }), embedCommandPayload('act', action)]).toEqual([
    { action },
    { action },
  ]);
  expect([embedCommandPayload('seek', { t: 5 }), embedCommandPayload('seek', 5)]).toEqual([{ t: 5 }, { t: 5 }]);
});

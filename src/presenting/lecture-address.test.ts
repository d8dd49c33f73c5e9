import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseRoute } from '../store/route';
import { type LectureAddress, parseLectureAddress, serializeLectureAddress } from './lecture-address';

const name = fc.stringMatching(/^[a-z][a-z0-9-]{0,20}$/).filter((text) => text !== 'own' && text !== 'named');
const run = fc.stringMatching(/^[\w-]{1,40}$/);
const address: fc.Arbitrary<LectureAddress> = fc.record({
  source: fc.oneof(
    fc.record({ type: fc.constant('chapter' as const), id: name }),
    fc.record({ type: fc.constant('own' as const), run }),
    fc.record({ type: fc.constant('named' as const), steps: run }),
  ),
  stepId: fc.option(name),
  time: fc.option(fc.nat(900_000_000)),
  now: fc.option(run),
  until: fc.option(fc.nat(900_000_000)),
  channel: fc.option(name),
  role: fc.constantFrom('presenter' as const, 'audience' as const),
});

test('an address survives the round trip and opens the lecture page', async () => {
  await fc.assert(
    fc.property(address, (one) => {
      expect(parseLectureAddress(serializeLectureAddress(one))).toEqual(one);
      expect(parseRoute(serializeLectureAddress(one))?.page).toBe('lecture');
    }),
  );
});

test('invalid fields are ignored', async () => {
  expect(parseLectureAddress('#lecture=own')).toBeNull();
  expect(parseLectureAddress('#lecture=named&run=AQHQANBj')).toBeNull();
  expect(parseLectureAddress('#lecture=<b>')).toBeNull();
  expect(parseLectureAddress('#lecture=reads&t=soon&cue=%00&now=a.b')).toMatchObject({
    time: null,
    stepId: null,
    now: null,
  });
  await fc.assert(
    fc.property(fc.string(), (text) => {
      parseLectureAddress(`#lecture=${text}`);
      parseLectureAddress(text);
    }),
  );
});

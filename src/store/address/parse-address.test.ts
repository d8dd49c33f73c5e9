import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodeRun } from '../../engine/share/run-link';
import { crc16, fromBase64Url, toBase64Url } from '../../engine/share/text-encoding';
import { createRaftRun, defaultRunConfig, type Run, withRecordedAction } from '../../engine/sim';
import { arbitraryText } from '../../testing/arbitrary/arbitrary-text';
import { MAX_PLAYHEAD_TIME } from '../playback/playhead';
import { linkCodec } from './link-codec';
import { parseAddress } from './parse-address';
import { serializeAddress } from './serialize-address';

const read = (hash: string) => parseAddress(hash, linkCodec);
const write = (run: Run, time: number) => serializeAddress(run, time, linkCodec);

const run: Run = withRecordedAction(createRaftRun(4127, defaultRunConfig(7)), 400_001, {
  type: 'partition',
  groups: [[1, 2], [3]],
});

test('every instant of a run survives the round trip through an address', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: MAX_PLAYHEAD_TIME }), (time) => {
      expect(read(write(run, time))).toEqual({ type: 'run', run, time, group: 1, scenario: null, fault: null });
    }),
  );
});

test('reading an address never throws, and reports what is wrong', async () => {
  const value = fc.oneof(fc.string(), fc.base64String(), arbitraryText(), fc.integer().map(String));
  const name = fc.constantFrom('run', 't', 'servers', 'seed', 'scenario', 'x');
  const pair = fc.tuple(name, value).map(([key, text]) => `${key}=${text}`);
  const hash = fc.oneof(
    arbitraryText(),
    fc.array(pair, { maxLength: 5 }).map((pairs) => `#${pairs.join('&')}`),
  );
  await fc.assert(
    fc.property(hash, (text) => {
      const address = read(text);
      if (address.type === 'fresh') {
        expect(address.servers).toBeGreaterThanOrEqual(3);
        expect(address.servers).toBeLessThanOrEqual(9);
      }
    }),
    { numRuns: 1000 },
  );
});

test('a damaged link is distinguished from an empty one', () => {
  const whole = write(run, 0);
  const damaged = read(whole.replace(/&t=.*$/, '').slice(0, -3));
  expect(damaged).toMatchObject({ type: 'fresh', fault: { part: 'run' } });
  expect(read('')).toEqual({ type: 'none' });
  expect(read('#')).toEqual({ type: 'none' });
  expect(read('#main')).toEqual({ type: 'none' });
});

const encoded = encodeRun(createRaftRun(3, defaultRunConfig(5)));

/** The encoded run with an unknown version number and a matching checksum. */
function fromTheFuture(): string {
  const bytes = fromBase64Url(encoded) ?? [];
  const body = [200, ...bytes.slice(1, -2)];
  const sum = crc16(body);
  return toBase64Url([...body, sum >> 8, sum & 0xff]);
}

test.each([
  ['truncated', `#run=${encoded.slice(0, -3)}&t=400`, 'run', 'damaged'],
  ['from a newer version', `#run=${fromTheFuture()}`, 'run', 'newer'],
  ['almost oversized', `#run=${'A'.repeat(199_000)}`, 'run', 'damaged'],
  ['oversized', `#run=${'A'.repeat(400_000)}`, 'link', undefined],
  ['empty', '#run=', 'run', 'damaged'],
  ['badly escaped', '#run=%E0%A4%A&t=%', 'run', 'notALink'],
  ['a number of servers that is none', '#servers=1000', 'servers', undefined],
  ['a seed that is none', '#seed=-1', 'seed', undefined],
])('an invalid link names its fault: %s', (_, hash, part, code) => {
  const address = read(hash);
  expect(address).toMatchObject({ type: 'fresh', servers: 5, fault: { part } });
  expect(address.type === 'fresh' && address.fault?.error?.code).toBe(code);
});

test('an overlong link is not parsed', () => {
  expect(read(`#run=${'A'.repeat(5_000_000)}`)).toMatchObject({ type: 'fresh', fault: { part: 'link' } });
});

test.each(['soon', 'NaN', '-5', '99999999999'])('a valid run with the invalid time %s opens at the start', (time) => {
  const address = read(write(run, 5).replace('t=0.005', `t=${time}`));
  expect(address).toMatchObject({ type: 'run', time: 0, fault: { part: 'time' } });
});

test('an instant of a fresh cluster is read only when the seed is given', () => {
  expect(read('#servers=9&seed=3&t=400.5')).toMatchObject({ type: 'fresh', servers: 9, seed: 3, time: 400_500 });
  expect(read('#servers=9&t=400')).toMatchObject({ type: 'fresh', servers: 9, seed: null, time: 0 });
  expect(read('#servers=9&seed=3&t=soon')).toMatchObject({ time: 0, fault: { part: 'time' } });
});

test('Raft may be named like the other protocols', () => {
  expect(read('#protocol=raft')).toEqual(read(''));
  expect(read('#protocol=raft&scenario=figure-8')).toEqual(read('#scenario=figure-8'));
  expect(read('#protocol=raft&servers=3')).toEqual(read('#servers=3'));
});

test('every kind of address released so far still opens', () => {
  const crashed = 'AQHQANBj';
  expect(read(`#run=${crashed}&t=1044`)).toMatchObject({ type: 'run', time: 1_044_000, fault: null });
  expect(read(`#run=${crashed}&t=400.001`)).toMatchObject({ type: 'run', time: 400_001, fault: null });
  expect(read(`#run=${crashed}`)).toMatchObject({ type: 'run', time: 0, fault: null });
  expect(read('#scenario=figure-8&t=600')).toMatchObject({ type: 'scenario', id: 'figure-8', time: 600_000 });
  expect(read('#scenario=figure-8')).toMatchObject({ type: 'scenario', id: 'figure-8', time: null });
  expect(read('#servers=7&seed=3&t=250')).toMatchObject({ type: 'fresh', servers: 7, seed: 3, time: 250_000 });
});

test('an address with twenty actions has at most 400 characters at any time', () => {
  const actions = Array.from({ length: 20 }, (_, i) => ({
    at: 1 + i * 3_599_999_983,
    action: { type: 'cut', from: (i % 5) + 1, to: ((i + 1) % 5) + 1 } as const,
  }));
  const far: Run = { ...createRaftRun(4_294_967_295), actions };
  const address = `https://raftarium.example/some/path/${write(far, MAX_PLAYHEAD_TIME - 1)}`;
  expect(address.length).toBeLessThanOrEqual(400);
});

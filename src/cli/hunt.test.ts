import { afterEach, expect, test, vi } from 'vitest';
import { protocolKitOf, registerProtocolKit } from '../engine/protocols/kit-registry';
import { decodeAnyRun } from '../engine/protocols/run-link';
import { main } from './hunt';

const paxos = protocolKitOf({ protocol: 'paxos' });
afterEach(() => {
  vi.restoreAllMocks();
  registerProtocolKit(paxos);
});

async function hunt(...flags: string[]) {
  const [out, err] = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true));
  const code = await main(['--runs', '4', '--rounds', '0', '--for', '2000', '--jobs', '1', ...flags]);
  return { code, out: out.mock.calls.flat().join(''), err: err.mock.calls.flat().join('') };
}

test('runs that recover add nothing to the result lines', async () => {
  const { code, out, err } = await hunt();
  expect([code, out]).toEqual([0, expect.stringMatching(/^4 runs of 2000 virtual ms, no violation, [\d.]+ s\n$/)]);
  expect(err).toContain('4 healed runs, no stall');
});

test('a stall ends with 1 and a link', async () => {
  const create: typeof paxos.create = (world) => Object.assign(paxos.create(world), { request: () => {} });
  registerProtocolKit({ ...paxos, create });
  const { code, out } = await hunt('--protocol', 'paxos');
  const [, link] =
    /^1 healed runs, a stall, .*\nstall at [\d.]+ ms: A new write .*\n.*#run=([\w-]+)&t=/.exec(out) ?? [];
  expect([code, decodeAnyRun(link).ok]).toEqual([1, true]);
});

test('a stall doesn’t count while a rule is off', async () => {
  const { code, err } = await hunt('--off', 'termAndLength');
  expect([code, err]).toEqual([0, expect.not.stringContaining('healed')]);
});

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { advanceCluster, createRaftCluster, SECOND } from '../engine/sim';
import { faultFreeRun } from '../lab';
import { profileAreaOf, profileCpu, sumProfileSelfTimes } from './cpu-profile';

const frame = (functionName: string) => ({ functionName, scriptId: '1', url: '', lineNumber: 0, columnNumber: 0 });

test('time is assigned to the function on top of the stack', () => {
  const names = ['sim/simulated-world.ts findNext', 'raft/step.ts handle', ' (garbage collector)', ' idle'];
  const found = sumProfileSelfTimes(
    {
      nodes: names.map((name, i) => ({ id: i + 1, callFrame: frame(name) })),
      startTime: 0,
      endTime: 100,
      samples: [1, 2, 3, 1, 4],
      // A sample lasts until the next one; the length of the last is unknown.
      timeDeltas: [5, 40, 30, 10, 20],
    },
    ({ functionName }) => {
      const [file, name] = functionName.split(' ');
      return { file, name };
    },
  );
  expect(found.samples).toBe(5);
  expect(found.parts).toMatchObject({ pickingTheNextTransition: 0.6, raft: 0.3, garbageCollector: 0, recording: 0 });
  expect(found.functions).toEqual({ 'sim/simulated-world.ts findNext': 0.6, 'raft/step.ts handle': 0.3 });
});

test('garbage collection is a part of its own, and foreign code is separate', () => {
  expect(profileAreaOf({ file: '', name: '(garbage collector)' })).toBe('garbageCollector');
  expect(profileAreaOf({ file: '', name: '(program)' })).toBe('other');
  expect(profileAreaOf({ file: 'cli/bench.ts', name: 'electionRate' })).toBe('other');
  expect(profileAreaOf({ file: 'sim/simulated-world.ts', name: 'transmit' })).toBe('carryingOut');
});

test('every file of the engine belongs to a part', () => {
  for (const folder of ['raft', 'sim', 'trace']) {
    for (const file of readdirSync(`src/engine/${folder}`)) {
      expect(profileAreaOf({ file: `${folder}/${file}`, name: 'anything' }), file).not.toBe('other');
    }
  }
});

test('functions of a real profile are found in the source', async () => {
  const run = faultFreeRun(1, 5);
  const found = await profileCpu(() => advanceCluster(createRaftCluster(run), run, 600 * SECOND));
  const sum = Object.values(found.parts).reduce((total, share) => total + share, 0);
  expect(sum).toBeCloseTo(1, 1);
  expect(Object.keys(found.functions).some((name) => /^(sim|raft)\//.test(name))).toBe(true);
  expect(found.parts.raft + found.parts.pickingTheNextTransition + found.parts.carryingOut).toBeGreaterThan(0);
});

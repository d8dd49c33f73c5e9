import { expect, test } from 'vitest';
import { compileLesson } from '../scenario-text';
import { handOver, latencyAcross, MILLISECOND, movesOf, type Run, SECOND, simulateRaftRun, withMove } from '.';

function sceneOf(lines: string, hasTricks = false) {
  const lesson = compileLesson(`${hasTricks ? 'reset timing after the story / ' : ''}${lines}`.replaceAll(' / ', '\n'));
  return lesson.ok ? lesson.value.scenes[0] : expect.fail(lesson.error.type);
}

const termsAt = (run: Run, time: number) => simulateRaftRun(run, time).hosts.map(({ server }) => server.currentTerm);

const PINNED = 'servers 3 / delay 5 ms / delay S1 to S2 40 ms / timeout S2 120 ms / elect S1';

test('pins end with the script only if its text says so', () => {
  const [ours, theirs] = [true, false].map((hasTricks) => {
    const { run, end } = sceneOf(PINNED, hasTricks);
    const taken = handOver(run, end);
    const { network, electionTimeouts = {} } = simulateRaftRun(taken.run, taken.time);
    return [network.quality.latency.max, Object.keys(network.links), Object.keys(electionTimeouts)];
  });
  expect(ours).toEqual([18 * MILLISECOND, [], []]);
  expect(theirs).toEqual([5 * MILLISECOND, ['12'], ['2']]);
});

test('only the first move hands the cluster over, and what the reader sets after that stays', () => {
  const { run, end } = sceneOf(PINNED, true);
  const quality = { ...run.config.network, loss: 1000 };
  const first = withMove(run, end + 1, [{ type: 'setNetwork', quality }]);
  const second = withMove(first, SECOND, [{ type: 'crash', server: 3 }]);
  expect(second.actions.slice(first.actions.length)).toEqual([{ at: SECOND, action: { type: 'crash', server: 3 } }]);
  expect(simulateRaftRun(second, SECOND).network.quality).toEqual(quality);
  expect(movesOf(second).map(({ isReaders }) => isReaders)).toEqual([false, true, true]);
});

test('taking over in the middle of a line ends the compiler’s own tricks', () => {
  const { run } = sceneOf('S1: 1 1 1 | leader / S2: 1 / S3: 1 / copy S1 to S2 up to entry 2');
  const trick = run.actions.find(({ by }) => by === 'trick') ?? expect.fail();
  const taken = handOver(run, trick.at + MILLISECOND);
  const batches = [run, taken.run].map((one) => simulateRaftRun(one, taken.time).options.batchMax);
  expect(batches).toEqual([1, run.config.options.batchMax]);
});

const FAR = 'servers 3 / site Near: S1 S2 / site Far: S3 / round trip Near Far 190 ms';

test('a move at 0 ms keeps the sites and the scenario’s settings', () => {
  const { run } = sceneOf(`${FAR} / timeout S2 120 ms / elect S1`);
  const moved = withMove(run, 1, [{ type: 'crash', server: 3 }]);
  const { network, electionTimeouts } = simulateRaftRun(moved, MILLISECOND);
  expect([latencyAcross(network).max, electionTimeouts?.[2].max]).toEqual([95 * MILLISECOND, 120 * MILLISECOND]);
});

test.each([100, 190, 280, 400, 1000])('a healthy leader survives a wait with a follower %i ms away', (roundTrip) => {
  const lines = `${FAR.replace('190', String(roundTrip))} / elect S1 / write x=1`;
  for (const text of [lines, `${lines} / wait 3 s / write x=2 / wait 100 ms / write x=3`]) {
    const { run, end } = sceneOf(text);
    expect(termsAt(run, end + 3 * SECOND)).toEqual([1, 1, 1]);
    expect(termsAt(handOver(run, end).run, end + 3 * SECOND)).toEqual([1, 1, 1]);
  }
});

test('a link that slows down just before a wait still makes its follower time out', () => {
  const { run, end } = sceneOf('servers 3 / elect S1 / delay S1 to S3 400 ms / wait 400 ms');
  expect(Math.max(...termsAt(run, end))).toBeGreaterThan(1);
});

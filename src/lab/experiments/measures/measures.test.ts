import { describe, expect, it } from 'vitest';
import type { Operation } from '../../../engine/cluster-model';
import {
  type Action,
  createRaftCluster,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND,
  type RunConfig,
  SECOND,
  simulateRaftRun,
} from '../../../engine/sim';
import type { ExperimentTrial } from '../trial-setup';
import { type ExperimentMeasureId, experimentMeasureById } from '.';

/** Three servers with 10 ms latency, no disk latency, and timers that never expire by themselves. */
function trialOf(
  script: readonly (readonly [milliseconds: number, action: Action])[],
  limit = 2 * SECOND,
  heartbeat = 50,
): ExperimentTrial {
  const base = defaultRunConfig(3);
  const config: RunConfig = {
    ...base,
    options: { ...base.options, noop: false },
    timing: { electionMin: 900 * SECOND, electionMax: 1000 * SECOND, heartbeat: heartbeat * MILLISECOND },
    network: { ...base.network, latency: { min: 10_000, max: 10_000 } },
    disk: { min: 0, max: 0 },
    clients: { ...base.clients, count: 2 },
  };
  const actions = script.map(([at, action]) => ({ at: at * MILLISECOND, action }));
  const run = { ...createRaftRun(1, config), actions };
  return { run, cluster: createRaftCluster(run), limit };
}

function read(id: ExperimentMeasureId, trial: ExperimentTrial) {
  const measure = experimentMeasureById(id);
  if (!('read' in measure)) throw new Error(id);
  return measure.read(trial);
}

const stand = (server: number): Action => ({ type: 'expireTimer', server });
const crash = (server: number): Action => ({ type: 'crash', server });
const ask = (client: number, operation: Operation, to: number): Action => ({
  type: 'clientRequest',
  client,
  operation,
  to,
});
const count: Operation = { type: 'inc', key: 'x' };
const look: Operation = { type: 'read', key: 'x', mode: 'stale' };

/** S1 is elected at 21 ms; the others hear from it at 31 ms. */
const LED = [1, stand(1)] as const;

describe('time without a leader', () => {
  it('lasts from the crash until the last follower hears from the new leader', () => {
    // S2 becomes a candidate at 200 ms, gets its votes at 220 ms, and is heard from at 230 ms.
    const { value, at } = read('leaderless', trialOf([LED, [100, crash(1)], [200, stand(2)]]));
    expect(value).toBeCloseTo(130, 1);
    expect(at).toBe(100 * MILLISECOND);
  });

  it('includes terms that end without a leader', () => {
    const split = [LED, [100, crash(1)], [200, stand(2)], [201, stand(3)], [300, stand(2)]] as const;
    expect(read('lostTerms', trialOf(split)).value).toBe(1);
    expect(read('leaderless', trialOf(split)).value).toBeCloseTo(230, 1);
    expect(read('lostTerms', trialOf([LED, [100, crash(1)], [200, stand(2)]])).value).toBe(0);
  });

  it('is unknown without a new leader or without a crash', () => {
    expect(read('leaderless', trialOf([LED, [100, crash(1)]])).value).toBeNull();
    expect(read('lostTerms', trialOf([LED])).value).toBeNull();
  });
});

describe('availability', () => {
  const outage = [LED, [1000, crash(1)], [1500, stand(2)]] as const;

  it('requires a leader that can reach a majority', () => {
    // The cluster is available from 21 ms to 1000 ms, and from 1520 ms to 2000 ms.
    const { value, at } = read('available', trialOf(outage));
    expect(value).toBeCloseTo((100 * (979 + 480)) / 1979, 1);
    expect(at).toBe(SECOND);
  });

  it('counts a first election that drags on as an outage', () => {
    const late = trialOf([[1900, stand(1)]]);
    const timing = { ...late.run.config.timing, electionMax: 300 * MILLISECOND };
    // The cluster keeps its own timers, so only the time that's allowed for the first election changes.
    const run = { ...late.run, config: { ...late.run.config, timing } };
    expect(read('available', { ...late, run }).value).toBeCloseTo((100 * 80) / 1100, 1);
  });

  it('is lost behind a partition', () => {
    const cut = [LED, [1031, { type: 'isolate', server: 1 }]] as const;
    expect(read('available', trialOf(cut)).value).toBeCloseTo((100 * 1010) / 1979, 1);
    expect(read('available', trialOf([])).value).toBe(0);
  });

  it('counts a change when another server leads', () => {
    const { value, at } = read('leaderChanges', trialOf(outage));
    expect(value).toBeCloseTo(60_000 / (2000 - 21), 1);
    expect(at / MILLISECOND).toBeCloseTo(1520, 1);
    expect(read('leaderChanges', trialOf([LED])).value).toBe(0);
    expect(read('leaderChanges', trialOf([])).value).toBeNull();
  });
});

describe('client measures', () => {
  it('count and time operations: a write takes four message delays, a stale read two', () => {
    const writes = [600, 700, 800].map((at) => [at, ask(1, count, 1)] as const);
    const script = [LED, ...writes, [850, ask(2, look, 1)]] as const;
    expect(read('operationRate', trialOf(script, SECOND)).value).toBe(8);
    expect(read('writeLatency', trialOf(script, SECOND)).value).toBeCloseTo(40, 1);
    expect(read('readRate', trialOf(script, SECOND)).value).toBeCloseTo(50, 1);
  });

  it('report the time since the newer value was written as staleness', () => {
    const script = [
      LED,
      [600, ask(1, count, 1)],
      [695, { type: 'isolate', server: 3 }],
      // This write is acknowledged at 740 ms.
      [700, ask(1, count, 1)],
    ] as const;
    const behind = read('staleness', trialOf([...script, [800, ask(2, look, 3)]], SECOND, 20));
    expect(behind.value).toBeCloseTo(60, 1);
    expect(behind.at).toBe(800 * MILLISECOND);
    expect(read('staleness', trialOf([...script, [800, ask(2, look, 1)]], SECOND, 20)).value).toBe(0);
  });

  it('are unknown without requests', () => {
    for (const id of ['writeLatency', 'readRate', 'staleness'] as const)
      expect(read(id, trialOf([LED], SECOND)).value).toBeNull();
  });
});

describe('recovery', () => {
  it('lasts until the restarted server has committed everything that the leader has', () => {
    const trial = trialOf([LED, [100, crash(3)], [200, ask(1, count, 1)], [1000, { type: 'restart', server: 3 }]]);
    const { value, at } = read('recovery', trial);
    expect(at).toBe(SECOND);
    const end = at + Math.round((value ?? 0) * MILLISECOND);
    const committed = (time: number): number => simulateRaftRun(trial.run, time).hosts[2].server.commitIndex;
    expect([committed(end - 1), committed(end)]).toEqual([0, 1]);
  });

  it('is unknown without a restart', () => {
    expect(read('recovery', trialOf([LED])).value).toBeNull();
  });
});

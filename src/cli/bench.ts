/**
 * `npm run --silent bench`: measures the engine's speed as JSON. Compare ratios within one run, because machines are
 * noisy.
 */

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { quantile } from 'd3';
import {
  advanceCluster,
  advanceClusterUntil,
  cloneRaftCluster,
  createRaftCluster,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND,
  type Run,
  SECOND,
  type SimulatedCluster,
} from '../engine/sim';
import { frameAt } from '../engine/trace/frame-at';
import { clusterHashAt, createTrace, extendTrace } from '../engine/trace/trace-operations';
import type { Trace } from '../engine/trace/trace-types';
import { okResult } from '../engine/utils';
import { chaosRun, faultFreeRun } from '../lab';
import { defineCommand, parseCliFlags } from './arguments';
import { slowestHintMs, twentiethMoveMs } from './board-benchmark';
import { twentyMovesMs } from './converter-benchmark';
import { featureTimes } from './feature-benchmark';
import { benchmarkFrameRate } from './frame-rate-benchmark';

const HELP = `
Measures the speed of the engine and prints the results as JSON.

  raftarium bench [--no-browser]

  --no-browser    skip the frame rate measurement, which needs Chromium
`;

export const main = defineCommand('bench', HELP, async (argv) => {
  const flags = parseCliFlags(argv, { 'no-browser': { type: 'boolean' } });
  // Elections first: they take microseconds, so earlier work would distort them.
  const elections = electionRate(60_000);
  const steady = rate(steadyRun(), 300);
  const chaos = rate(chaosRun(1, 5, 300 * SECOND), 300);
  const calm = rate(faultFreeRun(1, 5), 600);
  const history = historyCost();
  const frames = flags['no-browser'] ? okResult('not measured') : benchmarkFrameRate();
  const report = {
    node: process.version,
    steadyLoad: steady,
    calm,
    chaos,
    elections,
    history,
    board: { twentiethMoveMs: twentiethMoveMs(), slowestHintMs: slowestHintMs() },
    makeFigure: { twentyMovesMs: twentyMovesMs() },
    features: await featureTimes(),
    frames: frames.ok ? frames.value : 'not measured',
  };
  process.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
  if (frames.ok) return 0;
  process.stderr.write(`Could not measure the page. \`--no-browser\` measures only the engine.\n${frames.error}\n`);
  return 1;
});

/** Five servers, a fast network, and four busy clients. */
function steadyRun(): Run {
  const base = defaultRunConfig();
  return createRaftRun(7, {
    ...base,
    network: { ...base.network, latency: { min: 200, max: 800 } },
    clients: { ...base.clients, count: 4, interval: 4 * MILLISECOND },
  });
}

/** Measures a run's speed. It takes the best of three, because other programs can only make the machine slower. */
function rate(run: Run, virtualSeconds: number) {
  let best = Number.POSITIVE_INFINITY;
  let transitions = 0;
  let commits = 0;
  for (let i = 0; i < 3; i++) {
    const cluster = createRaftCluster(run);
    const started = performance.now();
    advanceCluster(cluster, run, virtualSeconds * SECOND);
    best = Math.min(best, (performance.now() - started) / 1000);
    transitions = cluster.transitions;
    commits = Math.max(...cluster.hosts.map(({ server }) => server.commitIndex));
  }
  return {
    transitionsPerSecond: Math.round(transitions / best),
    commitsPerSecond: Math.round(commits / best),
    virtualSecondsPerSecond: Math.round(virtualSeconds / best),
    secondsPerVirtualHour: round((3600 / virtualSeconds) * best, 2),
  };
}

/** How many times the election benchmark runs. The best result counts, as with the other rates. */
const ELECTION_REPEATS = 5;

/** Measures elections in the setup of Figure 16, where four of five servers start their timers together. */
function electionRate(trials: number) {
  const base = defaultRunConfig();
  const config = {
    ...base,
    network: { ...base.network, latency: { min: 1500, max: 4500 } },
    disk: { min: 0, max: 0 },
    clients: { ...base.clients, count: 0 },
    options: { ...base.options, noop: false },
  };
  const start = createRaftCluster(createRaftRun(0, config));
  start.hosts[4].status = 'crashed';
  let best = Number.POSITIVE_INFINITY;
  let transitions = 0;
  for (let part = 0; part < ELECTION_REPEATS; part++) {
    const started = performance.now();
    transitions = 0;
    for (let seed = 0; seed < trials; seed++) {
      const run = createRaftRun(seed, config);
      const cluster = cloneRaftCluster(start);
      advanceClusterUntil(cluster, run, 60 * SECOND, hasLeader);
      transitions += cluster.transitions;
    }
    best = Math.min(best, (performance.now() - started) / 1000);
  }
  return {
    perSecond: Math.round(trials / best),
    transitionsPerElection: round(transitions / trials, 1),
    transitionsPerSecond: Math.round(transitions / best),
  };
}

function hasLeader({ hosts }: SimulatedCluster): boolean {
  for (const { server } of hosts) if (server.role === 'leader') return true;
  return false;
}

/** Simulates and records a run in small steps, as the page does. */
function recordHistory(run: Run, length: number): Trace {
  const trace = createTrace(run);
  for (let time = 0; time <= length; time += 100 * MILLISECOND) extendTrace(trace, time);
  return trace;
}

/** The cost of recording ten virtual minutes under client load, and of seeking in them. */
function historyCost() {
  const length = 600 * SECOND;
  const run = faultFreeRun(3, 5);
  const collect = garbageCollector();
  collect();
  const before = process.memoryUsage().heapUsed;
  const started = performance.now();
  const trace = recordHistory(run, length);
  const seconds = (performance.now() - started) / 1000;
  trace.cache.segments.clear();
  trace.tail = [];
  collect();
  const bytes = process.memoryUsage().heapUsed - before;
  const { transitions } = trace.head;
  return {
    recordedTransitionsPerSecond: Math.round(transitions / seconds),
    bytesPerTransition: round(bytes / transitions, 1),
    megabytesPerVirtualHour: round((bytes * 6) / 1e6, 1),
    seekMilliseconds: quantiles(timesOf(500, (i) => clusterHashAt(trace, (i * 7919 * MILLISECOND) % length))),
    frameAfterSeekMilliseconds: quantiles(timesOf(500, (i) => frameAt(trace, (i * 104_729 * MILLISECOND) % length))),
  };
}

/** Node exposes its garbage collector only with a flag. */
function garbageCollector(): () => void {
  setFlagsFromString('--expose-gc');
  return runInNewContext('gc') as () => void;
}

function timesOf(count: number, work: (i: number) => unknown): number[] {
  return Array.from({ length: count }, (_, i) => {
    const started = performance.now();
    work(i);
    return performance.now() - started;
  });
}

function quantiles(times: number[]) {
  const at = (p: number) => round(quantile(times, p) ?? Number.NaN, 3);
  return { p50: at(0.5), p95: at(0.95), p99: at(0.99) };
}

const round = (value: number, digits: number): number => Number(value.toFixed(digits));

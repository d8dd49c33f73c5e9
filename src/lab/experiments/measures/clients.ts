/** What clients experience: throughput, latency and staleness, measured from `WARM_UP_TIME` on. */
import { mean as average, median } from 'd3';
import {
  advanceClusterUntil,
  type FinishedOperation,
  type Microseconds,
  SECOND,
  type SimulatedCluster,
} from '../../../engine/sim';
import type { ExperimentTrial, TrialMeasurement } from '../trial-setup';

/** Operations that start before this time aren't measured, to give the clients time to find the leader. */
export const WARM_UP_TIME: Microseconds = SECOND / 2;

const isRead = ({ operation }: FinishedOperation): boolean => operation.type === 'get' || operation.type === 'read';
const lengthOf = ({ invokedAt, finishedAt }: FinishedOperation): number => (finishedAt - invokedAt) / 1000;

/** Successful operations per second. */
export function measureOperationRate(trial: ExperimentTrial): TrialMeasurement {
  const done = operationsOf(trial).filter(({ invokedAt }) => invokedAt >= WARM_UP_TIME);
  const seconds = (trial.limit - WARM_UP_TIME) / SECOND;
  return { value: seconds > 0 ? done.length / seconds : null, at: slowest(done)?.invokedAt ?? WARM_UP_TIME };
}

/** Median latency of writes in milliseconds. */
export function measureWriteLatency(trial: ExperimentTrial): TrialMeasurement {
  const writes = operationsOf(trial).filter((one) => one.invokedAt >= WARM_UP_TIME && !isRead(one));
  return { value: median(writes, lengthOf) ?? null, at: slowest(writes)?.invokedAt ?? WARM_UP_TIME };
}

/**
 * The reads per second that a client would get if it read again after each answer, which is the inverse of the mean
 * read latency.
 */
export function measureReadRate(trial: ExperimentTrial): TrialMeasurement {
  const reads = operationsOf(trial).filter((one) => one.invokedAt >= WARM_UP_TIME && isRead(one));
  const mean = average(reads, lengthOf) ?? null;
  return { value: mean === null || mean === 0 ? null : 1000 / mean, at: slowest(reads)?.invokedAt ?? WARM_UP_TIME };
}

/**
 * Average staleness of reads in milliseconds: how long before the read started the returned value had been overwritten
 * by a completed write. Requires writes that increment one key.
 */
export function measureReadStaleness(trial: ExperimentTrial): TrialMeasurement {
  const done = operationsOf(trial);
  const overwritten = new Map<number, Microseconds>();
  for (const one of done) if (!isRead(one)) overwritten.set(Number(one.value) - 1, one.finishedAt);
  const ages = done
    .filter((one) => isRead(one) && one.invokedAt >= WARM_UP_TIME)
    .map((read) => ({
      read,
      age: Math.max(0, read.invokedAt - (overwritten.get(Number(read.value)) ?? read.invokedAt)),
    }));
  let oldest = ages[0];
  for (const one of ages) if (one.age > oldest.age) oldest = one;
  const value = average(ages, ({ age }) => age / 1000) ?? null;
  return { value, at: oldest?.read.invokedAt ?? WARM_UP_TIME };
}

/** The successful operations, in the order they completed. */
function operationsOf({ cluster, run, limit }: ExperimentTrial): FinishedOperation[] {
  const done: FinishedOperation[] = [];
  const seen = cluster.clients.map(({ recent }) => recent);
  advanceClusterUntil(cluster, run, limit, ({ clients }: SimulatedCluster) => {
    for (let i = 0; i < clients.length; i++) {
      const { recent } = clients[i];
      if (recent === seen[i]) continue;
      // A transition delivers at most one response, so checking the last operation is enough.
      const last = recent[recent.length - 1];
      seen[i] = recent;
      if (last !== undefined && last.status === 'ok') done.push(last);
    }
    return false;
  });
  return done;
}

function slowest(done: readonly FinishedOperation[]): FinishedOperation | null {
  let found: FinishedOperation | null = null;
  for (const one of done) if (found === null || lengthOf(one) > lengthOf(found)) found = one;
  return found;
}

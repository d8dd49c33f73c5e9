/** What clients experience: throughput, latency and staleness, measured from `WARM_UP_TIME` on. */
import { greatest, mean, median } from 'd3';
import { type FinishedOperation, type Microseconds, SECOND } from '../../../engine/sim';
import { advanceTrial, type ExperimentTrial, leaveOut, type TrialMeasurement } from '../trial-setup';

/** Operations that start before this time aren't measured, to give the clients time to find the leader. */
export const WARM_UP_TIME: Microseconds = SECOND / 2;

const isRead = ({ operation }: Pick<FinishedOperation, 'operation'>): boolean =>
  operation.type === 'get' || operation.type === 'read';
const lengthOf = ({ invokedAt, finishedAt }: FinishedOperation): number => (finishedAt - invokedAt) / 1000;
const isOk = ({ status }: FinishedOperation): boolean => status === 'ok';
const isMeasured = ({ invokedAt }: Pick<FinishedOperation, 'invokedAt'>): boolean => invokedAt >= WARM_UP_TIME;

/** Successful operations per second. */
export function measureOperationRate(trial: ExperimentTrial): TrialMeasurement {
  const done = operationsOf(trial).filter((one) => isOk(one) && isMeasured(one));
  const value = done.length / ((trial.limit - WARM_UP_TIME) / SECOND);
  return { value, at: greatest(done, lengthOf)?.invokedAt ?? WARM_UP_TIME };
}

/** Median latency of writes in milliseconds. */
export const measureWriteLatency = (trial: ExperimentTrial) => measureLatencies(trial, false, (all) => median(all)!);

/**
 * The reads per second that a client would get if it read again after each answer, which is the inverse of the mean
 * read latency.
 */
export const measureReadRate = (trial: ExperimentTrial) => measureLatencies(trial, true, (all) => 1000 / mean(all)!);

/** Summarizes the latencies of reads or writes, unless the slowest ones are missing because they got no answer. */
function measureLatencies(
  trial: ExperimentTrial,
  ofReads: boolean,
  summarize: (latencies: number[]) => number,
): TrialMeasurement {
  const done = operationsOf(trial).filter((one) => isMeasured(one) && isRead(one) === ofReads);
  const slowest = greatest(done, lengthOf);
  if (slowest === undefined) return leaveOut('unanswered', WARM_UP_TIME);
  // Any trial can end during an operation, so only one that has waited far longer than the rest is a concern.
  const overdue = trial.limit - 2 * (slowest.finishedAt - slowest.invokedAt);
  const pending = trial.cluster.clients.flatMap((client) => client.pending).filter((one) => isRead(one) === ofReads);
  const lost = done.find((one) => !isOk(one)) ?? pending.find(({ invokedAt }) => invokedAt < overdue);
  return lost
    ? leaveOut('unanswered', lost.invokedAt)
    : { value: summarize(done.map(lengthOf)), at: slowest.invokedAt };
}

/**
 * Average staleness of reads in milliseconds: how long before the read started the returned value had been overwritten
 * by a completed write. Requires writes that increment one key.
 */
export function measureReadStaleness(trial: ExperimentTrial): TrialMeasurement {
  const done = operationsOf(trial).filter(isOk);
  const overwritten = new Map<number, Microseconds>();
  for (const one of done) if (!isRead(one)) overwritten.set(Number(one.value) - 1, one.finishedAt);
  const ages = done
    .filter((one) => isRead(one) && isMeasured(one))
    .map((read) => ({
      read,
      age: Math.max(0, read.invokedAt - (overwritten.get(Number(read.value)) ?? read.invokedAt)),
    }));
  const oldest = greatest(ages, ({ age }) => age);
  if (oldest === undefined) return leaveOut('unanswered', WARM_UP_TIME);
  return { value: mean(ages, ({ age }) => age / 1000)!, at: oldest.read.invokedAt };
}

/** The operations that ended, in that order. */
function operationsOf(trial: ExperimentTrial): FinishedOperation[] {
  const done: FinishedOperation[] = [];
  const seen = trial.cluster.clients.map(({ recent }) => recent);
  advanceTrial(trial, trial.limit, ({ clients }) => {
    for (let i = 0; i < clients.length; i++) {
      const { recent } = clients[i];
      if (recent === seen[i]) continue;
      // A transition delivers at most one response, so checking the last operation is enough.
      const last = recent[recent.length - 1];
      seen[i] = recent;
      if (last !== undefined) done.push(last);
    }
    return false;
  });
  return done;
}

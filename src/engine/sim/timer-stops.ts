/** While timers are stopped, messages still travel and clocks advance, but nothing times out and no client retries. */
import type { SimulatedCluster } from './cluster-state';
import type { Microseconds, TimerStop } from './run';

type Stops = readonly TimerStop[] | undefined;

/** While a cluster is directed by hand, its timers are stopped until this time, which no run reaches. */
export const END_OF_HOLD: Microseconds = 4e12;

export const stopsOfHold = (since: Microseconds): Stops => [{ from: since, to: END_OF_HOLD }];

/** The stops that apply to a cluster's timers. */
export const timerStopsOf = ({ byHand }: Pick<SimulatedCluster, 'byHand'>, scripted: Stops): Stops =>
  byHand === undefined ? scripted : stopsOfHold(byHand.since);

export const areTimersStopped = (stops: Stops, time: Microseconds): boolean =>
  stops?.some(({ from, to }) => from <= time && time < to) ?? false;

/** When a timer of this length expires if it is set at `now`. */
export function timerExpiry(stops: Stops, now: Microseconds, length: Microseconds): Microseconds {
  let at = now + length;
  if (stops === undefined) return at;
  for (const { from, to } of stops) if (to > now && from <= at) at += to - Math.max(from, now);
  return at;
}

/** How long timers run between two times, leaving out the stops. */
export function timerTimeBetween(stops: Stops, start: Microseconds, end: Microseconds): Microseconds {
  let length = end - start;
  if (stops === undefined) return length;
  for (const { from, to } of stops) length -= Math.max(0, Math.min(to, end) - Math.max(from, start));
  return length;
}

/** Updates the deadlines when the stops after `now` change, so that every timer keeps the time that it has left. */
export function moveDeadlines(
  { hosts, clients }: SimulatedCluster,
  now: Microseconds,
  before: Stops,
  after: Stops,
): void {
  const moved = (at: Microseconds) =>
    at <= now || !Number.isFinite(at) ? at : timerExpiry(after, now, timerTimeBetween(before, now, at));
  for (const host of hosts) {
    host.electionAt = moved(host.electionAt);
    host.heartbeatAt = moved(host.heartbeatAt);
  }
  for (const client of clients) {
    client.pending = client.pending.map((pending) => ({ ...pending, retryAt: moved(pending.retryAt) }));
    if (Number.isFinite(client.wakeAt))
      client.wakeAt = Math.min(client.nextAt, ...client.pending.map(({ retryAt }) => retryAt));
  }
}

/** The stops, truncated at the given time. */
export const timerStopsBefore = (stops: Stops, time: Microseconds): TimerStop[] =>
  (stops ?? []).filter(({ from }) => from < time).map(({ from, to }) => ({ from, to: Math.min(to, time) }));

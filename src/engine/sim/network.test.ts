import { describe, expect, test } from 'vitest';
import { testRun } from '../../testing/runs/simulator-test-helpers';
import {
  directedLinkIndex,
  type Flight,
  LOST_MESSAGE_PATH_FRACTION,
  type Packet,
  type SimulatedCluster,
} from './cluster-state';
import { maybeDuplicateFlight, messageLossTime, transmitPacket } from './network';
import { createRaftCluster } from './raft-cluster';
import type { LatencyShape, LinkQuality } from './run';

const COUNT = 4000;
const SPAN = { min: 10_000, max: 20_000 };

const vote = (from: number, to: number): Packet => ({
  type: 'RequestVote',
  id: 1,
  from,
  to,
  term: 1,
  lastLogIndex: 0,
  lastLogTerm: 0,
  transfer: false,
});
const request: Packet = {
  type: 'ClientRequest',
  id: 1,
  from: 1,
  to: 2,
  command: { type: 'client', client: 1, serial: 1, oldest: 1, operation: { type: 'get', key: 'x' } },
};

const clusterWith = (quality: Partial<LinkQuality>): SimulatedCluster =>
  createRaftCluster(testRun({ network: { latency: SPAN, ...quality } }));

/** Sends `count` packets, one every 1000 µs, and returns their flights and duplicates. */
function sendMany(cluster: SimulatedCluster, packet: Packet, count = COUNT, seed = 1): [Flight, Flight | null][] {
  return Array.from({ length: count }, (_, i) => {
    const flight = transmitPacket(cluster, seed, packet, i * 1000, 0);
    return [flight, maybeDuplicateFlight(cluster, seed, flight)];
  });
}

const latencies = (flights: [Flight, Flight | null][]) => flights.map(([{ sentAt, arrivesAt }]) => arrivesAt - sentAt);
const mean = (list: number[]) => list.reduce((sum, each) => sum + each, 0) / list.length;
const share = (list: number[], accept: (each: number) => boolean) => list.filter(accept).length / list.length;
const shaped = (shape: LatencyShape, latency = SPAN) =>
  latencies(sendMany(clusterWith({ shape, latency }), vote(1, 2)));

describe('latency', () => {
  test.each(['uniform', 'triangular'] as const)('of shape %s stays within its range and is an integer', (shape) => {
    const found = shaped(shape);
    expect(found.every((each) => Number.isInteger(each) && each >= SPAN.min && each <= SPAN.max)).toBe(true);
    expect(Math.abs(mean(found) - 15_000)).toBeLessThan(150);
  });

  test('includes both ends of its range', () => {
    expect([...new Set(shaped('uniform', { min: 3, max: 5 }))].sort()).toEqual([3, 4, 5]);
  });

  test('of shape uniform is equally likely in each quarter of the range', () => {
    for (const quarter of [0, 1, 2, 3]) {
      const from = SPAN.min + quarter * 2500;
      expect(share(shaped('uniform'), (each) => each >= from && each < from + 2500)).toBeCloseTo(0.25, 1);
    }
  });

  test('of shape triangular is mostly in the middle half', () => {
    expect(share(shaped('triangular'), (each) => each >= 12_500 && each <= 17_500)).toBeCloseTo(0.75, 1);
  });

  test('of shape tail is mostly in the lower half and sometimes far beyond the range', () => {
    const found = shaped('tail');
    expect(Math.min(...found)).toBeGreaterThanOrEqual(SPAN.min);
    expect(share(found, (each) => each < 15_000)).toBeGreaterThan(0.6);
    expect(share(found, (each) => each > 20_000)).toBeGreaterThan(0.05);
    expect(share(found, (each) => each > 20_000)).toBeLessThan(0.3);
    expect(Math.max(...found)).toBeGreaterThan(40_000);
    expect(Math.max(...found)).toBeLessThanOrEqual(SPAN.min + 32 * 10_000);
  });

  test.each(['uniform', 'triangular', 'tail'] as const)('of shape %s without a range is constant', (shape) => {
    expect(new Set(shaped(shape, { min: 7000, max: 7000 }))).toEqual(new Set([7000]));
  });

  test('reorders messages only if it varies', () => {
    const overtakes = (found: number[]) => found.some((each, i) => i > 0 && each + 1000 < found[i - 1]);
    expect(overtakes(shaped('uniform'))).toBe(true);
    expect(overtakes(shaped('uniform', { min: 7000, max: 7000 }))).toBe(false);
  });
});

describe('loss', () => {
  test.each([0, 50_000, 500_000, 1_000_000])('at a rate of %i millionths', (loss) => {
    const flights = sendMany(clusterWith({ loss }), vote(1, 2));
    const lost = flights.filter(([{ dropReason }]) => dropReason === 'loss').length / COUNT;

    // Four standard deviations are less than 0.032.
    expect(Math.abs(lost - loss / 1_000_000)).toBeLessThan(loss % 1_000_000 === 0 ? 1e-9 : 0.032);
  });

  test('happens in transit, before the message arrives', () => {
    const [[flight]] = sendMany(clusterWith({ loss: 1_000_000 }), vote(1, 2), 1);

    expect(flight.due).toBe(messageLossTime(flight.sentAt, flight.arrivesAt));
    expect((flight.due - flight.sentAt) / (flight.arrivesAt - flight.sentAt)).toBeCloseTo(
      LOST_MESSAGE_PATH_FRACTION,
      3,
    );
  });

  test('does not change the latency of other messages', () => {
    const arrivals = (loss: number) => latencies(sendMany(clusterWith({ loss }), vote(1, 2), 100));
    expect(arrivals(500_000)).toEqual(arrivals(0));
  });
});

describe('duplication', () => {
  test.each([0, 100_000, 1_000_000])('at a rate of %i millionths', (duplication) => {
    const flights = sendMany(clusterWith({ duplication }), vote(1, 2));
    const copied = flights.filter(([, copy]) => copy !== null).length / COUNT;

    expect(Math.abs(copied - duplication / 1_000_000)).toBeLessThan(duplication % 1_000_000 === 0 ? 1e-9 : 0.032);
  });

  test('adds a second flight of the same message, with its own key and latency', () => {
    const flights = sendMany(clusterWith({ duplication: 1_000_000 }), vote(1, 2), 50);

    for (const [flight, copy] of flights) {
      expect(copy).toMatchObject({ packet: flight.packet, sentAt: flight.sentAt, key: flight.key + 1 });
    }
    expect(flights.some(([flight, copy]) => copy?.arrivesAt !== flight.arrivesAt)).toBe(true);
  });
});

describe('links', () => {
  test('have independent random streams: messages on one do not change another', () => {
    const quiet = clusterWith({});
    const busy = clusterWith({});
    sendMany(busy, vote(2, 1), 77);
    sendMany(busy, vote(1, 3), 33);
    sendMany(busy, request, 11);

    expect(latencies(sendMany(busy, vote(1, 2), 50))).toEqual(latencies(sendMany(quiet, vote(1, 2), 50)));
  });

  test('behave differently from each other, and for each seed', () => {
    const draws = [
      latencies(sendMany(clusterWith({}), vote(1, 2), 50)),
      latencies(sendMany(clusterWith({}), vote(2, 1), 50)),
      latencies(sendMany(clusterWith({}), vote(1, 2), 50, 2)),
    ];
    expect(new Set(draws.map(String)).size).toBe(3);
  });

  test('can have their own quality in one direction', () => {
    const cluster = clusterWith({});
    const quality: LinkQuality = { latency: { min: 5, max: 5 }, shape: 'uniform', loss: 0, duplication: 0 };
    cluster.network.links = { [directedLinkIndex(1, 2)]: quality };

    expect(latencies(sendMany(cluster, vote(1, 2), 1))).toEqual([5]);
    expect(latencies(sendMany(cluster, vote(2, 1), 1))[0]).toBeGreaterThanOrEqual(SPAN.min);
  });

  test('between clients and servers neither lose nor duplicate messages', () => {
    const flights = sendMany(clusterWith({ loss: 1_000_000, duplication: 1_000_000 }), request, 50);

    expect(flights.every(([{ dropReason }, copy]) => dropReason === null && copy === null)).toBe(true);
  });
});

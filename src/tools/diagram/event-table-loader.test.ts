import { afterEach, expect, it, vi } from 'vitest';
import { createRaftRun, defaultRunConfig, SECOND, withRecordedAction } from '../../engine/sim';
import { createTrace, extendTrace, forkTrace } from '../../engine/trace/trace-operations';
import { EventTableLoader } from './event-table-loader';

afterEach(() => vi.useRealTimers());

const run = createRaftRun(3, defaultRunConfig(5));

function longTrace() {
  const trace = createTrace(run);
  trace.interval = 100;
  extendTrace(trace, 30 * SECOND);
  return trace;
}

it('reads the whole run in slices', () => {
  vi.useFakeTimers();
  const trace = longTrace();
  let slices = 0;
  const reader = new EventTableLoader(trace, () => slices++);
  reader.read();
  vi.runAllTimers();
  expect(reader.isReading).toBe(false);
  expect(reader.eventTable.events.count).toBe(trace.head.transitions);
  expect(reader.cover({ from: 0, to: 30 * SECOND })).toBe(true);
  expect(slices).toBeLessThan(100);
});

it('limits its memory, and reads another part when the view moves there', () => {
  vi.useFakeTimers();
  const trace = longTrace();
  const reader = new EventTableLoader(trace, () => {}, 500);
  reader.read();
  vi.runAllTimers();
  const { events, until } = reader.eventTable;
  expect(events.count).toBeGreaterThanOrEqual(500);
  expect(events.count).toBeLessThan(700);
  expect(until).toBeLessThan(20 * SECOND);
  expect(reader.cover({ from: 0, to: 30 * SECOND })).toBe(false);
  expect(reader.cover({ from: 25 * SECOND, to: 25.5 * SECOND })).toBe(true);
  vi.runAllTimers();
  const later = reader.eventTable;
  expect(later.since).toBeLessThanOrEqual(24 * SECOND);
  expect(later.until).toBeGreaterThan(25.5 * SECOND);
  expect(later.events.count).toBeLessThan(700);
  expect(reader.cover({ from: 0, to: SECOND })).toBe(true);
  expect(reader.eventTable.since).toBe(0);
});

it('continues when an action extends the run, and restarts with a different run', () => {
  vi.useFakeTimers();
  const trace = longTrace();
  const reader = new EventTableLoader(trace, () => {});
  reader.read();
  vi.runAllTimers();
  const forked = forkTrace(trace, withRecordedAction(run, 20 * SECOND, { type: 'crash', server: 1 }));
  expect(reader.follow(forked)).toBe(true);
  expect(reader.eventTable.until).toBeGreaterThan(15 * SECOND);
  const other = createTrace(createRaftRun(4, defaultRunConfig(3)));
  expect(reader.follow(other)).toBe(false);
  expect(reader.eventTable.until).toBe(0);
  reader.end();
});

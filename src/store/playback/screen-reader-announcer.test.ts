import { expect, test } from 'vitest';
import { createRaftRun, MILLISECOND, withRecordedAction } from '../../engine/sim';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { ANNOUNCE_INTERVAL_MS, createAnnouncer } from './screen-reader-announcer';

const MS = MILLISECOND;
const quiet = createRaftRun(7);
const acted = withRecordedAction(quiet, 400 * MS, { type: 'crash', server: 2 });
const trace = createTrace(acted);
const between = (after: number, upTo: number) => transitionsBetween(trace, after, upTo);

test('announces at most once every 1.5 seconds and leaves nothing out', () => {
  const announcer = createAnnouncer();
  const said: number[] = [];
  const crashed = new Set<number>();
  const leaders = new Set<number>();
  for (let now = 0; now < 20_000; now += 16) {
    const announcement = announcer.look(Math.floor(now * 50), acted, true, between, now);
    if (announcement === null) continue;
    said.push(now);
    for (const server of announcement.crashed) crashed.add(server);
    if (announcement.leader !== null) leaders.add(announcement.leader.server);
  }
  expect(said.length).toBeGreaterThan(2);
  for (let i = 1; i < said.length; i++) expect(said[i] - said[i - 1]).toBeGreaterThanOrEqual(ANNOUNCE_INTERVAL_MS);
  expect([...crashed]).toEqual([2]);
  expect(leaders.size).toBeGreaterThan(0);
});

test('skipped events are not announced', () => {
  const announcer = createAnnouncer();
  announcer.look(0, acted, true, between, 0);
  expect(announcer.look(60_000 * MS, acted, true, between, 5000)).toBeNull();
  expect(announcer.look(100 * MS, acted, true, between, 10_000)).toBeNull();
  expect(announcer.look(900 * MS, createRaftRun(7), true, between, 15_000)).toBeNull();
});

test.each([400, 396.5, 250])(
  'an action is announced although it replaces the run, %d ms after the last check',
  (before) => {
    const announcer = createAnnouncer();
    announcer.look(before * MS, quiet, true, between, 0);
    expect(announcer.look(400.8 * MS, acted, true, between, 5000)).toMatchObject({ crashed: [2] });
    expect(announcer.look(400.9 * MS, acted, true, between, 10_000)).toBeNull();
  },
);

test('while paused only pending announcements are made', () => {
  const announcer = createAnnouncer();
  announcer.look(0, acted, true, between, 0);
  expect(announcer.look(300 * MS, acted, true, between, 5000)).not.toBeNull();
  expect(announcer.look(401 * MS, acted, true, between, 5100)).toBeNull();
  expect(announcer.look(401 * MS, acted, false, between, 7000)).toMatchObject({ crashed: [2] });
  expect(announcer.look(900 * MS, acted, false, between, 9000)).toBeNull();
});

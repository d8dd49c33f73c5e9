import { assert, expect, test } from 'vitest';
import { decodeRun } from '../../../engine/share/run-link';
import { frameAt } from '../../../engine/trace/frame-at';
import type { Frame } from '../../../engine/trace/frame-types';
import { createTrace, extendTrace } from '../../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { faultFreeProtocolRun } from '../../../lab/random-protocol-runs';
import { runOfScenario } from '../../../testing/runs/simulator-test-helpers';
import { leaderWhoseIndexesAreShown } from '../../primitives/geometry';
import { stagePicture } from '../stage-picture';
import { membershipStatusOf, voteTallyRowsOf } from './membership-status';

/** The frame of a scenario at a time in milliseconds. */
const scene = (id: string, ms: number): Frame => frameAt(createTrace(runOfScenario(id)), ms * 1000);

test('two leaders in one term keep the votes that each of them had', () => {
  const trace = createTrace(runOfScenario('break-voteTwice'));
  extendTrace(trace, 3_000_000);
  const won = trace.marks.filter(({ type }) => type === 'leader').map(({ at }) => at);
  const options = { size: { width: 1200, height: 480 }, texts: loadAllTextsSync('en').stage };
  const { marks } = stagePicture({ trace, time: won[1], view: { arrangement: 'rows' } }, null, options);
  const granted = marks.flatMap((mark) =>
    mark.type === 'strip' ? mark.seats.filter(({ vote }) => vote === 'yes' || vote === 'twice').length : [],
  );
  expect(granted).toEqual([2, 2]);
});

test('only elections of Raft have ballots', () => {
  const trace = createTrace(faultFreeProtocolRun('two-phase-commit', 1, 3));
  const frames = Array.from({ length: 200 }, (_, i) => frameAt(trace, i * 5000));
  expect(
    frames.some(({ eventHighlights }) => eventHighlights.some((echo) => echo.type === 'role' && echo.to === 'leader')),
  ).toBe(true);
  expect(frames.flatMap((frame) => frame.servers.map((server) => voteTallyRowsOf(server))).filter(Boolean)).toEqual([]);
});

test('a server that the leader counts is a voter, even before it hears of that', () => {
  const standings = Array.from({ length: 60 }, (_, i) => {
    const frame = scene('joint-consensus', i * 10);
    const { servers } = frame;
    const leader = leaderWhoseIndexesAreShown(servers, null);
    return servers
      .filter(({ id }) => leader?.configuration.voters.includes(id) || leader?.configuration.next?.includes(id))
      .map((server) => membershipStatusOf(server, leader, frame));
  });
  expect(new Set(standings.flat())).toEqual(new Set(['voter']));
});

test('a removed server stays removed, whatever it goes on to do', () => {
  const run = decodeRun('AcGogo1QYH__9lfh9L0vUMcgnyY');
  assert(run.ok);
  const trace = createTrace(run.value);
  const statusesOf = (id: number) =>
    Array.from({ length: 300 }, (_, i) => frameAt(trace, 900_000 + i * 5000))
      .map((frame) => membershipStatusOf(frame.servers[id - 1], leaderWhoseIndexesAreShown(frame.servers, null), frame))
      .filter((status, i, all) => status !== all[i - 1]);
  expect(statusesOf(1)).toEqual(['voter', 'leaving', 'removed']);
  expect(statusesOf(2)).toEqual(['voter', 'leaving', 'removed']);
});

/** The levels of "Be a server", in order. Their timing is exact, so messages take as long as the level says. */
import type { ServerId } from '../../engine/cluster-model';
import type { Run } from '../../engine/sim';
import {
  FIGURE_8_TIMES,
  figure8Scenario,
  paperFigureConfig,
  randomTimeoutConfig,
  scriptedRun,
  type TimedAction,
} from '../scenarios';
import { act, ms } from '../vocabulary';
import { type BeAServerLevel, USER_PLAYED_SERVER_ID } from './level-types';

/** A cluster whose election timers run out by themselves, and whose messages take 10 ms. */
function runWithTimers(seed: number, ...actions: readonly TimedAction[]): Run {
  const base = randomTimeoutConfig();
  const exact = { min: ms(10), max: ms(10) };
  const config = { ...base, network: { ...base.network, latency: exact }, disk: { min: ms(1), max: ms(1) } };
  return scriptedRun(seed, config, actions);
}

/**
 * A cluster whose election timers expire only when the level says so. Every server has one entry. The first `voters`
 * servers can vote, or all of them if it's 0.
 */
function figureOf(voters: number, ...actions: readonly TimedAction[]): Run {
  const start = { currentTerm: 1, votedFor: null, log: [1] };
  const config = paperFigureConfig([start, start, start, start, start], ms(50), { noop: true });
  return scriptedRun(1, { ...config, voters }, actions);
}

const figure = (...actions: readonly TimedAction[]): Run => figureOf(0, ...actions);

/** Swaps `other` and the reader's server in a run's actions. */
function withReaderAs(run: Run, other: ServerId): Run {
  const swapped = (id: unknown) => (id === other ? USER_PLAYED_SERVER_ID : id === USER_PLAYED_SERVER_ID ? other : id);
  const actions = JSON.parse(JSON.stringify(run.actions), (name, value) =>
    ['server', 'from', 'to'].includes(name)
      ? swapped(value)
      : name === 'groups'
        ? value.map((group: number[]) => group.map(swapped))
        : value,
  );
  return { ...run, actions };
}

export const LEVELS: readonly BeAServerLevel[] = [
  {
    id: 'first-vote',
    // Two servers are down, so the candidate needs the reader's vote.
    run: runWithTimers(1, [20, act.crash(4)], [21, act.crash(5)], [100, act.expireTimer(1)]),
    from: ms(90),
    until: ms(150),
    decides: ['grantVote'],
  },
  {
    id: 'second-candidate',
    run: runWithTimers(
      1,
      [1, act.linkLatency(1, 3, 12), 'trick'],
      [1, act.linkLatency(4, 2, 30), 'trick'],
      [1, act.linkLatency(1, 5, 30), 'trick'],
      [1, act.linkLatency(1, 4, 30), 'trick'],
      [1, act.linkLatency(4, 3, 17), 'trick'],
      [1, act.linkLatency(4, 1, 30), 'trick'],
      [100, act.expireTimer(1)],
      [100, act.expireTimer(4)],
    ),
    from: ms(90),
    until: ms(170),
    decides: ['grantVote'],
  },
  {
    id: 'stale-log',
    run: runWithTimers(
      1,
      [20, act.expireTimer(2)],
      [60, act.cut(2, 1)],
      [60, act.cut(2, 5)],
      [62, act.put('x', '1', { to: 2 })],
      // This write is early enough for S3 and S4 to hear that it's committed.
      [80, act.put('x', '2', { to: 2 })],
      [150, act.crash(2)],
      [160, act.heal()],
      [170, act.expireTimer(5)],
      // The last candidate needs the reader's vote.
      [205, act.crash(1)],
      [220, act.expireTimer(4)],
    ),
    from: ms(150),
    until: ms(290),
    decides: ['grantVote'],
  },
  {
    id: 'missing-entries',
    run: figure(
      [10, act.expireTimer(1)],
      [60, act.isolate(3)],
      [62, act.put('x', '1', { to: 1 })],
      [110, act.partition([1], [5], [2, 3, 4])],
      [111, act.put('x', '2', { to: 1 })],
      [112, act.rejoin(3)],
      [120, act.expireTimer(2)],
      // The previous term's leader is back. S2 can't reach it or S5.
      [203, act.cut(2, 1)],
      [204, act.cut(2, 5)],
      [205, act.partition()],
      [262, act.crash(2)],
      [268, act.expireTimer(1)],
      // If the reader left a gap in the log, its server now becomes the leader although it's missing a committed entry.
      [310, act.expireTimer(3)],
    ),
    from: ms(135),
    until: ms(340),
    decides: ['acceptEntries'],
  },
  {
    id: 'conflicting-entries',
    run: figure(
      [10, act.expireTimer(1)],
      // S1 and S3 are cut off, and get two entries that no other server has.
      [40, act.partition([1, 3], [2, 4, 5])],
      [45, act.put('x', '1', { to: 1 })],
      [46, act.put('x', '2', { to: 1 })],
      [100, act.crash(1)],
      [110, act.expireTimer(4)],
      [140, act.put('x', '3', { to: 4 })],
      // The first message to S3 is slow, and the next one overtakes it.
      [150, act.linkLatency(4, 3, 60), 'trick'],
      [180, act.heal()],
      [190, act.linkLatency(4, 3, 8), 'trick'],
      [195, act.cut(4, 2)],
      [200, act.put('x', '4', { to: 4 })],
      [205, act.restart(1)],
      [206, act.cut(4, 1)],
      [270, act.crash(4)],
      [275, act.expireTimer(2)],
      [320, act.expireTimer(5)],
    ),
    from: ms(170),
    until: ms(370),
    decides: ['keepEntries'],
  },
  {
    id: 'own-election',
    run: runWithTimers(
      1,
      [20, act.expireTimer(2)],
      [100, act.crash(2)],
      [110, act.restart(2)],
      [115, act.partition([3, 4], [1, 2, 5])],
      [130, act.expireTimer(3)],
      [135, act.expireTimer(1)],
      [180, act.heal()],
      [240, act.crash(1)],
      [290, act.expireTimer(3)],
    ),
    from: ms(120),
    until: ms(360),
    decides: ['standForElection', 'countVotes'],
  },
  {
    id: 'commit',
    run: figure(
      [10, act.expireTimer(3)],
      [11, act.linkLatency(1, 3, 15), 'trick'],
      [11, act.linkLatency(2, 3, 18), 'trick'],
      [11, act.linkLatency(5, 3, 21), 'trick'],
      [60, act.put('x', '1', { to: 3 })],
      [110, act.partition([3, 4], [1, 2, 5])],
      [112, act.put('x', '2', { to: 3 })],
      [170, act.expireTimer(1)],
      [230, act.heal()],
    ),
    from: ms(75),
    until: ms(300),
    decides: ['commitEntries'],
  },
  {
    id: 'figure-8',
    run: withReaderAs(figure8Scenario.run, 1),
    // From here on, a majority has entry 2, so only its old term keeps it from being committed.
    from: FIGURE_8_TIMES.c - ms(65),
    until: figure8Scenario.until,
    decides: ['commitEntries'],
  },
  {
    id: 'restart',
    run: runWithTimers(
      1,
      [1, act.linkLatency(1, 3, 12), 'trick'],
      [1, act.linkLatency(1, 4, 80), 'trick'],
      [1, act.linkLatency(1, 5, 80), 'trick'],
      [1, act.linkLatency(4, 1, 80), 'trick'],
      [1, act.linkLatency(4, 2, 80), 'trick'],
      [1, act.linkLatency(4, 3, 50), 'trick'],
      [100, act.expireTimer(1)],
      [100, act.expireTimer(4)],
      // Keep S1's entries from reaching the reader, whose log would then be a second reason to reject S4.
      [115, act.linkLatency(1, 3, 80), 'trick'],
      [125, act.crash(3)],
      [135, act.restart(3)],
    ),
    from: ms(120),
    until: ms(220),
    decides: ['grantVote'],
  },
  {
    id: 'members',
    run: figureOf(
      3,
      [10, act.expireTimer(3)],
      [60, act.changeMembers(3, [3, 4, 5], true)],
      // S1 and S2 never hear of the change.
      [80, act.partition([1, 2], [3, 4, 5])],
      [150, act.expireTimer(1)],
      [210, act.heal()],
    ),
    from: ms(60),
    until: ms(260),
    decides: ['commitEntries'],
  },
];

export const findLevel = (id: string): BeAServerLevel | null => LEVELS.find((level) => level.id === id) ?? null;

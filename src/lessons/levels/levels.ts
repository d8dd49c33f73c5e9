/** The levels of "Be a server", in order. Every run is exact: messages take the time that the level says. */
import type { ServerId } from '../../engine/cluster-model';
import { createRaftRun, MILLISECOND, type Run } from '../../engine/sim';
import {
  changeMembers,
  clientPut,
  crash,
  cutLink,
  expireTimer,
  FIGURE_8_TIMES,
  figure8Scenario,
  heal,
  isolate,
  paperFigureConfig,
  partition,
  randomTimeoutConfig,
  rejoin,
  restart,
  setLinkLatency,
  type TimedAction,
  timedActions,
} from '../scenarios';
import { type Level, USER_SERVER_ID } from './level-types';

const ms = (time: number) => Math.round(time * MILLISECOND);

/** A cluster whose election timers run out by themselves, and whose messages take 10 ms. */
function runWithTimers(seed: number, ...actions: readonly TimedAction[]): Run {
  const base = randomTimeoutConfig();
  const exact = { min: ms(10), max: ms(10) };
  const config = { ...base, network: { ...base.network, latency: exact }, disk: { min: ms(1), max: ms(1) } };
  return { ...createRaftRun(seed, config), actions: timedActions(...actions) };
}

/** A cluster whose timers run out only when the level says so. All have one entry, and the first `voters` vote. */
function figureOf(voters: number, ...actions: readonly TimedAction[]): Run {
  const start = { currentTerm: 1, votedFor: null, log: [1] };
  const config = paperFigureConfig([start, start, start, start, start], ms(50), { noop: true });
  return { ...createRaftRun(1, { ...config, voters }), actions: timedActions(...actions) };
}

const figure = (...actions: readonly TimedAction[]): Run => figureOf(0, ...actions);

/** The run with the ids of `other` and the reader's server swapped. */
function withReaderAs(run: Run, other: ServerId): Run {
  const swapped = (id: unknown) => (id === other ? USER_SERVER_ID : id === USER_SERVER_ID ? other : id);
  const actions = JSON.parse(JSON.stringify(run.actions), (name, value) =>
    ['server', 'from', 'to'].includes(name)
      ? swapped(value)
      : name === 'groups'
        ? value.map((group: number[]) => group.map(swapped))
        : value,
  );
  return { ...run, actions };
}

export const LEVELS: readonly Level[] = [
  {
    id: 'first-vote',
    // Two servers are down, so the candidate needs the reader's vote.
    run: runWithTimers(1, [20, crash(4)], [21, crash(5)], [100, expireTimer(1)]),
    from: ms(90),
    until: ms(150),
    decides: ['grantVote'],
  },
  {
    id: 'second-candidate',
    run: runWithTimers(
      1,
      [1, setLinkLatency(1, 3, 12)],
      [1, setLinkLatency(4, 2, 30)],
      [1, setLinkLatency(1, 5, 30)],
      [1, setLinkLatency(1, 4, 30)],
      [1, setLinkLatency(4, 3, 17)],
      [1, setLinkLatency(4, 1, 30)],
      [100, expireTimer(1)],
      [100, expireTimer(4)],
    ),
    from: ms(90),
    until: ms(170),
    decides: ['grantVote'],
  },
  {
    id: 'stale-log',
    run: runWithTimers(
      1,
      [20, expireTimer(2)],
      [60, cutLink(2, 1)],
      [60, cutLink(2, 5)],
      [62, clientPut('x', '1', 2)],
      // Early enough for the followers to hear that it is committed.
      [80, clientPut('x', '2', 2)],
      [150, crash(2)],
      [160, heal()],
      [170, expireTimer(5)],
      // The last candidate needs the reader's vote.
      [205, crash(1)],
      [220, expireTimer(4)],
    ),
    from: ms(150),
    until: ms(290),
    decides: ['grantVote'],
  },
  {
    id: 'missing-entries',
    run: figure(
      [10, expireTimer(1)],
      [60, isolate(3)],
      [62, clientPut('x', '1', 1)],
      [110, partition([1], [5], [2, 3, 4])],
      [111, clientPut('x', '2', 1)],
      [112, rejoin(3)],
      [120, expireTimer(2)],
      // The leader of the earlier term is back. S2 does not reach it, nor S5.
      [203, cutLink(2, 1)],
      [204, cutLink(2, 5)],
      [205, partition()],
      [262, crash(2)],
      [268, expireTimer(1)],
      // With a gap in its log, the reader then leads without a committed entry.
      [310, expireTimer(3)],
    ),
    from: ms(135),
    until: ms(340),
    decides: ['acceptEntries'],
  },
  {
    id: 'conflicting-entries',
    run: figure(
      [10, expireTimer(1)],
      // S1 and S3 are alone with two entries that nobody else has.
      [40, partition([1, 3], [2, 4, 5])],
      [45, clientPut('x', '1', 1)],
      [46, clientPut('x', '2', 1)],
      [100, crash(1)],
      [110, expireTimer(4)],
      [140, clientPut('x', '3', 4)],
      // The first message to S3 takes long, and the next one overtakes it.
      [150, setLinkLatency(4, 3, 60)],
      [180, heal()],
      [190, setLinkLatency(4, 3, 8)],
      [195, cutLink(4, 2)],
      [200, clientPut('x', '4', 4)],
      [205, restart(1)],
      [206, cutLink(4, 1)],
      [270, crash(4)],
      [275, expireTimer(2)],
      [320, expireTimer(5)],
    ),
    from: ms(170),
    until: ms(370),
    decides: ['keepEntries'],
  },
  {
    id: 'own-election',
    run: runWithTimers(
      1,
      [20, expireTimer(2)],
      [100, crash(2)],
      [110, restart(2)],
      [115, partition([3, 4], [1, 2, 5])],
      [130, expireTimer(3)],
      [135, expireTimer(1)],
      [180, heal()],
      [240, crash(1)],
      [290, expireTimer(3)],
    ),
    from: ms(120),
    until: ms(360),
    decides: ['standForElection', 'countVotes'],
  },
  {
    id: 'commit',
    run: figure(
      [10, expireTimer(3)],
      [11, setLinkLatency(1, 3, 15)],
      [11, setLinkLatency(2, 3, 18)],
      [11, setLinkLatency(5, 3, 21)],
      [60, clientPut('x', '1', 3)],
      [110, partition([3, 4], [1, 2, 5])],
      [112, clientPut('x', '2', 3)],
      [170, expireTimer(1)],
      [230, heal()],
    ),
    from: ms(75),
    until: ms(300),
    decides: ['commitEntries'],
  },
  {
    id: 'figure-8',
    run: withReaderAs(figure8Scenario.run, 1),
    // From here on a majority has entry 2, so only its old term keeps it from being committed.
    from: FIGURE_8_TIMES.c - ms(65),
    until: figure8Scenario.until,
    formerQuestionAt: 372_003,
    decides: ['commitEntries'],
  },
  {
    id: 'restart',
    run: runWithTimers(
      1,
      [1, setLinkLatency(1, 3, 12)],
      [1, setLinkLatency(1, 4, 80)],
      [1, setLinkLatency(1, 5, 80)],
      [1, setLinkLatency(4, 1, 80)],
      [1, setLinkLatency(4, 2, 80)],
      [1, setLinkLatency(4, 3, 50)],
      [100, expireTimer(1)],
      [100, expireTimer(4)],
      // No entry of S1 reaches the reader, whose log would then be a second reason to refuse S4.
      [115, setLinkLatency(1, 3, 80)],
      [125, crash(3)],
      [135, restart(3)],
    ),
    from: ms(120),
    until: ms(220),
    decides: ['grantVote'],
  },
  {
    id: 'members',
    run: figureOf(
      3,
      [10, expireTimer(3)],
      [60, changeMembers(3, [3, 4, 5], true)],
      // S1 and S2 never hear of the change.
      [80, partition([1, 2], [3, 4, 5])],
      [150, expireTimer(1)],
      [210, heal()],
    ),
    from: ms(60),
    until: ms(260),
    decides: ['commitEntries'],
  },
];

export const findLevel = (id: string): Level | null => LEVELS.find((level) => level.id === id) ?? null;

/** The levels of "Be a server", in order. Every run is exact: messages take the time that the level says. */
import type { ServerId } from '../../engine/cluster-model';
import { createRaftRun, MILLISECOND, type Run } from '../../engine/sim';
import {
  changeMembersAction,
  clientPutAction,
  crashAction,
  cutOneWayAction,
  expireTimerAction,
  FIGURE_8_TIMES,
  figure8Scenario,
  healAction,
  isolateAction,
  paperFigureConfig,
  partitionAction,
  randomTimeoutConfig,
  rejoinAction,
  restartAction,
  setLinkLatencyAction,
  type TimedAction,
  toRecordedActions,
} from '../scenarios';
import { type BeAServerLevel, USER_PLAYED_SERVER_ID } from './level-types';

const ms = (time: number) => Math.round(time * MILLISECOND);

/** A cluster whose election timers run out by themselves, and whose messages take 10 ms. */
function runWithTimers(seed: number, ...actions: readonly TimedAction[]): Run {
  const base = randomTimeoutConfig();
  const exact = { min: ms(10), max: ms(10) };
  const config = { ...base, network: { ...base.network, latency: exact }, disk: { min: ms(1), max: ms(1) } };
  return { ...createRaftRun(seed, config), actions: toRecordedActions(...actions) };
}

/** A cluster whose timers run out only when the level says so. All have one entry, and the first `voters` vote. */
function figureOf(voters: number, ...actions: readonly TimedAction[]): Run {
  const start = { currentTerm: 1, votedFor: null, log: [1] };
  const config = paperFigureConfig([start, start, start, start, start], ms(50), { noop: true });
  return { ...createRaftRun(1, { ...config, voters }), actions: toRecordedActions(...actions) };
}

const figure = (...actions: readonly TimedAction[]): Run => figureOf(0, ...actions);

/** The run with the ids of `other` and the reader's server swapped. */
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
    run: runWithTimers(1, [20, crashAction(4)], [21, crashAction(5)], [100, expireTimerAction(1)]),
    from: ms(90),
    until: ms(150),
    decides: ['grantVote'],
  },
  {
    id: 'second-candidate',
    run: runWithTimers(
      1,
      [1, setLinkLatencyAction(1, 3, 12)],
      [1, setLinkLatencyAction(4, 2, 30)],
      [1, setLinkLatencyAction(1, 5, 30)],
      [1, setLinkLatencyAction(1, 4, 30)],
      [1, setLinkLatencyAction(4, 3, 17)],
      [1, setLinkLatencyAction(4, 1, 30)],
      [100, expireTimerAction(1)],
      [100, expireTimerAction(4)],
    ),
    from: ms(90),
    until: ms(170),
    decides: ['grantVote'],
  },
  {
    id: 'stale-log',
    run: runWithTimers(
      1,
      [20, expireTimerAction(2)],
      [60, cutOneWayAction(2, 1)],
      [60, cutOneWayAction(2, 5)],
      [62, clientPutAction('x', '1', 2)],
      // Early enough for the followers to hear that it is committed.
      [80, clientPutAction('x', '2', 2)],
      [150, crashAction(2)],
      [160, healAction()],
      [170, expireTimerAction(5)],
      // The last candidate needs the reader's vote.
      [205, crashAction(1)],
      [220, expireTimerAction(4)],
    ),
    from: ms(150),
    until: ms(290),
    decides: ['grantVote'],
  },
  {
    id: 'missing-entries',
    run: figure(
      [10, expireTimerAction(1)],
      [60, isolateAction(3)],
      [62, clientPutAction('x', '1', 1)],
      [110, partitionAction([1], [5], [2, 3, 4])],
      [111, clientPutAction('x', '2', 1)],
      [112, rejoinAction(3)],
      [120, expireTimerAction(2)],
      // The leader of the earlier term is back. S2 does not reach it, nor S5.
      [203, cutOneWayAction(2, 1)],
      [204, cutOneWayAction(2, 5)],
      [205, partitionAction()],
      [262, crashAction(2)],
      [268, expireTimerAction(1)],
      // With a gap in its log, the reader then leads without a committed entry.
      [310, expireTimerAction(3)],
    ),
    from: ms(135),
    until: ms(340),
    decides: ['acceptEntries'],
  },
  {
    id: 'conflicting-entries',
    run: figure(
      [10, expireTimerAction(1)],
      // S1 and S3 are alone with two entries that nobody else has.
      [40, partitionAction([1, 3], [2, 4, 5])],
      [45, clientPutAction('x', '1', 1)],
      [46, clientPutAction('x', '2', 1)],
      [100, crashAction(1)],
      [110, expireTimerAction(4)],
      [140, clientPutAction('x', '3', 4)],
      // The first message to S3 takes long, and the next one overtakes it.
      [150, setLinkLatencyAction(4, 3, 60)],
      [180, healAction()],
      [190, setLinkLatencyAction(4, 3, 8)],
      [195, cutOneWayAction(4, 2)],
      [200, clientPutAction('x', '4', 4)],
      [205, restartAction(1)],
      [206, cutOneWayAction(4, 1)],
      [270, crashAction(4)],
      [275, expireTimerAction(2)],
      [320, expireTimerAction(5)],
    ),
    from: ms(170),
    until: ms(370),
    decides: ['keepEntries'],
  },
  {
    id: 'own-election',
    run: runWithTimers(
      1,
      [20, expireTimerAction(2)],
      [100, crashAction(2)],
      [110, restartAction(2)],
      [115, partitionAction([3, 4], [1, 2, 5])],
      [130, expireTimerAction(3)],
      [135, expireTimerAction(1)],
      [180, healAction()],
      [240, crashAction(1)],
      [290, expireTimerAction(3)],
    ),
    from: ms(120),
    until: ms(360),
    decides: ['standForElection', 'countVotes'],
  },
  {
    id: 'commit',
    run: figure(
      [10, expireTimerAction(3)],
      [11, setLinkLatencyAction(1, 3, 15)],
      [11, setLinkLatencyAction(2, 3, 18)],
      [11, setLinkLatencyAction(5, 3, 21)],
      [60, clientPutAction('x', '1', 3)],
      [110, partitionAction([3, 4], [1, 2, 5])],
      [112, clientPutAction('x', '2', 3)],
      [170, expireTimerAction(1)],
      [230, healAction()],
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
      [1, setLinkLatencyAction(1, 3, 12)],
      [1, setLinkLatencyAction(1, 4, 80)],
      [1, setLinkLatencyAction(1, 5, 80)],
      [1, setLinkLatencyAction(4, 1, 80)],
      [1, setLinkLatencyAction(4, 2, 80)],
      [1, setLinkLatencyAction(4, 3, 50)],
      [100, expireTimerAction(1)],
      [100, expireTimerAction(4)],
      // No entry of S1 reaches the reader, whose log would then be a second reason to refuse S4.
      [115, setLinkLatencyAction(1, 3, 80)],
      [125, crashAction(3)],
      [135, restartAction(3)],
    ),
    from: ms(120),
    until: ms(220),
    decides: ['grantVote'],
  },
  {
    id: 'members',
    run: figureOf(
      3,
      [10, expireTimerAction(3)],
      [60, changeMembersAction(3, [3, 4, 5], true)],
      // S1 and S2 never hear of the change.
      [80, partitionAction([1, 2], [3, 4, 5])],
      [150, expireTimerAction(1)],
      [210, healAction()],
    ),
    from: ms(60),
    until: ms(260),
    decides: ['commitEntries'],
  },
];

export const findLevel = (id: string): BeAServerLevel | null => LEVELS.find((level) => level.id === id) ?? null;

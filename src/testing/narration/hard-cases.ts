/**
 * Moments at which a plausible explanation is the wrong one. Each run has five servers, and S1 is elected by about 50
 * ms.
 */
import { type Action, defaultRunConfig } from '../../engine/sim';
import type { ActionAt } from '../runs/led-trace';

const { network, options, timing } = defaultRunConfig();

const crash = (at: number, server: number): ActionAt => [at, { type: 'crash', server }];
const restart = (at: number, server: number): ActionAt => [at, { type: 'restart', server }];
const timeOut = (at: number, server: number): ActionAt => [at, { type: 'expireTimer', server }];
const heal = (at: number): ActionAt => [at, { type: 'heal' }];
const link = (at: number, from: number, to: number, quality: Partial<typeof network>): ActionAt => [
  at,
  { type: 'setLink', from, to, quality: { ...network, ...quality } },
];
const write = (at: number, value: string, to: number | null, once?: true): ActionAt => [
  at,
  {
    type: 'clientRequest',
    client: 1,
    operation: { type: 'put', key: 'x', value },
    to,
    ...(once && { once }),
  } as Action,
];

const disks = (at: number, milliseconds: number, ...servers: number[]) =>
  servers.map((server): ActionAt => {
    const latency = { min: milliseconds * 1000, max: milliseconds * 1000 };
    return [at + server, { type: 'setDisk', server, latency }];
  });

const keepOnly = (at: number, ...voters: number[]): ActionAt => [
  at,
  { type: 'changeMembers', server: 1, voters, joint: false },
];
const turnOn = (at: number, change: Partial<typeof options>): ActionAt => [
  at,
  { type: 'setOptions', options: { ...options, ...change } },
];

const DEAD = { loss: 1_000_000 };
const SLOW = { latency: { min: 400_000, max: 400_000 } };

export const HARD_CASES = {
  /** S5 loses term 2 because of its log. Its only lost request was addressed to S1, which is down. */
  deniedForItsLog: [
    crash(100, 5),
    write(110, '1', 1, true),
    link(200, 5, 1, DEAD),
    crash(260, 1),
    restart(291, 5),
    timeOut(292, 5),
    timeOut(360, 3),
  ],
  /** S2 loses term 2 because three voters crash. The only lost request was addressed to a crashed server. */
  votersDown: [
    link(190, 2, 1, DEAD),
    crash(200, 1),
    timeOut(210, 2),
    crash(211, 3),
    crash(212, 4),
    restart(260, 3),
    restart(261, 4),
    timeOut(310, 2),
  ],
  /** Term 2 is split between S2 and S3, and the only lost request was addressed to S1, which is down. */
  splitWithLoss: [
    link(190, 2, 1, DEAD),
    link(191, 2, 5, { latency: { min: 30_000, max: 30_000 } }),
    link(192, 3, 4, { latency: { min: 30_000, max: 30_000 } }),
    crash(200, 1),
    timeOut(230, 2),
    timeOut(231, 3),
    timeOut(330, 4),
  ],
  /** x←1 takes effect at index 2. Its retry follows x←2 in the log, and isn't applied again. */
  retriedCopy: [write(100, '1', 1), crash(138, 1), timeOut(150, 2), write(200, '2', 2, true), restart(240, 1)],
  /** S5 can't win term 2 or reach S1, which learns about that term from a follower's reply. */
  deposedByAnother: [
    crash(100, 5),
    write(110, '1', 1, true),
    [200, { type: 'cut', from: 5, to: 1 }],
    restart(210, 5),
    timeOut(211, 5),
  ],
  /** S4 and S5 each come back in term 2, and only S5's reply reaches S1. */
  twoComeBack: [
    [100, { type: 'partition', groups: [[4], [5]] }],
    timeOut(150, 4),
    timeOut(151, 5),
    link(152, 4, 1, DEAD),
    heal(220),
  ],
  /** S1 has accepted x←1, but the client has moved on to another server. */
  acceptedMeanwhile: [link(90, 3, 1, SLOW), link(91, 4, 1, SLOW), crash(92, 5), write(150, '1', null)],
  /** S1 wins term 2 just before S5 times out. The heartbeats that S5 missed were from term 1. */
  newLeaderJustElected: [
    link(110, 1, 5, DEAD),
    crash(213, 1),
    link(214, 1, 5, {}),
    restart(216, 1),
    timeOut(217, 1),
    timeOut(254, 5),
  ],
  /** S5 gets the entries that it missed, but then misses the next one. */
  missesTheNext: [
    crash(100, 5),
    write(110, '1', 1, true),
    [200, { type: 'setClients', interval: 30_000 }],
    link(201, 1, 5, { latency: { min: 70_000, max: 70_000 } }),
    restart(210, 5),
  ],
  /** S2 is the leader, but the client is waiting to retry at S1, which is down. */
  waitsForItsTimer: [write(70, '1', 1, true), crash(150, 1), timeOut(175, 2), write(230, '2', null)],
  /** The leader crashes and restarts before anybody times out. */
  leaderRestarts: [crash(200, 1), restart(230, 1)],
  /** Three of five servers are down, and there's no leader to cut off. */
  nobodyToCutOff: [crash(200, 1), crash(210, 2), crash(220, 3)],
  /** S2 and S4 each lose term 2 on a side that has no majority, and then the network heals. */
  neitherSideCouldWin: [
    crash(200, 1),
    [201, { type: 'partition', groups: [[2, 3]] }],
    timeOut(230, 2),
    timeOut(231, 4),
    heal(280),
    timeOut(340, 3),
  ],
  /** Four of seven servers are connected, but only two of the old five. The change completes once S3 is back. */
  oldMajorityDown: [
    crash(150, 3),
    crash(151, 4),
    crash(152, 5),
    [160, { type: 'addServer' }],
    [161, { type: 'addServer' }],
    [170, { type: 'changeMembers', server: 1, voters: [1, 2, 3, 4, 5, 6, 7], joint: true }],
    restart(400, 3),
  ],
  /** The leader needs one of three followers whose disks hang. Replacing the disks doesn't end the writes in progress. */
  hungDisks: [...disks(100, 60_000, 2, 3, 4), write(300, '1', 1, true)],
  restoredDisks: [...disks(100, 60_000, 2, 3, 4), write(300, '1', 1, true), ...disks(400, 1, 2, 3, 4)],
  slowDisks: [...disks(100, 100, 2, 3, 4), write(300, '1', 1, true)],
  heldReplies: [2, 3, 4].map((from): ActionAt => [100 + from, { type: 'hold', from, to: 1 }]),
  /** The second write arrives while the first one is unacknowledged. */
  backToBack: [write(130, '1', 1, true), write(142, '2', 1, true)],
  /** S2 redirects the client, so the entry comes from its second attempt. */
  redirected: [write(130, '1', 2)],
  /** S5 times out twice after its removal, and its first reply deposes the leader that adds it again. */
  addedAgain: [
    turnOn(90, { stickyLeader: true }),
    keepOnly(100, 1, 2, 3, 4),
    timeOut(170, 5),
    timeOut(180, 5),
    keepOnly(220, 1, 2, 3, 4, 5),
  ],
  /** S5's term rose before its removal, and PreVote has held it since. */
  aheadBeforeRemoval: [
    [100, { type: 'isolate', server: 5 }],
    timeOut(110, 5),
    timeOut(120, 5),
    turnOn(130, { preVote: true }),
    keepOnly(140, 1, 2, 3, 4),
    [200, { type: 'rejoin', server: 5 }],
    keepOnly(220, 1, 2, 3, 4, 5),
  ],
  /** S6 is catching up when S1 steps down, but the higher term is S2's. */
  deposedWhileAdding: [
    [100, { type: 'addServer' }],
    link(110, 6, 1, SLOW),
    keepOnly(120, 1, 2, 3, 4, 5, 6),
    timeOut(150, 2),
  ],
  /** S6 has never timed out. It got its higher term from S2, which replaced S1 and began to add it too. */
  addedByOldLeader: [
    [90, { type: 'addServer' }],
    ...[2, 3, 4, 5].flatMap((id): ActionAt[] => [
      [100 + id, { type: 'cut', from: 1, to: id }],
      [100.5 + id, { type: 'cut', from: id, to: 1 }],
    ]),
    link(110, 6, 2, DEAD),
    timeOut(130, 2),
    [230, { type: 'changeMembers', server: 2, voters: [1, 2, 3, 4, 5, 6], joint: false }],
    keepOnly(270, 1, 2, 3, 4, 5, 6),
  ],
} satisfies Record<string, ActionAt[]>;

const cutTo = (to: number, ...senders: number[]) =>
  senders.map((from): ActionAt => [200 + from, { type: 'cut', from, to }]);
const setNetwork = (quality: Partial<typeof network>): ActionAt => [
  200,
  { type: 'setNetwork', quality: { ...network, ...quality } },
];
const setTiming = (change: Partial<typeof timing>): ActionAt => [
  200,
  { type: 'setTiming', timing: { ...timing, ...change } },
];

/** Runs for the sentences that neither the cases above nor the built-in scenarios reach. */
export const RARE_RUNS: Record<string, ActionAt[]> = {
  totalLoss: [setNetwork(DEAD)],
  heavyLoss: [setNetwork({ loss: 800_000 })],
  rareHeartbeats: [setTiming({ heartbeat: 3_000_000 })],
  similarTimeouts: [setTiming({ electionMax: 151_000 }), crash(400, 1)],
  sameTimeouts: [
    crash(200, 1),
    ...[2, 3, 4, 5].map(
      (server): ActionAt => [
        250 + server,
        { type: 'setElectionTimeout', server, timeout: { min: 200_000, max: 200_000 } },
      ],
    ),
  ],
  twoMuteFollowers: cutTo(1, 2, 3),
  oneWayLinks: [crash(150, 4), crash(151, 5), ...cutTo(1, 2), [210, { type: 'cut', from: 2, to: 3 }]],
  threeSides: [[200, { type: 'partition', groups: [[1, 2], [3]] }]],
  oneLeaves: [keepOnly(200, 1, 2, 3, 4)],
  deadNewcomer: [
    [100, { type: 'addServer' }],
    keepOnly(200, 1, 2, 3, 4, 5, 6),
    crash(201, 6),
    keepOnly(600, 1, 2, 3, 4, 5),
  ],
  twoAreIgnored: [turnOn(100, { stickyLeader: true }), keepOnly(200, 1, 2, 3, 4), keepOnly(300, 1, 2, 3)],
  allButOneLeave: [5, 4, 3, 2].flatMap((id, i) => [
    keepOnly(100 + 100 * i, ...[1, 2, 3, 4].slice(0, id - 1)),
    crash(170 + 100 * i, id),
  ]),
  wipedFollower: [write(100, '1', 1, true), [300, { type: 'wipe', server: 3 }]],
  droppedMessage: [[25, { type: 'drop', message: 1 }]],
  staleTerm: [crash(100, 5), timeOut(110, 2), timeOut(200, 3), restart(300, 5), timeOut(301, 5)],
  /** Figure 8(c). S2 wins without a no-op, and replicates a write that only it got from S1. */
  oldEntryOnMajority: [
    [100, { type: 'setOptions', options: { ...options, noop: false } }],
    [110, { type: 'partition', groups: [[1, 2]] }],
    write(120, '1', 1, true),
    crash(170, 1),
    heal(171),
    timeOut(172, 2),
  ],
  crashWhileWriting: [...disks(100, 100, 1), write(300, '1', 1, true), crash(330, 1)],
  candidateCrashes: [link(130, 2, 1, DEAD), timeOut(140, 2), crash(162, 2)],
};

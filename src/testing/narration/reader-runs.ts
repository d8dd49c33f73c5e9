/** Seeded runs in which a reader keeps acting, each time in a way that the sandbox would accept. */
import { type Operation, READ_MODES } from '../../engine/cluster-model';
import { RULE_SWITCHES } from '../../engine/raft/options';
import {
  type Action,
  advanceCluster,
  createRaftCluster,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND as MS,
  type Run,
  recordedTogether,
  type SimulatedCluster,
  withActions,
} from '../../engine/sim';
import { actionRefusalReason } from '../../engine/trace/action-refusal';
import { createTrace } from '../../engine/trace/trace-operations';
import { seededRandomBetween } from '../../engine/utils';
import { TEST_SEED } from '../seeded-sample';

/** The length of each run. The reader does nothing in about the last 600 ms. */
export const READER_RUN_LENGTH = 3600 * MS;

const FAULTS = [
  'crash',
  'crash',
  'restart',
  'restart',
  'partition',
  'partition',
  'heal',
  'heal',
  'link',
  'write',
  'write',
] as const;

/** What the reader does, by theme. Moves that are listed more often are chosen more often. */
const THEMES = {
  calm: FAULTS,
  overlapping: [...FAULTS, 'isolate', 'pause', 'resume', 'timeOut', 'tie', 'drop'],
  lossy: [...FAULTS, 'loss', 'loss', 'loss'],
  load: [...FAULTS, 'load', 'load', 'loss'],
  lostWrites: [
    'partition',
    'partition',
    'heal',
    'heal',
    'write',
    'write',
    'write',
    'write',
    'retry',
    'crash',
    'restart',
  ],
  reads: [...FAULTS, 'write', 'write', 'read', 'read', 'read', 'read', 'read', 'read', 'option'],
  members: [...FAULTS, 'add', 'join', 'join', 'join', 'remove', 'remove', 'joint', 'transfer'],
  snapshots: [...FAULTS, 'write', 'write', 'compact', 'compact', 'compact', 'load'],
  links: [...FAULTS, 'link', 'oneWay', 'oneWay', 'deafen', 'deafen', 'repair', 'hold', 'option'],
  timing: [...FAULTS, 'latency', 'latency', 'timing', 'timing', 'tie'],
  disks: [...FAULTS, 'disk', 'disk', 'disk', 'disk', 'disk', 'disk', 'write', 'write', 'write', 'load'],
  rulesOff: [...FAULTS, 'timeOut', 'tie', 'read', 'write', 'wipe', 'rule'],
} as const;

export type Theme = keyof typeof THEMES;

export const THEME_NAMES = Object.keys(THEMES) as Theme[];

type Move = (typeof THEMES)[Theme][number];

function diceOf(seed: number) {
  let draws = 0;
  const between = (low: number, high: number) => seededRandomBetween(seed, 77, draws++, low, high);
  const pick = <Item>(items: readonly Item[]): Item => items[between(0, items.length - 1)];
  return { between, pick };
}

function actionsOf(
  move: Move,
  cluster: SimulatedCluster,
  value: string,
  { between, pick }: ReturnType<typeof diceOf>,
): Action[] {
  const { hosts, options, network, timing, flights } = cluster;
  const ids = hosts.map(({ id }) => id);
  const withStatus = (status: string) => pick(hosts.filter((host) => host.status === status))?.id ?? 1;
  const leader = pick(hosts.filter(({ server }) => server.role === 'leader')) ?? pick(hosts);
  const { voters } = leader.server.configuration;
  const [server, other] = [pick([leader.id, pick(ids)]), pick(ids)];
  const request = (operation: Operation): Action[] => [
    pick<Action>([
      { type: 'clientRequest', client: 1, operation, to: leader.id, once: true },
      { type: 'clientRequest', client: 1, operation, to: leader.id, once: true },
      { type: 'clientRequest', client: 1, operation, to: pick([null, other]) },
    ]),
  ];
  const change = (next: number[], joint = false): Action[] => [
    { type: 'changeMembers', server: leader.id, voters: [...new Set(next)].sort(), joint },
  ];
  const moves: Record<Move, () => Action[]> = {
    crash: () => [{ type: 'crash', server }],
    restart: () => [{ type: 'restart', server: withStatus('crashed') }],
    pause: () => [{ type: 'pause', server }],
    resume: () => [{ type: 'resume', server: withStatus('paused') }],
    wipe: () => [{ type: 'wipe', server: other }],
    partition: () => {
      const side = ids.filter((id) => id === server || between(0, 3) === 0);
      return [{ type: 'partition', groups: between(0, 5) > 0 ? [side] : [side, ids.filter((id) => id === other)] }];
    },
    isolate: () => [{ type: network.isolated[other - 1] ? 'rejoin' : 'isolate', server: other }],
    heal: () => [{ type: 'heal' }],
    link: () => [
      { type: 'cut', from: server, to: other },
      { type: 'cut', from: other, to: server },
    ],
    oneWay: () => [{ type: 'cut', from: other, to: server }],
    deafen: () => ids.map((from) => ({ type: 'cut', from, to: server })),
    repair: () => ids.map((to) => ({ type: 'repair', from: server, to })),
    hold: () => [{ type: 'hold', from: server, to: other }],
    drop: () => [{ type: 'drop', message: pick(flights)?.key ?? 1 }],
    timeOut: () => [{ type: 'expireTimer', server: other }],
    tie: () => [{ type: 'alignTimers' }],
    write: () => request({ type: 'put', key: 'x', value }),
    read: () =>
      request(between(0, 3) === 0 ? { type: 'get', key: 'x' } : { type: 'read', key: 'x', mode: pick(READ_MODES) }),
    retry: () => [{ type: 'retryRequest', client: 1, to: leader.id }],
    load: () => [{ type: 'setClients', interval: pick([0, 30, 100, 350]) * MS, steady: true }],
    loss: () => [
      {
        type: 'setNetwork',
        quality: { ...network.quality, loss: pick([0, 1, 2, 3, 5, 8, 10]) * 100_000, duplication: pick([0, 100_000]) },
      },
    ],
    latency: () => {
      const min = pick([1, 10, 40, 100, 300]) * MS;
      return [{ type: 'setNetwork', quality: { ...network.quality, latency: { min, max: 2 * min } } }];
    },
    timing: () => [
      {
        type: 'setTiming',
        timing: { ...timing, electionMax: pick([151, 160, 300]) * MS, heartbeat: pick([30, 75, 400]) * MS },
      },
    ],
    option: () => {
      const name = pick(['preVote', 'stickyLeader', 'stickyLeader', 'checkQuorum', 'followerReads'] as const);
      return [{ type: 'setOptions', options: { ...options, [name]: !options[name] } }];
    },
    rule: () => [
      { type: 'setOptions', options: { ...options, off: between(0, 2) === 0 ? [] : [pick(RULE_SWITCHES)] } },
    ],
    disk: () => {
      const max = pick([1, 30, 100, 60_000]) * MS;
      const latency = { min: pick([max, max, 0]), max };
      return ids.filter(() => between(0, 1) === 0).map((id) => ({ type: 'setDisk', server: id, latency }));
    },
    add: () => [{ type: 'addServer' }],
    join: () => change([...voters, ids.find((id) => !voters.includes(id)) ?? server]),
    remove: () => change(voters.filter((id) => id !== server)),
    joint: () => change([...voters.filter((id) => id !== server), other], true),
    transfer: () => [{ type: 'transfer', server: leader.id, to: other }],
    compact: () => [{ type: 'compact', server }],
  };
  return moves[move]();
}

export function readerRun(theme: Theme, seed: number): Run {
  const dice = diceOf(seed);
  const { between, pick } = dice;
  const usual = defaultRunConfig(between(3, 9));
  const options = {
    ...usual.options,
    off:
      theme === 'rulesOff'
        ? [pick([...RULE_SWITCHES, 'voteTwice', 'quorumHalf', 'noElectionRestriction', 'readLocal'] as const)]
        : [],
    snapshotEvery: theme === 'snapshots' ? pick([0, 2, 5]) : 0,
    stickyLeader: theme === 'reads' && between(0, 1) === 0,
  };
  const voters = theme === 'members' ? between(2, usual.servers) : 0;
  const interval = theme === 'load' ? 60 * MS : 0;
  let run = createRaftRun(seed, { ...usual, options, voters, clients: { ...usual.clients, interval } });
  const { kit } = createTrace(run);
  const cluster = createRaftCluster(run);
  const longest = theme === 'calm' ? 900 : pick([120, 300, 600]);
  for (let time = between(200, 500) * MS; time < READER_RUN_LENGTH - 600 * MS; time += between(2 * MS, longest * MS)) {
    advanceCluster(cluster, run, time);
    const before = run.actions.length;
    for (const action of actionsOf(pick(THEMES[theme]), cluster, String(run.actions.length + 10), dice)) {
      if (actionRefusalReason(kit as never, cluster as never, action, null) !== null) continue;
      run = withActions(run, recordedTogether(++time, [{ action }], run.actions.length > before));
      advanceCluster(cluster, run, time);
    }
  }
  return run;
}

export const seedsOfTest = (count: number): number[] => Array.from({ length: count }, (_, i) => TEST_SEED + i);

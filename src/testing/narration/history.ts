/**
 * What happened in a run, rebuilt from its transitions alone. It shares no code with frames or with the narrator, so
 * that it can judge them.
 */
import type { Configuration, Entry } from '../../engine/cluster-model';
import type { RaftOptions } from '../../engine/raft';
import {
  type Action,
  createRaftCluster,
  type Flight,
  type LinkQuality,
  type Run,
  SECOND,
  type ServerSummary,
  simulateRaftRun,
  type Timing,
  type Transition,
} from '../../engine/sim';
import { summaryOf } from '../../engine/sim/raft-cluster';

export type Server = ServerSummary & { readonly id: number };

/** The cluster between two transitions. Links are named like "1>2". */
export interface World {
  readonly servers: readonly Server[];
  readonly sides: readonly number[];
  readonly isolated: readonly number[];
  readonly cuts: readonly string[];
  readonly held: readonly string[];
  readonly links: Readonly<Record<string, LinkQuality>>;
  readonly quality: LinkQuality;
  readonly timing: Timing;
  readonly options: RaftOptions;
  /** By server, the least time that a disk write takes, and the length of the one in progress. */
  readonly disks: Readonly<Record<number, number>>;
  readonly writing: Readonly<Record<number, number>>;
}

const toggled = <Item>(items: readonly Item[], item: Item, isIn: boolean): Item[] =>
  items.filter((other) => other !== item).concat(isIn ? [item] : []);

function afterAction(world: World, action: Action, added: Server | null): World {
  const ids = world.servers.map(({ id }) => id);
  if (['server', 'from', 'to'].some((field) => Reflect.get(action, field) > ids.length)) return world;
  const link = 'from' in action ? `${action.from}>${action.to}` : '';
  switch (action.type) {
    case 'partition':
      return { ...world, sides: ids.map((id) => action.groups.findIndex((group) => group.includes(id))) };
    case 'heal':
      return { ...world, sides: ids.map(() => -1), isolated: [], cuts: [], held: [] };
    case 'isolate':
    case 'rejoin':
      return { ...world, isolated: toggled(world.isolated, action.server, action.type === 'isolate') };
    case 'cut':
    case 'repair':
      return { ...world, cuts: toggled(world.cuts, link, action.type === 'cut') };
    case 'hold':
    case 'release':
      return { ...world, held: toggled(world.held, link, action.type === 'hold') };
    case 'setLink':
      return { ...world, links: { ...world.links, [link]: action.quality } };
    case 'setNetwork':
      return { ...world, quality: action.quality };
    case 'setDisk':
      return { ...world, disks: { ...world.disks, [action.server]: action.latency.min } };
    case 'setTiming':
      return { ...world, timing: action.timing };
    case 'setOptions':
      return { ...world, options: action.options };
    case 'addServer': {
      if (added === null) return world;
      const [leader] = leadersIn(world).sort((a, b) => b.currentTerm - a.currentTerm);
      const sides = [...world.sides, world.sides[(leader?.id ?? 1) - 1]];
      return { ...world, servers: [...world.servers, added], sides };
    }
    default:
      return world;
  }
}

export const leadersIn = ({ servers }: World): Server[] =>
  servers.filter(({ role, status }) => role === 'leader' && status !== 'crashed');

export const isBlocked = ({ sides, isolated, cuts }: World, from: number, to: number): boolean =>
  from !== to &&
  (sides[from - 1] !== sides[to - 1] ||
    isolated.includes(from) ||
    isolated.includes(to) ||
    cuts.includes(`${from}>${to}`));

export const isMajority = ({ voters, next }: Configuration, counts: (id: number) => boolean): boolean =>
  [voters, next ?? voters].every((half) => half.filter(counts).length * 2 > half.length);

export const votersOf = ({ voters, next }: Configuration): number[] => [...new Set([...voters, ...(next ?? [])])];

/** A log's entries, oldest first, including those that a snapshot has replaced. */
export function entriesOf(log: Entry): Entry[] {
  const entries: Entry[] = [];
  for (let entry = log; entry.previous !== null; entry = entry.previous) entries.push(entry);
  return entries.reverse();
}

export const stores = ({ log }: ServerSummary, { index, term }: Pick<Entry, 'index' | 'term'>): boolean =>
  entriesOf(log).some((entry) => entry.index === index && entry.term === term);

/** A run's history up to a given time. */
export interface RunPast {
  readonly run: Run;
  readonly time: number;
  readonly now: World;
  readonly steps: readonly Transition[];
  /** The cluster before each step, and then the present one. */
  readonly worlds: readonly World[];
  /** What would happen next if the reader did nothing more. */
  future(): readonly Transition[];
  inFlight(): readonly Flight[];
}

/** Simulates a run, and returns a function that gives its history at any time up to `until`. */
export function historyOf(run: Run, until: number): (time: number) => RunPast {
  const { hosts } = createRaftCluster(run);
  const { network: quality, timing, options } = run.config;
  const servers = hosts.map((host) => ({ ...summaryOf(host), id: host.id }));
  const network = { sides: hosts.map(() => -1), isolated: [], cuts: [], held: [], links: {} };
  const worlds: World[] = [{ servers, ...network, quality, timing, options, disks: {}, writing: {} }];
  const steps: Transition[] = [];
  const writeStarts: Record<number, number> = {};
  simulateRaftRun(run, until, (step, cluster) => {
    const { action, server, after } = step;
    let world = worlds[steps.length];
    const host = cluster.hosts[world.servers.length];
    if (action !== null) world = afterAction(world, action, host ? { ...summaryOf(host), id: host.id } : null);
    if (server !== null && after !== null)
      world = { ...world, servers: world.servers.with(server - 1, { ...after, id: server }) };
    const write = step.events.findLast((event) => event.type === 'write');
    const isOver = step.kind === 'diskWrite' || after?.status === 'crashed' || action?.type === 'wipe';
    if (server !== null && (write || isOver))
      world = { ...world, writing: { ...world.writing, [server]: write ? write.doneAt - step.at : 0 } };
    if (server !== null && write) writeStarts[server] = step.at;
    // A write that hangs takes no longer than a new one would, once its disk changes.
    if (action?.type === 'setDisk' && world.writing[action.server] > 5 * SECOND) {
      const length = Math.min(world.writing[action.server], step.at - writeStarts[action.server] + action.latency.max);
      world = { ...world, writing: { ...world.writing, [action.server]: length } };
    }
    for (const event of step.events) if (event.type === 'send') confirmLink(world, event.flight);
    steps.push(step);
    worlds.push(world);
  });
  const futures = new Map<number, Transition[]>();
  const futureAfter = (time: number) => {
    const actions = run.actions.filter(({ at }) => at <= time);
    const all = futures.get(actions.length) ?? [];
    if (all.length === 0) simulateRaftRun({ ...run, actions }, until + SECOND, (step) => void all.push(step));
    futures.set(actions.length, all);
    return all.filter(({ at }) => at > time);
  };
  return (time) => {
    const done = steps.filter(({ at }) => at <= time);
    return {
      run,
      time,
      now: worlds[done.length],
      steps: done,
      worlds: worlds.slice(0, done.length + 1),
      future: () => futureAfter(time),
      inFlight: () => flightsAfter(done),
    };
  };
}

/** Checks this file's model of the network against what the simulator did with a message. */
function confirmLink(world: World, { packet, dropReason }: Flight): void {
  if (!('term' in packet) || isBlocked(world, packet.from, packet.to) === (dropReason === 'cut')) return;
  throw new Error(`The history is wrong about the link from S${packet.from} to S${packet.to}.`);
}

function flightsAfter(steps: readonly Transition[]): Flight[] {
  const flights = new Map<number, Flight>();
  for (const { kind, flight, events } of steps) {
    if (kind === 'deliver' && flight !== null) flights.delete(flight.key);
    for (const event of events) {
      if (event.type === 'send' || event.type === 'duplicate') flights.set(event.flight.key, event.flight);
      if (event.type === 'lose') flights.delete(event.flight.key);
    }
  }
  return [...flights.values()];
}

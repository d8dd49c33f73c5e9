/** The generic search space: clusters of any protocol whose timers expire by themselves, as on the page. */

import { emptyRun } from '../engine/protocols/default-config';
import { type AnyAction, type AnyRun, directedLinkIndex, MILLISECOND, type Microseconds, SECOND } from '../engine/sim';
import type { ProtocolKit } from '../engine/trace/protocol-kit';
import { crashMoves, isolationMoves, linksOf } from './failure-moves';
import type { ViolatingRun } from './fuzz';
import { type MonitoredProtocol, MonitoredRun } from './monitored-protocol';
import type { SearchCheckpoint, SearchStateKey } from './search-frontier';
import { SearchStateCollector } from './search-state-collector';

/** How the clusters of a protocol are searched. */
export interface SearchSpace<P extends SearchCheckpoint> {
  /** The maximum number of actions in a run. */
  readonly depth: number;
  /** The maximum number of moves to make in a row. */
  readonly stride: number;
  readonly start: readonly (readonly [SearchStateKey, P])[];
  /** Applies a random action chosen by `pick` and returns the resulting states, or null if no action is possible. */
  act(
    place: P,
    pick: (n: number) => number,
  ): { readonly broken: ViolatingRun | null; readonly reached: readonly (readonly [SearchStateKey, P])[] } | null;
}

interface Moment extends SearchCheckpoint {
  readonly actions: AnyRun['actions'];
  /** When the next action happens. */
  readonly at: Microseconds;
}

type ReachedState = readonly [SearchStateKey, Moment];

/** How long to simulate after the last action: about two timeouts. */
const HORIZON = 700 * MILLISECOND;

export function searchSpaceOf(
  watched: MonitoredProtocol,
  { seed, off, round }: { readonly seed: number; readonly off: readonly string[]; readonly round: number },
): SearchSpace<Moment> {
  const { kit } = watched;
  const style = STYLES[round % STYLES.length];
  const mode = [...kit.modes, null][Math.floor(round / STYLES.length) % (kit.modes.length + 1)];
  const base = firstRun(kit, seed, style, { off, ...(kit.modes.length === 0 ? {} : { mode }) });
  const play = ({ actions, at }: Moment, pick: ((n: number) => number) | null) => {
    const situations = new SearchStateCollector(kit);
    const playing = new MonitoredRun(watched, { ...base, actions }, situations.see);
    if (pick !== null) {
      playing.advance(at - 1);
      const moves = allowedMoves(playing, kit, style);
      if (moves.length === 0) return null;
      playing.act(at, moves[pick(moves.length)]);
    }
    situations.begin(playing.cluster);
    playing.advance(at + HORIZON);
    situations.end(at + HORIZON);
    const broken = playing.broken();
    const next = {
      actions: playing.run.actions,
      depth: playing.run.actions.length,
      visits: DETOUR * playing.run.actions.length,
    };
    const reached = situations.found.map((one): ReachedState => [one.situation, { ...next, at: one.at }]);
    return { broken, reached };
  };
  return {
    depth: DEPTH,
    stride: 1,
    start: play({ actions: [], at: 0, depth: 0, visits: 0 }, null)?.reached ?? [],
    act: play,
  };
}

const DEPTH = 12;
/** One more action costs as much as this many visits, so short runs are tried first. */
const DETOUR = 4;

/**
 * The run before any actions. It has two clients so that they can believe in different leaders, and both have long
 * timeouts.
 */
function firstRun({ id }: ProtocolKit, seed: number, { isEven }: Style, options: object): AnyRun {
  const { config } = emptyRun(id, seed, 3);
  const even = {
    network: { ...config.network, latency: CONSTANT_LATENCY },
    disk: { min: MILLISECOND, max: MILLISECOND },
  };
  return emptyRun(id, seed, 3, {
    clients: { ...config.clients, count: 2, timeout: 5 * SECOND, patience: 30 * SECOND },
    options: { ...config.options, ...options },
    ...(isEven === true ? even : {}),
  });
}

const CONSTANT_LATENCY = { min: 15 * MILLISECOND, max: 15 * MILLISECOND };

// Kinds of moves. Each move is one recorded action, whose consequences are then simulated.

type MoveKind = 'write' | 'isolate' | 'crash' | 'cut' | 'expire';

interface Style {
  readonly kinds: readonly MoveKind[];
  /** Maximum number of requests. */
  readonly requests: number;
  /** Set to make the network and disk latencies constant, so that little depends on chance. */
  readonly isEven?: true;
}

/** No style finds the violations of every rule, so the rounds cycle through them. */
const STYLES: readonly Style[] = [
  { kinds: ['write', 'isolate', 'crash'], requests: 2 },
  { kinds: ['write', 'cut'], requests: 2, isEven: true },
  { kinds: ['write', 'isolate'], requests: 3 },
  { kinds: ['write', 'crash', 'cut', 'expire'], requests: 2 },
];

const MOVES: Readonly<Record<MoveKind, (playing: MonitoredRun, kit: ProtocolKit, style: Style) => AnyAction[]>> = {
  write: (playing, kit, { requests }) => {
    const { cluster } = playing;
    const { hosts, clients, time } = cluster;
    const asked = clients.reduce((sum, { serial }) => sum + serial, 0);
    if (asked >= requests) return [];
    return hosts
      .filter(({ status }) => status === 'up')
      .filter((host) =>
        kit.needsLeader ? kit.viewOf(host, cluster, time).role === 'leader' : playing.takesRequests(host),
      )
      .map(({ id: to }) => ({
        type: 'clientRequest',
        client: (asked % 2) + 1,
        operation: { type: 'put', key: 'x', value: String(asked + 1) },
        to,
      }));
  },
  isolate: ({ cluster }) => isolationMoves(cluster, (cluster.hosts.length - 1) / 2),

  crash: ({ cluster }) => crashMoves(cluster),

  cut: ({ cluster }) =>
    linksOf(cluster).map((link) => ({
      type: cluster.network.cuts[directedLinkIndex(link.from, link.to)] ? 'repair' : 'cut',
      ...link,
    })),

  expire: ({ cluster }) =>
    cluster.hosts
      .filter(({ electionAt, heartbeatAt }) => Math.min(electionAt, heartbeatAt) < Number.POSITIVE_INFINITY)
      .map(({ id }) => ({ type: 'expireTimer', server: id })),
};

/** All the moves that the round's `Style` allows and that could change something now. */
const allowedMoves = (playing: MonitoredRun, kit: ProtocolKit, style: Style): AnyAction[] =>
  style.kinds.flatMap((kind) => MOVES[kind](playing, kit, style));

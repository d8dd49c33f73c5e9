/** A Run is plain JSON from which the simulation derives everything visible. */
import type { LogIndex, Operation, ReadMode, ServerId, Term } from '../cluster-model';
import { type DecisionAnswer, defaultRaftOptions, type RaftOptions } from '../raft';

/** A point in virtual time or a duration, as an integer number of microseconds. */
export type Microseconds = number;

/** A probability in millionths, an integer in [0, 1_000_000]. Clock rates also use this type, and can be higher. */
export type ProbabilityPpm = number;

export const MILLISECOND: Microseconds = 1000;
export const SECOND: Microseconds = 1_000_000;

export interface Run {
  readonly version: 1;
  /** An integer in [0, 2^32). */
  readonly seed: number;
  readonly config: RunConfig;
  /** Actions from outside, in order of `at`. */
  readonly actions: readonly RecordedAction[];
  /** Named times, in presentation order. Absent if there are none. */
  readonly bookmarks?: readonly Bookmark[];
  /** The source of the scenario that this run was compiled from. It doesn't affect the simulation. */
  readonly text?: string;
  /** The version of the compiler that compiled `text`. Runs from before version 8 don't say. */
  readonly compiler?: number;
}

/** A named time in a run. It doesn't affect the simulation. */
export interface Bookmark {
  readonly at: Microseconds;
  readonly name: string;
  /** A caption for the audience, which may be empty. */
  readonly caption: string;
  /** Speaker notes for the instructor, which may be empty. */
  readonly notes: string;
}

export interface RunConfig {
  /** The number of servers at the start, from 2 to 9. */
  readonly servers: number;
  /** The number of initial voters, starting from S1, or 0 for all servers. The others wait to be added (§6). */
  readonly voters: number;
  readonly options: RaftOptions;
  readonly timing: Timing;
  readonly network: LinkQuality;
  readonly disk: DurationRange;
  readonly clients: ClientConfig;
  /** The servers' initial states, for setups such as Figure 7, or null if they start empty. Index 0 is S1. */
  readonly initial: readonly InitialServerState[] | null;
  /** Number of Raft groups on the same servers, from 1; see multi-raft.ts. */
  readonly groups: number;
  /** The names of the first servers. Defaults to S1, S2, and so on. */
  readonly names?: readonly string[];
  /**
   * The index of the first entry in `initial` (default 1). Earlier entries are committed and in every server's
   * snapshot.
   */
  readonly firstIndex?: LogIndex;
  /** The periods in which timers are stopped, in order of time; see timer-stops.ts. */
  readonly timerStops?: readonly TimerStop[];
  /** The sites that the first servers are in. With sites, the latency in `network` applies only within a site. */
  readonly sites?: readonly Site[];
  readonly roundTrips?: readonly RoundTrip[];
}

/** How long a message and its reply take between two different sites, given by their positions in `sites`. */
export interface RoundTrip {
  readonly one: number;
  readonly other: number;
  readonly time: DurationRange;
}

export interface Site {
  readonly name: string;
  /** In ascending order. */
  readonly servers: readonly ServerId[];
}

/** A period in which timers are stopped. It includes `from` but not `to`. */
export interface TimerStop {
  readonly from: Microseconds;
  readonly to: Microseconds;
}

/** A range of durations, both ends included. */
export interface DurationRange {
  readonly min: Microseconds;
  readonly max: Microseconds;
}

export interface Timing {
  /** Each election timeout is drawn from [electionMin, electionMax) (§5.2, §9.3). */
  readonly electionMin: Microseconds;
  readonly electionMax: Microseconds;
  /** The interval between a leader's heartbeats. Other protocols also use it for retransmissions. */
  readonly heartbeat: Microseconds;
}

/** How a directed link treats messages. Varying latency also reorders them. */
export interface LinkQuality {
  readonly latency: DurationRange;
  /**
   * How latencies are distributed over the range. With `tail`, most are near the minimum and a few are far beyond the
   * maximum.
   */
  readonly shape: LatencyShape;
  readonly loss: ProbabilityPpm;
  readonly duplication: ProbabilityPpm;
}

export const LATENCY_SHAPES = ['uniform', 'triangular', 'tail'] as const;
export type LatencyShape = (typeof LATENCY_SHAPES)[number];

export interface ClientConfig {
  /** Number of clients, 0 to 9. Partitions between servers do not affect them. */
  readonly count: number;
  /** The average time between a client's automatic operations, or 0 to send operations only on request. */
  readonly interval: Microseconds;
  /** How long a client waits for a response before it retries. */
  readonly timeout: Microseconds;
  /** How long a client retries before it gives up, with an unknown outcome. */
  readonly patience: Microseconds;
  /** How clients read by default: through the log or bypassing it. */
  readonly reads: 'log' | ReadMode;
  /** Set if a script keeps its clients from retrying only to tell its story; see hand-over.ts. */
  readonly isTrick?: boolean;
}

export interface InitialServerState {
  readonly currentTerm: Term;
  readonly votedFor: ServerId | null;
  /** The terms of the server's entries, from the first index on. */
  readonly log: readonly Term[];
  /**
   * Each entry's command, or null for an entry without one. If absent, each entry gets a write based on its index and
   * term.
   */
  readonly commands?: readonly (Operation | null)[];
  /**
   * How many of these entries are committed. Unless the server starts out crashed, it knows this and has applied them.
   */
  readonly committed?: number;
  /**
   * Whether the server starts as a leader that hasn't heard from its followers yet. If it starts out crashed, it was
   * the leader before the crash.
   */
  readonly leader?: boolean;
  readonly crashed?: boolean;
  /**
   * Whether the initial term and vote start out in memory, and reach the disk only if the rules that persist them are
   * on. By default, they're on disk whichever rules are off.
   */
  readonly inMemory?: boolean;
}

/**
 * Where an action comes from, if the reader didn't ask for it. A `script` action is part of a scenario's story.
 * `setUp` only arranges things, like a scenario's settings. A `trick` is set-up that ends with the script.
 */
export const ACTION_SOURCES = ['script', 'setUp', 'trick'] as const;
export type ActionSource = (typeof ACTION_SOURCES)[number];

/** An action in a run. `by` and `joins` don't affect the simulation; see moves.ts. */
export interface RecordedAction<A = Action> {
  readonly at: Microseconds;
  readonly action: A;
  readonly by?: ActionSource;
  /** Set if the action belongs to the same move as the one before it. */
  readonly joins?: true;
}

/** An action on a cluster from outside. It records the action, not its result. */
export type Action = UngroupedAction | RaftGroupAction;

/**
 * An action on one of the other Raft groups on the same servers, starting with group 2. It wraps the action, because
 * the released action types can't get new fields.
 */
export interface RaftGroupAction {
  readonly type: 'inGroup';
  readonly group: number;
  readonly action: SingleGroupAction;
}

/** Actions that affect only one Raft group, such as dropping a message or sending a client request. */
export const SINGLE_GROUP_ACTION_TYPES = [
  'expireTimer',
  'alignTimers',
  'spreadTimers',
  'drop',
  'duplicate',
  'deliver',
  'clientRequest',
  'setClients',
  'crashClient',
  'restartClient',
  'changeMembers',
  'transfer',
  'compact',
  'decide',
  'talk',
  'submit',
] as const;

export type SingleGroupAction = Extract<UngroupedAction, { readonly type: (typeof SINGLE_GROUP_ACTION_TYPES)[number] }>;

export type UngroupedAction = WorldAction<Operation> | RaftAction;

/** Actions that apply to every protocol. */
export type WorldAction<Requested> =
  // Servers.
  | { readonly type: 'crash'; readonly server: ServerId }
  | { readonly type: 'restart'; readonly server: ServerId }
  /** The process stops, as in a long garbage collection. It keeps its state but handles nothing. */
  | { readonly type: 'pause'; readonly server: ServerId }
  | { readonly type: 'resume'; readonly server: ServerId }
  /**
   * The server's election timer expires now or, if that isn't running, as on a Raft leader, its heartbeat timer does.
   */
  | { readonly type: 'expireTimer'; readonly server: ServerId }
  /** The server's clock runs at `rate` millionths of true speed. It's ahead by `offset`, which is only for display. */
  | {
      readonly type: 'setClock';
      readonly server: ServerId;
      readonly rate: ProbabilityPpm;
      readonly offset: Microseconds;
    }
  | { readonly type: 'setDisk'; readonly server: ServerId; readonly latency: DurationRange }
  // Network.
  /** Servers in different groups cannot reach each other. Servers that are not listed form one more group. */
  | { readonly type: 'partition'; readonly groups: readonly (readonly ServerId[])[] }
  | { readonly type: 'isolate'; readonly server: ServerId }
  | { readonly type: 'rejoin'; readonly server: ServerId }
  /** Cuts one direction of a link. */
  | { readonly type: 'cut'; readonly from: ServerId; readonly to: ServerId }
  | { readonly type: 'repair'; readonly from: ServerId; readonly to: ServerId }
  /** Ends every partition, isolation, cut and hold. */
  | { readonly type: 'heal' }
  /** Blocks one direction of a link: messages wait at its end until it is released. */
  | { readonly type: 'hold'; readonly from: ServerId; readonly to: ServerId }
  | { readonly type: 'release'; readonly from: ServerId; readonly to: ServerId }
  | { readonly type: 'setNetwork'; readonly quality: LinkQuality }
  /** Changes the election timeouts and the heartbeat interval. */
  | { readonly type: 'setTiming'; readonly timing: Timing }
  | { readonly type: 'setLink'; readonly from: ServerId; readonly to: ServerId; readonly quality: LinkQuality }
  /** Undoes `setLink`, so that the link is like the rest of the network again. */
  | { readonly type: 'resetLink'; readonly from: ServerId; readonly to: ServerId }
  | ({ readonly type: 'setRoundTrip' } & RoundTrip)
  // Messages in flight, by their flight key.
  | { readonly type: 'drop'; readonly message: number }
  | { readonly type: 'duplicate'; readonly message: number }
  | { readonly type: 'deliver'; readonly message: number }
  // Clients.
  /** `to` is the server to ask until it redirects, or null for the one that the client believes is the leader. */
  | {
      readonly type: 'clientRequest';
      readonly client: number;
      readonly operation: Requested;
      readonly to: ServerId | null;
      /** Set if the client must not retry after a timeout or follow a redirect. */
      readonly once?: true;
    }
  // With `steady`, automatic operations don't wait for requests that were sent `once`, which may never get a reply.
  | { readonly type: 'setClients'; readonly interval: Microseconds; readonly steady?: true }
  /** Applies to later requests. Those that are still unanswered are never retried. */
  | { readonly type: 'setClientTimeout'; readonly timeout: Microseconds; readonly patience: Microseconds }
  /** The client stops. After a restart it retries its pending operations with the same serials. */
  | { readonly type: 'crashClient'; readonly client: number }
  | { readonly type: 'restartClient'; readonly client: number };

/** The types of `WorldAction`. Every other action belongs to a protocol. */
export const WORLD_ACTION_TYPES: readonly string[] = [
  'crash',
  'restart',
  'pause',
  'resume',
  'expireTimer',
  'setClock',
  'setDisk',
  'partition',
  'isolate',
  'rejoin',
  'cut',
  'repair',
  'heal',
  'hold',
  'release',
  'setNetwork',
  'setLink',
  'resetLink',
  'setRoundTrip',
  'setTiming',
  'drop',
  'duplicate',
  'deliver',
  'clientRequest',
  'setClients',
  'setClientTimeout',
  'crashClient',
  'restartClient',
] satisfies readonly WorldAction<Operation>['type'][];

/** Actions that apply only to Raft. */
export type RaftAction =
  /** All running election timers expire now, if there are at least two. */
  | { readonly type: 'alignTimers' }
  /**
   * The running election timers expire one after another, starting now and far enough apart that the first can win.
   * With `local`, which only older runs have, the spacing ignores the distance between sites.
   */
  | { readonly type: 'spreadTimers'; readonly local?: true }
  /** Gives followers time for the first heartbeat to arrive after timers were stopped; see `lateFollowers`. */
  | { readonly type: 'awaitHeartbeats' }
  /** The server draws its election timeouts from this range, and restarts its election timer if that's running. */
  | { readonly type: 'setElectionTimeout'; readonly server: ServerId; readonly timeout: DurationRange }
  /**
   * Sets the minimum election timeout that the server assumes, for example to judge whether a leader is still active
   * and how long a lease lasts. It doesn't change the range from which the server draws its election timeouts.
   */
  | { readonly type: 'setElectionMin'; readonly server: ServerId; readonly electionMin: Microseconds }
  /** Undoes `setElectionTimeout` and `setElectionMin`, and restarts the server's election timer if that's running. */
  | { readonly type: 'resetTimeout'; readonly server: ServerId }
  /** The client sends its latest unanswered request to this server, with the same serial (§8). */
  | { readonly type: 'retryRequest'; readonly client: number; readonly to: ServerId }
  /** A candidate sends its RequestVote to one server once more, in the same term (§5.1). */
  | { readonly type: 'askVote'; readonly server: ServerId; readonly to: ServerId }
  // Moves by hand; see by-hand.ts.
  /**
   * One exchange between two servers. A leader sends its entries, a candidate asks for a vote that it's still waiting
   * for, and otherwise the server starts an election. With `to` null, it asks nobody.
   */
  | { readonly type: 'talk'; readonly server: ServerId; readonly to: ServerId | null }
  /** The first client's request reaches the server at once, and the server tells nobody. */
  | { readonly type: 'submit'; readonly server: ServerId; readonly operation: Operation }
  /** Ends a hold. The cluster does this by itself, followed by `lead` for each leader. */
  | { readonly type: 'letRun' }
  /** The leader appends the no-op that it skipped, if it has no entry from its term, and sends heartbeats. */
  | { readonly type: 'lead'; readonly server: ServerId }
  /** Changes the options of all servers, including which rules are turned off. */
  | { readonly type: 'setOptions'; readonly options: RaftOptions }
  // Members (§6), snapshots (§7) and leadership (D§3.10).
  /** Adds a host with the next number, whose server waits to be added to the configuration. */
  | {
      readonly type: 'addServer';
      /** The site that it starts in, by its position in `sites`. */
      readonly site?: number;
    }
  /** Asks the server to change the voters to these, which must be in ascending order. Only a leader acts on it. */
  | {
      readonly type: 'changeMembers';
      readonly server: ServerId;
      readonly voters: readonly ServerId[];
      readonly joint: boolean;
    }
  | { readonly type: 'transfer'; readonly server: ServerId; readonly to: ServerId }
  | { readonly type: 'compact'; readonly server: ServerId }
  /**
   * The server loses its disk: term, vote, log and snapshot. A crashed server stays down, and any other restarts at
   * once. Raft assumes that this never happens.
   */
  | { readonly type: 'wipe'; readonly server: ServerId }
  /** Overrides the server's next decision of this kind. */
  | { readonly type: 'decide'; readonly server: ServerId; readonly decision: DecisionAnswer };

export type ActionType = Action['type'];

/** The default cluster: the paper's timing on a network slow enough to watch. */
export function defaultRunConfig(servers = 5): RunConfig {
  return {
    servers,
    voters: 0,
    options: defaultRaftOptions(),
    timing: { electionMin: 150 * MILLISECOND, electionMax: 300 * MILLISECOND, heartbeat: 75 * MILLISECOND },
    network: {
      latency: { min: 10 * MILLISECOND, max: 20 * MILLISECOND },
      shape: 'uniform',
      loss: 0,
      duplication: 0,
    },
    disk: { min: 500, max: 1500 },
    clients: { count: 1, interval: 0, timeout: 200 * MILLISECOND, patience: 3 * SECOND, reads: 'log' },
    initial: null,
    groups: 1,
  };
}

/** The defaults in etcd's `server/embed/config.go`. Its Raft library draws each timeout between one and two times 1 s. */
export const ETCD_TIMING: Timing = { heartbeat: 100 * MILLISECOND, electionMin: SECOND, electionMax: 2 * SECOND };

export function createRaftRun(seed: number, config: RunConfig = defaultRunConfig()): Run {
  return { version: 1, seed, config, actions: [] };
}

/** The type parameters that make the simulator generic over protocols. */
import type { ServerId } from '../cluster-model';
import type {
  DurationRange,
  LinkQuality,
  Microseconds,
  RecordedAction,
  RoundTrip,
  Site,
  TimerStop,
  WorldAction,
} from './run';

export type HostStatus = 'up' | 'paused' | 'crashed';

/** Bundles all the types of one protocol into a single type parameter. */
export interface ProtocolTypes {
  /** A server's memory, which a crash erases. `clock` is the time on its own clock. */
  readonly server: { clock: number };
  /** What a server's disk holds. Replaced as a whole, never changed in place. */
  readonly durable: object;
  readonly message: MessageEnvelope;
  /** What clients ask for. */
  readonly operation: object;
  /** The server's state machine, or null if the protocol has none. */
  readonly machine: unknown;
  /** Switches that can change during a run. */
  readonly options: object;
  readonly config: WorldConfig;
  /** The type of the protocol's runs. */
  readonly run: BaseRunFields;
  /** The actions that only this protocol has. */
  readonly action: { readonly type: string };
  readonly rule: string;
  /** The transition events that only this protocol has. */
  readonly event: { readonly type: string };
  /** The part of a server's state whose changes are shown. */
  readonly summary: { readonly status: HostStatus };
}

export interface MessageEnvelope {
  readonly type: string;
  /** Unique within a run. The simulator assigns it. */
  id: number;
  readonly from: ServerId;
  readonly to: ServerId;
}

/** What every run has. */
export interface BaseRunFields {
  readonly seed: number;
  readonly config: WorldConfig;
  readonly actions: readonly RecordedAction<object>[];
}

/** The parts of a run's config that the simulator needs. */
export interface WorldConfig {
  readonly servers: number;
  readonly network: LinkQuality;
  readonly disk: DurationRange;
  readonly names?: readonly string[];
  readonly sites?: readonly Site[];
  readonly roundTrips?: readonly RoundTrip[];
  readonly firstIndex?: number;
  readonly timerStops?: readonly TimerStop[];
  readonly clients: {
    readonly count: number;
    readonly interval: Microseconds;
    readonly timeout: Microseconds;
    readonly patience: Microseconds;
    readonly isTrick?: boolean;
  };
}

/** The parts of a run that the simulator needs. */
export interface ProtocolRunOf<P extends ProtocolTypes> {
  readonly seed: number;
  readonly config: P['config'];
  readonly actions: readonly RecordedAction<ProtocolActionOf<P>>[];
}

export type ProtocolActionOf<P extends ProtocolTypes> = WorldAction<P['operation']> | P['action'];

/** A client's request, as the server gets it. */
export interface ClientCommandOf<P extends ProtocolTypes> {
  readonly type: 'client';
  readonly client: number;
  readonly serial: number;
  /** The client has finished or given up on all its commands with a lower serial than this. */
  readonly oldest: number;
  readonly operation: P['operation'];
}

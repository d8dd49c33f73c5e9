/** Everything the store needs from a browser, in one object, so that tests can supply the time, storage, and URL. */

import type { AnyRun, Microseconds } from '../engine/sim';
import type { ProtocolKit } from '../engine/trace/protocol-kit';
import type { TraceObserverFactory } from '../engine/trace/trace-observer';
import type { ClockEnvironment } from '../steps/animation-clock';
import type { LinkCodec } from './link-codec-type';
import type { SettingsStore } from './settings-store';

/** A scenario's run, ready to be opened. */
export interface ResolvedScenario {
  /** The scenario's full ID, since the URL may use a shorter one. */
  readonly id?: string;
  readonly run: AnyRun;
  /** The time of the scenario's key moment, or null if it has none. */
  readonly climax: Microseconds | null;
  /** The time to start playback at. Defaults to shortly before the key moment. */
  readonly start?: Microseconds;
}

export interface StoreEnvironment extends ClockEnvironment {
  /** Runs something in a later task, which gives the browser a chance to paint first. */
  afterFrame(callback: () => void): void;
  /** Null where storage is blocked. Methods may throw. */
  readonly storage: Pick<Storage, 'getItem' | 'setItem'> | null;
  readonly settings: SettingsStore;
  /** Whether this store's page is the one that's shown. Only that store may set the server names, which are global. */
  isOnStage(): boolean;
  /** The URL hash that names the run to open. */
  hash(): string;
  /** @param scenario the scenario that the run started as. The hash stops naming it once the reader changes the run. */
  replaceHash(hash: string, scenario: string | null): void;
  /** The `scenario` that was stored with the current hash. */
  scenarioOfHash?(): string | null;
  /** Each of these adds a listener and returns a function that removes it. */
  onHashChange(listener: () => void): () => void;
  onMotionPreference(listener: () => void): () => void;
  prefersReducedMotion(): boolean;
  /** A random integer in [0, 2^32). */
  randomSeed(): number;
  findScenario(id: string): ResolvedScenario | null;
  /** The link codec, or null until it has loaded. It's needed to open a URL that contains a run. */
  readonly links: LinkCodec | null;
  /** Loads the link codec, which isn't needed for the first render. */
  loadLinks(): Promise<LinkCodec>;
  /** Loads the safety monitor, which isn't needed for the first render. */
  loadMonitor(kit: ProtocolKit): Promise<TraceObserverFactory>;
}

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

/** What the tab's history remembers about a run besides its link. */
export type HistoryEntry = {
  /** The scenario that the run started as. The hash stops naming it once the reader changes the run. */
  readonly scenario: string | null;
  /** The time that closing the comparison returns to, or null. */
  readonly leftAt: Microseconds | null;
};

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
  replaceHash(hash: string, entry: HistoryEntry): void;
  /** What was stored with the current hash. */
  historyEntry?(): HistoryEntry;
  /** Repeats the current entry in the tab's history, so that the next `replaceHash` leaves one for Back. */
  addHistoryEntry?(): void;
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

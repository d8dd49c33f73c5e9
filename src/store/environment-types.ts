/** Everything the store needs from a browser, in one object, so that tests can supply time, storage and address. */

import type { AnyRun, Microseconds } from '../engine/sim';
import type { ProtocolKit } from '../engine/trace/protocol-kit';
import type { TraceObserverFactory } from '../engine/trace/trace-observer';
import type { ClockEnvironment } from '../steps/animation-clock';
import type { LinkCodec } from './link-codec-type';

/** A prepared run. */
export interface ResolvedScenario {
  /** Its full id, if the address may use a shorter one. */
  readonly id?: string;
  readonly run: AnyRun;
  /** The instant that it is about; null if it has none. */
  readonly climax: Microseconds | null;
  /** Where to begin to watch; by default shortly before the moment. */
  readonly start?: Microseconds;
}

export interface StoreEnvironment extends ClockEnvironment {
  /** Runs something in a later task, which gives the browser a chance to paint first. */
  afterFrame(callback: () => void): void;
  /** Null where storage is blocked. Methods may throw. */
  readonly storage: Pick<Storage, 'getItem' | 'setItem'> | null;
  readonly location: { readonly hash: string };
  /** `replaceState` may throw: browsers limit its rate, and sandboxes forbid it. */
  readonly history: { replaceState(data: unknown, unused: string, url: string): void };
  /** Each of these adds a listener and returns a function that removes it. */
  onHashChange(listener: () => void): () => void;
  onMotionPreference(listener: () => void): () => void;
  prefersReducedMotion(): boolean;
  /** A random integer in [0, 2^32). */
  randomSeed(): number;
  findScenario(id: string): ResolvedScenario | null;
  /** The link codec once loaded; opening an address that names a run requires it. */
  readonly links: LinkCodec | null;
  /** Loads the link codec, which the first picture does not need. */
  loadLinks(): Promise<LinkCodec>;
  /** Loads the safety monitor, which the first picture does not need. */
  loadMonitor(kit: ProtocolKit): Promise<TraceObserverFactory>;
}

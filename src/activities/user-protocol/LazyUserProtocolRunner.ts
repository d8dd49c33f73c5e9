import { lazyComponent } from '../../store/loading/lazy-component';

/** Runs a user protocol; loaded lazily. */
export const LazyUserProtocolRunner = lazyComponent<object>(
  async () => (await import('./UserProtocolRunner')).UserProtocolRunner,
  () => null,
);

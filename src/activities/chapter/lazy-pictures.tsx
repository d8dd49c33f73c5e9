import { lazyComponent } from '../../store/loading/lazy-component';

const LazyProtocolComparison = lazyComponent(
  async () => (await import('./side-by-side/ProtocolComparison')).ProtocolComparison,
);
const LazyProtocolComparisonResults = lazyComponent(
  async () => (await import('./side-by-side/ProtocolComparisonResults')).ProtocolComparisonResults,
);

export const LAZY_COMPARISONS = { Runs: LazyProtocolComparison, Results: LazyProtocolComparisonResults };

/** Lazy-loaded pictures that replace the cluster in some chapters. */
import type { ReactNode } from 'react';
import { lazyComponent } from '../../store/loading/lazy-component';

const Box = ({ children }: { readonly children: ReactNode }) => <div className="story__stage">{children}</div>;

const LazyProtocolComparison = lazyComponent(
  async () => (await import('./side-by-side/ProtocolComparison')).ProtocolComparison,
  Box,
);
const LazyProtocolComparisonResults = lazyComponent(
  async () => (await import('./side-by-side/ProtocolComparisonResults')).ProtocolComparisonResults,
  Box,
);

export const LAZY_COMPARISONS = { Runs: LazyProtocolComparison, Results: LazyProtocolComparisonResults };

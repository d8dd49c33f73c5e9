import { createContext } from 'react';
import type { ProofWay } from '../../content/proof';
import { PROOF_TEXTS } from '../../i18n';
import { lazyComponent } from '../../store/loading/lazy-component';
import type { ProofListProps } from './ProofList';

export const LazyProofList = lazyComponent<ProofListProps>(
  async (language) => (await Promise.all([import('./ProofList'), PROOF_TEXTS.load(language)]))[0].ProofList,
  ({ stage }) => stage,
);

/** Plays the way that the reader picks. Without it, as in a lecture, the ways come in their usual order. */
export const PickWayContext = createContext<((way: ProofWay) => void) | undefined>(undefined);

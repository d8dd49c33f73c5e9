import { NOTES } from '../../../i18n';
import { lazyComponent } from '../../shared/lazy';
import { brokenBy, useAppStore, useFrame, useStore } from '../../store';
import type { BrokenMarkProps } from './BrokenMark';

const BrokenMark = lazyComponent<BrokenMarkProps>(
  async () => (await import('./BrokenMark')).BrokenMark,
  () => null,
  [NOTES],
);

/** Marks the promise that the run on stage has broken, if any. */
export function Broken() {
  const store = useAppStore();
  const violation = useFrame(({ time }) => brokenBy(store.getState().session.trace, time));
  // The monitor may come after the first picture.
  useStore(({ session }) => session.watched);
  return violation === null ? null : <BrokenMark violation={violation} />;
}

import { NOTES } from '../../../i18n';
import { lazyComponent } from '../../shared/lazy';
import { useBroken, useStore, violationsOf } from '../../store';
import type { BrokenMarkProps } from './BrokenMark';

const BrokenMark = lazyComponent<BrokenMarkProps>(
  async () => (await import('./BrokenMark')).BrokenMark,
  () => null,
  [NOTES],
);

/** Marks the promise that the run on stage has broken, if any. */
export function Broken() {
  const violation = useBroken();
  const first = useStore(({ session }) => violationsOf(session.trace)[0]);
  return violation === null ? null : <BrokenMark violation={violation} first={first} />;
}

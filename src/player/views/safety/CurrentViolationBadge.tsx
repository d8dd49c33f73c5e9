import { NOTICE_TEXTS } from '../../../i18n';
import { lazyComponent } from '../../loading/lazy-component';
import { useAppState, useLatestViolation, violationsOf } from '../../store';
import type { ViolationBadgeProps } from './ViolationBadge';

const BrokenMark = lazyComponent<ViolationBadgeProps>(
  async () => (await import('./ViolationBadge')).ViolationBadge,
  () => null,
  [NOTICE_TEXTS],
);

/** Shows the current run's violation, if any. `brief`: only the first, from which others may follow. */
export function CurrentViolationBadge({ brief = false }: { readonly brief?: boolean }) {
  const violation = useLatestViolation();
  const first = useAppState(({ session }) => violationsOf(session.trace)[0]);
  return violation === null ? null : <BrokenMark violation={brief ? first : violation} first={first} />;
}

import { useAppState, useLatestViolation, violationsOf } from '../../store';
import { LoadBoundary } from '../../store/loading/LoadBoundary';
import { ViolationBadge } from './ViolationBadge';

/**
 * Shows the run's first and latest violations, if any. With `brief`, it shows only the first, which may have caused the
 * others.
 */
export function CurrentViolationBadge({ brief = false }: { readonly brief?: boolean }) {
  const violation = useLatestViolation();
  const first = useAppState(({ session }) => violationsOf(session.trace)[0]);
  return violation === null ? null : (
    <LoadBoundary>
      <ViolationBadge violation={brief ? first : violation} first={first} />
    </LoadBoundary>
  );
}

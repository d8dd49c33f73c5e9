import { useAppState, useLatestViolation, violationsOf } from '../../store';
import { LoadBoundary } from '../../store/loading/LoadBoundary';
import { ViolationBadge } from './ViolationBadge';

/** Shows the current run's violation, if any. `brief`: only the first, from which others may follow. */
export function CurrentViolationBadge({ brief = false }: { readonly brief?: boolean }) {
  const violation = useLatestViolation();
  const first = useAppState(({ session }) => violationsOf(session.trace)[0]);
  return violation === null ? null : (
    <LoadBoundary>
      <ViolationBadge violation={brief ? first : violation} first={first} />
    </LoadBoundary>
  );
}

import { LazyNextStepLink } from '../../activities/progress/LazyNextStepLink';
import type { Reader } from './useReader';

/** Leads back to the page that the reader came from, or else to where they left off before they looked this step up. */
export function ReturnLink({ wayBack, isLast, isLookedUp }: Pick<Reader, 'wayBack' | 'isLast' | 'isLookedUp'>) {
  if (wayBack === undefined) return isLookedUp && <LazyNextStepLink className="button" />;
  // At the last step, the primary button leads back.
  if (isLast) return null;
  return (
    <a className="button" href={wayBack.address}>
      {wayBack.label}
    </a>
  );
}

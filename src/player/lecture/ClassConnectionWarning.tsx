import './class-poll.css';
import { CLASS_POLL_TEXTS, useTexts } from '../../i18n';
import { useLecturerState } from '../sync/lecturer-client';

/** Tells the lecturer that the class cannot be reached, and why. */
export function ClassConnectionWarning() {
  const words = useTexts(CLASS_POLL_TEXTS);
  const outage = useLecturerState()?.outage ?? null;
  return outage === null ? null : (
    <p className="hall__outage" role="alert">
      {words.outages[outage]}
    </p>
  );
}

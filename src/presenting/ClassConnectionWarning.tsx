import './class-poll.css';
import { CLASS_POLL_TEXTS, useTexts } from '../i18n';
import type { PhoneOwnership } from './phone-ownership';
import { useLecturerState } from './sync/lecturer-client';

interface ClassConnectionWarningProps {
  /** Whether only the instructor sees this window. A suspicion of cheating doesn't belong on the projector. */
  readonly isPrivate?: boolean;
  /** Absent in a window that never shows anything on the phones. */
  readonly phones?: PhoneOwnership;
}

/** Warns the instructor if the class is unreachable or follows another window, or if its answers are at risk. */
export function ClassConnectionWarning({ isPrivate = false, phones }: ClassConnectionWarningProps) {
  const words = useTexts(CLASS_POLL_TEXTS);
  const desk = useLecturerState();
  if (desk === null) return null;
  const { outage, trouble, surplus } = desk;
  const isElsewhere = outage === null && phones?.owner === 'elsewhere';
  const warnings =
    outage !== null
      ? [words.outages[outage]]
      : [
          ...(trouble === 'notWritten' ? [words.notWritten] : []),
          ...(surplus === null || !isPrivate ? [] : [words.surplus(surplus.answers, surplus.phones)]),
          ...(isElsewhere ? [words.elsewhere] : []),
        ];
  return warnings.length === 0 ? null : (
    <p className={`class-poll__outage${isPrivate ? ' is-private' : ''}`} role="alert">
      {warnings.join(' ')}
      {isElsewhere && (
        <button type="button" onClick={phones.take}>
          {words.useThisWindow}
        </button>
      )}
    </p>
  );
}

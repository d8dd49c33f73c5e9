import './class-poll.css';
import { CLASS_POLL_TEXTS, useTexts } from '../i18n';
import { useLecturerState } from './sync/lecturer-client';

interface ClassConnectionWarningProps {
  /** Whether only the instructor sees this window. A suspicion of cheating doesn't belong on the projector. */
  readonly isPrivate?: boolean;
}

/** Warns the instructor if the class is unreachable, its answers aren't being saved, or there are suspiciously many. */
export function ClassConnectionWarning({ isPrivate = false }: ClassConnectionWarningProps) {
  const words = useTexts(CLASS_POLL_TEXTS);
  const desk = useLecturerState();
  if (desk === null) return null;
  const { outage, trouble, surplus } = desk;
  const warnings =
    outage !== null
      ? [words.outages[outage]]
      : [
          ...(trouble === 'notWritten' ? [words.notWritten] : []),
          ...(surplus === null || !isPrivate ? [] : [words.surplus(surplus.answers, surplus.phones)]),
        ];
  return warnings.length === 0 ? null : (
    <p className={`class-poll__outage${isPrivate ? ' is-private' : ''}`} role="alert">
      {warnings.join(' ')}
    </p>
  );
}

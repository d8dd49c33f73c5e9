import './class-poll.css';
import { CLASS_POLL_TEXTS, useTexts } from '../i18n';
import { useLecturerState } from './sync/lecturer-client';

/** Warns the instructor if the class is unreachable, its answers aren't being saved, or there are suspiciously many. */
export function ClassConnectionWarning() {
  const words = useTexts(CLASS_POLL_TEXTS);
  const desk = useLecturerState();
  if (desk === null) return null;
  const { outage, trouble, surplus } = desk;
  const warnings =
    outage !== null
      ? [words.outages[outage]]
      : [
          ...(trouble === 'notWritten' ? [words.notWritten] : []),
          ...(surplus === null ? [] : [words.surplus(surplus.answers, surplus.phones)]),
        ];
  return warnings.length === 0 ? null : (
    <p className="class-poll__outage" role="alert">
      {warnings.join(' ')}
    </p>
  );
}

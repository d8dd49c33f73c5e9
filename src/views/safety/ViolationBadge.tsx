import type { Violation } from '../../engine/invariants/safety-property';
import { NOTICE_TEXTS, useTexts } from '../../i18n';
import { propertyTextsOf } from '../../store/texts/violation-text';
import './violation-badge.css';

export interface ViolationBadgeProps {
  readonly violation: Violation<string>;
  /** The run's first violation. It's shown too, because later violations may just be its consequences. */
  readonly first?: Violation<string> | undefined;
}

/**
 * A badge that stays in a corner of the stage after a violation, because notices disappear and the cluster may look
 * healthy again.
 */
export function ViolationBadge({ violation, first = violation }: ViolationBadgeProps) {
  const notes = useTexts(NOTICE_TEXTS);
  return (
    <p className="broken-mark">
      {[...new Set([first, violation])].map(({ property, at }) => (
        <span key={property}>
          <b>{propertyTextsOf(property, notes).name}</b> {notes.safety.brokenAt(at)}
        </span>
      ))}
    </p>
  );
}

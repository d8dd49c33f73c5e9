import type { Violation } from '../../../engine/invariants/property';
import { NOTES, useTexts } from '../../../i18n';
import { promiseOf } from '../../shared/proof-text';
import './broken-mark.css';

export interface BrokenMarkProps {
  readonly violation: Violation<string>;
}

/** In a corner of the stage, from a violation on: a notice goes, and the cluster may look healthy again. */
export function BrokenMark({ violation }: BrokenMarkProps) {
  const notes = useTexts(NOTES);
  return (
    <p className="broken-mark">
      <b>{promiseOf(violation.property, notes).name}</b> {notes.safety.brokenAt(violation.at)}
    </p>
  );
}

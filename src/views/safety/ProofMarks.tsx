import { useMemo } from 'react';
import type { Violation } from '../../engine/invariants/safety-property';
import { NOTICE_TEXTS, useTexts } from '../../i18n';
import { TimelineViolationProof } from '../../picture/timeline/TimelineViolationProof';
import type { TimeAxis } from '../../picture/timeline/time-axis';
import type { TimelineLayout } from '../../picture/timeline/timeline-lanes';
import { proofStepText } from '../../store/texts/violation-text';

export interface ProofMarksProps {
  readonly violation: Violation;
  readonly axis: TimeAxis;
  readonly layout: TimelineLayout;
}

/** Marks each step of the proof at its transition. */
export function ProofMarks({ violation, axis, layout }: ProofMarksProps) {
  const notes = useTexts(NOTICE_TEXTS);
  const parts = useMemo(
    () => violation.proof.map((step) => ({ at: step.at, server: step.server, text: proofStepText(step, notes) })),
    [violation, notes],
  );
  return <TimelineViolationProof parts={parts} axis={axis} layout={layout} />;
}

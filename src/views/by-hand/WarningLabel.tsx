import { useMemo } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import type { Frame } from '../../engine/trace/frame-types';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import { BOARD_TEXTS, useTexts } from '../../i18n';
import { DragLabel, type DragLabelProps } from './DragLabel';
import { warningsOfTalk } from './warnings-of-talk';

export interface WarningLabelProps extends DragLabelProps {
  readonly trace: Trace;
  readonly frame: Frame;
  readonly from: ServerId;
  readonly to: ServerId | null;
}

/** A drag's label, with a warning if the move would be wasted. */
export function WarningLabel({ trace, frame: { time }, from, to, ...label }: WarningLabelProps) {
  const texts = useTexts(BOARD_TEXTS);
  const warnings = useMemo(
    () => (to === null ? [] : warningsOfTalk(trace as RaftTrace, time, from, to, texts)),
    [trace, time, from, to, texts],
  );
  return <DragLabel {...label} warnings={warnings} />;
}

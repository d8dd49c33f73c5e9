import { useRef } from 'react';
import { SECOND } from '../../engine/sim';
import { hasAvailability, outageAt } from '../../engine/trace/service-record';
import type { Trace } from '../../engine/trace/trace-types';
import { useTexts } from '../../i18n';
import { AvailabilityTrack } from '../../picture/timeline/AvailabilityTrack';
import { initialTimeWindow, timeWindowSpanForRun } from '../../picture/timeline/timeline-lanes';
import { useSize } from '../../ui';

/** One side's availability up to the play head. Both sides get the same axis, so that their gaps can be compared. */
export function SideTrack({ trace, time }: { readonly trace: Trace; readonly time: number }) {
  const texts = useTexts().tables.timeline;
  const box = useRef<HTMLDivElement>(null);
  const right = useSize(box)?.width ?? 0;
  if (!hasAvailability(trace)) return null;
  const axis = { ...initialTimeWindow(time, Math.min(10 * SECOND, timeWindowSpanForRun(time))), left: 0, right };
  const outage = outageAt(trace, time);
  return (
    <div className="compare__track">
      <div ref={box}>
        <svg width={right} height={8} aria-hidden="true">
          <AvailabilityTrack periods={trace.leadership} axis={axis} y={4} until={time} />
        </svg>
      </div>
      <span>{outage && texts.unavailable((outage.to ?? time) - outage.from)}</span>
    </div>
  );
}

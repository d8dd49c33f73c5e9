import { useMemo } from 'react';
import { NOTICE_TEXTS, useTexts } from '../../i18n';
import type { TimeAxis } from './time-axis';
import type { TimelineLayout } from './timeline-lanes';
import { type ViolationProofEvent, violationProofLayout } from './violation-proof-layout';
import './TimelineViolationProof.css';

interface NamedPart extends ViolationProofEvent {
  readonly text: string;
}

interface TimelineViolationProofProps {
  /** The events that together prove a safety violation, in time order. */
  readonly parts: readonly NamedPart[];
  readonly axis: TimeAxis;
  readonly layout: TimelineLayout;
}

/** Numbered rings on the timeline, around the events that prove a violation. */
export function TimelineViolationProof({ parts, axis, layout }: TimelineViolationProofProps) {
  const texts = useTexts(NOTICE_TEXTS).safety;
  const { labeled, parts: join } = useTexts().common;
  const { marks, radius, path } = useMemo(() => violationProofLayout(parts, axis, layout), [parts, axis, layout]);
  if (layout.lanes.length === 0 || marks.length === 0) return null;
  return (
    <svg
      className="timeline-proof"
      width={layout.width}
      height={layout.height}
      role="img"
      aria-label={labeled(
        texts.markTitle,
        join(marks.flatMap(({ part, others }) => [part, ...others]).map(({ text }) => text)),
      )}
    >
      <path className="timeline-proof__path" d={path} />
      {marks.map(({ part, others, tag, x, y }) => (
        <g key={tag} className="timeline-proof-mark" transform={`translate(${x} ${y})`}>
          <title>{join([part, ...others].map(({ text }) => text))}</title>
          <circle r={radius} />
          <g transform={`translate(${radius} ${radius - 1})`}>
            <rect
              className="timeline-proof-mark__tag"
              x="-7.5"
              y="-7.5"
              width={8 + 7 * tag.length}
              height="15"
              rx="7.5"
            />
            <text x={(7 * tag.length - 7) / 2} y="4">
              {tag}
            </text>
          </g>
        </g>
      ))}
    </svg>
  );
}

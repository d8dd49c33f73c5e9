import { estimateTextWidth } from '../../picture/primitives/geometry';
import { circlePath } from '../../picture/primitives/svg-paths';
import type { StageLayout } from '../../picture/stage/layout/stage-layout';

interface InvitationProps {
  readonly layout: StageLayout;
  readonly server: number;
  readonly label: string;
}

/** Asks the reader to click a server. */
export function ClickServerHint({ layout, server, label }: InvitationProps) {
  const { seats, r } = layout;
  const place = seats[server - 1];
  const font = Math.max(12, r * 0.3);
  const width = estimateTextWidth(label, font) + font;
  // The label sits on the circle's edge, below the term. On a small circle, it would cover the term.
  const fits = width <= 2.4 * r;
  return (
    <g className="invitation" transform={`translate(${place.x} ${place.y})`}>
      <path d={circlePath(r + Math.min(5, r / 7))} strokeDasharray="7 6" />
      {fits ? (
        <g transform={`translate(0 ${r + 2})`}>
          <rect x={-width / 2} y={-font * 0.75} width={width} height={font * 1.5} rx={font * 0.75} />
          <text y={font * 0.35} fontSize={font}>
            {label}
          </text>
        </g>
      ) : null}
    </g>
  );
}

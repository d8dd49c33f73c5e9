import { termColorClassName } from '../../picture/primitives/canvas-styles';
import { estimateTextWidth } from '../../picture/primitives/geometry';
import { circlePath } from '../../picture/primitives/svg-paths';
import type { StageLayout } from '../../picture/stage/layout/stage-layout';

interface InvitationProps {
  readonly layout: StageLayout;
  readonly server: number;
  readonly label: string;
  readonly isLeader: boolean;
  readonly term: number;
}

/** Asks the reader to click a server. */
export function ClickServerHint({ layout, server, label, isLeader, term }: InvitationProps) {
  const { seats, r } = layout;
  const place = seats[server - 1];
  const font = Math.max(12, r * 0.3);
  // In a small circle, the label would cover the server's name.
  const fits = estimateTextWidth(label, font) <= 1.7 * r;
  return (
    <g
      className={`invitation ${termColorClassName(term)}${isLeader ? ' is-leader' : ''}`}
      transform={`translate(${place.x} ${place.y})`}
    >
      <path d={circlePath(r + Math.min(5, r / 7))} strokeDasharray="7 6" />
      {fits ? (
        <text y={r * 0.6} fontSize={font}>
          {label}
        </text>
      ) : null}
    </g>
  );
}

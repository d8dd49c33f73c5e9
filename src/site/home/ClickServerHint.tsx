import { estimateTextWidth } from '../../picture/primitives/geometry';
import { SELECTION_ARC_RADIUS_RATIO, selectionArcsPath } from '../../picture/primitives/svg-paths';
import type { ServerPlaces } from '../../picture/stage/server-places';

interface InvitationProps {
  readonly layout: ServerPlaces;
  readonly server: number;
  readonly label: string;
  readonly isLeader: boolean;
}

/** Asks the reader to click a server. */
export function ClickServerHint({ layout, server, label, isLeader }: InvitationProps) {
  const { places, r } = layout;
  const place = places[server - 1];
  const font = Math.max(12, r * 0.3);
  // In smaller circles, it would cover their name.
  const fits = estimateTextWidth(label, font) <= 1.7 * r;
  return (
    <g className={`invitation${isLeader ? ' is-leader' : ''}`} transform={`translate(${place.x} ${place.y})`}>
      <path d={selectionArcsPath(r * SELECTION_ARC_RADIUS_RATIO)} />
      {fits ? (
        <text y={r * 0.6} fontSize={font}>
          {label}
        </text>
      ) : null}
    </g>
  );
}

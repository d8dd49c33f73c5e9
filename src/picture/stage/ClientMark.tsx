import './decision.css';
import { subCurve } from '../scene/geometry';
import { centerOf } from '../scene/label-placer';
import type { PlacedClient } from '../scene/latest-client-exchange';
import { curvePath, directionArrowsPath, formatSvgNumber } from '../scene/svg-paths';

/** The client, joined to the server that it asks or hears from. */
export function ClientMark({ client: { text, isReply, font, box, way } }: { readonly client: PlacedClient }) {
  const arrow = isReply ? subCurve(way, 1, 0) : way;
  const { x, y } = centerOf(box);
  return (
    <g className="client-mark">
      <path d={curvePath(arrow) + directionArrowsPath(arrow, [1], 8)} />
      <rect {...box} rx={3} />
      <text x={formatSvgNumber(x)} y={formatSvgNumber(y + font * 0.35)} fontSize={font}>
        {text}
      </text>
    </g>
  );
}

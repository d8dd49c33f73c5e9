import './decision.css';
import type { PlacedClient } from '../scene/client-traffic';
import { centerOf } from '../scene/free-space';
import { subCurve } from '../scene/geometry';
import { curvePath, pathNumber, ticksPath } from '../scene/svg-paths';

/** The client, joined to the server that it asks or hears from. */
export function ClientMark({ client: { text, isReply, font, box, way } }: { readonly client: PlacedClient }) {
  const arrow = isReply ? subCurve(way, 1, 0) : way;
  const { x, y } = centerOf(box);
  return (
    <g className="client-mark">
      <path d={curvePath(arrow) + ticksPath(arrow, [1], 8)} />
      <rect {...box} rx={3} />
      <text x={pathNumber(x)} y={pathNumber(y + font * 0.35)} fontSize={font}>
        {text}
      </text>
    </g>
  );
}

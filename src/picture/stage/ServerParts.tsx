/** The marks of servers that all protocols share. */
import { estimateTextWidth, polarPoint } from '../primitives/geometry';
import { roleBadgePath } from '../primitives/message-glyphs';
import { formatSvgPoint, ISOLATION_RING_RADIUS_RATIO, TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';

export function ServerBody({ look, r }: { look: string; r: number }) {
  const whole = 2 * Math.PI * r;
  const stands = look === 'candidate' || look === 'precandidate';
  const dashes =
    stands || look === 'learner' || look === 'spare'
      ? `${(whole / 15) * 0.62} ${(whole / 15) * 0.38}`
      : look === 'crashed'
        ? `0.1 ${whole / Math.round(whole / 6.4) - 0.1}`
        : undefined;
  const width = Math.max(2, r * (stands ? 0.065 : 0.045));
  return <circle className="server-body" r={r} strokeDasharray={dashes} style={{ strokeWidth: width }} />;
}

/** The closed wall around an isolated server. */
export function IsolationRing({ r }: { r: number }) {
  const depth = Math.max(4, r * 0.12);
  const radius = r * ISOLATION_RING_RADIUS_RATIO - depth / 2;
  const whole = 2 * Math.PI * radius;
  const step = whole / Math.round(whole / 6);
  return (
    <>
      <circle className="wall-ring" r={r * ISOLATION_RING_RADIUS_RATIO} />
      <circle className="wall-ticks" r={radius} strokeWidth={depth} strokeDasharray={`1.6 ${step - 1.6}`} />
    </>
  );
}

/** The number of messages that wait at a paused server, outside of its timer. */
export function QueuedMessagesBadge({ count, r }: { count: number; r: number }) {
  const width = estimateTextWidth(String(count), 12) + 12;
  return (
    <g
      className="inbox"
      transform={`translate(${formatSvgPoint(polarPoint({ x: 0, y: 0 }, r * TIMER_RING_RADIUS_RATIO + 13, -0.8))})`}
    >
      <path className="badge-halo" d={roleBadgePath('circle', width / 2 + 3)} />
      <rect x={-width / 2} y={-9} width={width} height={18} rx={9} />
      <text fontSize={12} y={4.2}>
        {count}
      </text>
    </g>
  );
}

/** Small marks shared by the stage, the log table, the timeline and the legend, as SVG. */
import type { Role } from '../../engine/cluster-model';
import { useTexts } from '../../i18n';
import { termColorClassName } from './canvas-styles';
import { estimateTextWidth } from './geometry';
import { roleBadgeBox, roleBadgePath } from './message-glyphs';
import './symbols.css';

type BadgeLook = Role | 'crashed' | 'paused' | 'learner' | 'spare';

export const ROLE_BADGE_SHAPES = {
  follower: 'circle',
  precandidate: 'diamond',
  candidate: 'diamond',
  leader: 'hexagon',
  crashed: 'octagon',
  paused: 'square',
  learner: 'circle',
  spare: 'circle',
} as const;

/** The style of a server. Its status comes before its role, and servers without a configuration have no role. */
export function serverBadgeStyleOf(
  role: Role,
  status: 'up' | 'paused' | 'crashed',
  apart: 'learner' | 'spare' | null = null,
): BadgeLook {
  return status === 'up' ? (apart ?? role) : status;
}

/** The roles of other protocols have no letters, and a badge without one says nothing. */
export const hasRoleBadge = (look: BadgeLook, letters: Readonly<Partial<Record<BadgeLook, string>>>): boolean =>
  letters[look] !== '';

interface BadgeProps {
  role: Role;
  status?: 'up' | 'paused' | 'crashed';
  /** Set if the server is in no configuration, or not yet. */
  apart?: 'learner' | 'spare' | null;
  /** Half its height, in pixels. */
  r: number;
  x?: number;
  y?: number;
  /** The size of the letter, in pixels; at least 12 to be readable. */
  fontSize?: number;
}

/** The role as a shape with a letter: F in a circle, C in a diamond, L in a hexagon, × in an octagon, Ⅱ in a square. */
export function RoleBadge(props: BadgeProps) {
  return <BadgeGraphic {...props} letter={useTexts().stage.letters[props.role]} />;
}

export function BadgeGraphic(props: BadgeProps & { letter: string }) {
  const { role, status = 'up', apart = null, r, x = 0, y = 0, fontSize = Math.max(12, r * 1.12) } = props;
  const look = serverBadgeStyleOf(role, status, apart);
  const halo = r + Math.max(2, r * 0.16);
  return (
    <g
      className={`badge look-${look}`}
      transform={`translate(${x} ${y})`}
      data-cover={roleBadgeBox(ROLE_BADGE_SHAPES[look], halo, x, y)}
    >
      <path className="badge-halo" d={roleBadgePath(ROLE_BADGE_SHAPES[look], halo)} />
      <path className="badge-shape" d={roleBadgePath(ROLE_BADGE_SHAPES[look], r)} />
      <BadgeSign look={look} letter={props.letter} r={r} fontSize={fontSize} />
    </g>
  );
}

interface BadgeSignProps {
  readonly look: BadgeLook;
  readonly letter: string;
  readonly r: number;
  readonly fontSize: number;
}

function BadgeSign({ look, letter, r, fontSize }: BadgeSignProps) {
  if (look === 'crashed') {
    const s = r * 0.36;
    return <path className="badge-sign" strokeWidth={r * 0.22} d={`M${-s} ${-s}L${s} ${s}M${s} ${-s}L${-s} ${s}`} />;
  }
  if (look === 'paused') {
    const s = r * 0.27;
    return (
      <path
        className="badge-sign"
        strokeWidth={r * 0.26}
        d={`M${-s} ${-r * 0.42}V${r * 0.42}M${s} ${-r * 0.42}V${r * 0.42}`}
      />
    );
  }
  if (look === 'learner' || look === 'spare') {
    const s = r * 0.42;
    // Plus: joining. Dash: waiting.
    return (
      <path
        className="badge-sign"
        strokeWidth={r * 0.22}
        d={look === 'learner' ? `M${-s} 0H${s}M0 ${-s}V${s}` : `M${-s} 0H${s}`}
      />
    );
  }
  return (
    <text className="badge-letter" fontSize={fontSize} y={fontSize * 0.345}>
      {letter}
    </text>
  );
}

interface TermChipProps {
  term: number;
  /** The text; the number of the term by default. */
  text?: string;
  x?: number;
  y?: number;
  fontSize?: number;
}

/** A term: a tinted rectangle with its number, centred at (x, y). */
export function TermChip({ term, text = String(term), x = 0, y = 0, fontSize = 13 }: TermChipProps) {
  const width = estimateTextWidth(text, fontSize) * 1.04 + fontSize * 0.56;
  const height = fontSize * 1.42;
  return (
    <g className={`chip ${termColorClassName(term)}`} transform={`translate(${x} ${y})`}>
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={3} />
      <text fontSize={fontSize} y={fontSize * 0.345}>
        {text}
      </text>
    </g>
  );
}

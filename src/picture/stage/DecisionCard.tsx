/** The verdict of a decision. */
import './decision.css';
import { type Box, distance, interpolatePoint, type Point } from '../primitives/geometry';
import { nearestPointInBox } from '../primitives/label-placer';
import { checkPath, crossPath, formatSvgNumber, formatSvgPoint } from '../primitives/svg-paths';
import { DECISION_ICON_WIDTH_EM, type DecisionCardLayout } from './decision-card-layout';
import { VoteTally } from './VoteTally';

interface VerdictMarkProps {
  readonly card: DecisionCardLayout;
  /** The target of a connector line, and the gap before it. */
  readonly subject?: Point & { readonly r: number };
}

export function DecisionCard({ card, subject }: VerdictMarkProps) {
  const { box, font, look, parts, strip, count } = card;
  const sign = look === 'open' ? 0 : font * DECISION_ICON_WIDTH_EM;
  return (
    <g className={`decision is-${look}`}>
      <g transform={`translate(${formatSvgPoint(box)})`}>
        <rect className="decision__card" width={box.width} height={box.height} rx={font * 0.55} />
        {parts.map(({ part, text, x, y }, i) => {
          if (part === 'strip') {
            return (
              strip &&
              count && (
                <VoteTally key={part} rows={count.rows} kind={count.of} shape={strip} x={x + strip.width / 2} y={y} />
              )
            );
          }
          const isTitle = part === 'title';
          return (
            <g key={`${part} ${y}`} transform={`translate(${formatSvgNumber(x)} ${formatSvgNumber(y)})`}>
              {i === 0 && sign > 0 && (
                <path
                  className="decision__sign"
                  transform={`translate(${formatSvgNumber(font * 0.38)} 0)`}
                  d={look === 'yes' ? checkPath(font * 0.36) : crossPath(font * 0.28)}
                />
              )}
              <text
                className={isTitle ? 'decision__title' : 'decision__reason'}
                x={isTitle ? formatSvgNumber(sign) : 0}
                y={formatSvgNumber(font * 0.35)}
                fontSize={font}
              >
                {text}
              </text>
            </g>
          );
        })}
      </g>
      {subject && <Pointer box={box} to={subject} gap={subject.r} />}
    </g>
  );
}

interface PointerProps {
  readonly box: Box;
  readonly to: Point;
  /** The line stops this many pixels before its target. */
  readonly gap: number;
}

/** A connector from a box to its subject. Its dot stays visible even where the two nearly touch. */
function Pointer({ box, to, gap }: PointerProps) {
  const from = nearestPointInBox(box, to);
  const length = distance(from, to);
  const tip = length <= gap ? from : interpolatePoint(from, to, 1 - gap / length);
  return (
    <g className="decision__pointer">
      <path d={`M${formatSvgPoint(from)}L${formatSvgPoint(tip)}`} />
      <circle cx={formatSvgNumber(tip.x)} cy={formatSvgNumber(tip.y)} r={2.6} />
    </g>
  );
}

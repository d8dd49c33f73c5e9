import './outcome-dots.css';
import { max, rollup, scaleLinear } from 'd3';
import type { outageTexts } from '../../i18n/en/sandbox/outages';

/** Times are in microseconds. A `length` of null means that the outage never ended. */
interface Outcome {
  readonly length: number | null;
  readonly isSplit: boolean;
}

interface OutcomeDotsProps {
  readonly outcomes: readonly Outcome[];
  /** The length to mark as the reader's own, or null if their outage hasn't ended. */
  readonly own: number | null;
  readonly ownLabel: string;
  /** How long an outcome may take before it counts as never. */
  readonly limit: number;
  readonly width: number;
  readonly height: number;
  readonly texts: typeof outageTexts;
}

const DOT = 4.5;
const [TOP, AXIS, SIDE, NEVER] = [18, 20, 12, 44];

/** One dot for each way that an outage went, stacked over its length. Split votes are hollow as well as red. */
export function OutcomeDots({ outcomes, own, ownLabel, limit, width, height, texts }: OutcomeDotsProps) {
  const lengths = outcomes.map(({ length }) => length ?? Number.POSITIVE_INFINITY).sort((a, b) => a - b);
  const ended = lengths.filter(Number.isFinite);
  const never = lengths.length - ended.length;
  const splits = outcomes.filter(({ isSplit }) => isSplit).length;
  const right = width - SIDE - (never > 0 ? NEVER : 0);
  const x = scaleLinear([0, Math.max(ended.at(-1) ?? limit, own ?? 0, 1000)], [SIDE, right]).nice(4);
  const neverAt = width - NEVER / 2;
  const columnOf = ({ length }: Outcome, i: number) =>
    length === null ? neverAt + ((i % 7) - 3) * DOT : SIDE + Math.round((x(length) - SIDE) / DOT) * DOT;
  const stacks = rollup(
    outcomes.toSorted((a, b) => Number(a.length === null) - Number(b.length === null) || +a.isSplit - +b.isSplit),
    (stack) => stack,
    columnOf,
  );
  const bottom = height - AXIS;
  const rise = Math.min(DOT, (bottom - TOP - DOT) / (max(stacks.values(), ({ length }) => length) ?? 1));
  const dots = [...stacks].flatMap(([cx, stack]) => stack.map((one, i) => ({ one, cx, cy: bottom - 3 - i * rise })));
  const pathOf = (isSplit: boolean) =>
    dots.map(({ one, cx, cy }) => (one.isSplit === isSplit ? `M${cx} ${cy.toFixed(1)}h0` : '')).join('');
  const ticks = x.ticks(Math.floor(width / 70));
  const side = own !== null && x(own) > width / 2 ? -1 : 1;
  return (
    <div className="spread">
      <svg viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
        <path
          className="spread__axis"
          d={`M${SIDE} ${bottom}H${right}${ticks.map((t) => `M${x(t)} ${bottom}v4`).join('')}`}
        />
        {ticks.map((time) => (
          <text key={time} x={Math.min(x(time), right - 12)} y={height - 3}>
            {texts.tick(time, ticks[ticks.length - 1])}
          </text>
        ))}
        {never > 0 && (
          <text x={neverAt} y={height - 3}>
            {texts.never}
          </text>
        )}
        <path className="spread__dots" d={pathOf(false)} />
        <path className="spread__dots is-split" d={pathOf(true)} />
        <path className="spread__dots is-hole" d={pathOf(true)} />
        {own !== null && (
          <g className="spread__own" transform={`translate(${x(own)} 0)`}>
            <path d={`M0 2V${bottom}`} />
            <text x={5 * side} y={12} style={{ textAnchor: side > 0 ? 'start' : 'end' }}>
              {ownLabel}
            </text>
          </g>
        )}
      </svg>
      <p>
        {texts.summary({ median: lengths[(lengths.length - 1) >> 1], slowest: ended.at(-1) ?? 0, never, limit })}{' '}
        <span className={splits > 0 ? 'spread__splits' : undefined}>{texts.splits(splits, outcomes.length)}</span>
      </p>
    </div>
  );
}

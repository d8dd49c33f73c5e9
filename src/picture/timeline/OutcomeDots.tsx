import './outcome-dots.css';
import { group, max, pairs, range, scaleLinear } from 'd3';
import type { outageTexts } from '../../i18n/en/sandbox/outages';
import { estimateTextWidth } from '../primitives/geometry';

/** Times are in microseconds. A `length` of null means that the outage never ended. */
interface Outcome {
  readonly length: number | null;
  readonly limit: number;
  readonly isSplit: boolean;
  readonly isSlow: boolean;
}

type Outcomes = readonly (Outcome | 'deposed')[];

interface OutcomeDotsProps {
  readonly outcomes: Outcomes;
  /** The outcomes before the settings were changed, which are drawn faintly. */
  readonly original?: Outcomes | undefined;
  /** The length to mark as the reader's own, or null if their outage hasn't ended. */
  readonly own: number | null;
  readonly ownLabel: string;
  readonly width: number;
  readonly height: number;
  readonly texts: typeof outageTexts;
}

const DOT = 4.5;
const [TOP, AXIS, SIDE, NEVER] = [18, 20, 12, 44];
const [FONT, LABEL_GAP] = [12, 10];

/** If most leaders were deposed before they could fail, the lucky rest would give a false impression. */
function plotted(all: Outcomes): Outcome[] {
  const kept = all.filter((one) => one !== 'deposed');
  return 2 * kept.length < all.length ? [] : kept;
}

/** One dot for each way that an outage went, stacked over its length. Split votes are hollow as well as red. */
export function OutcomeDots({ outcomes: all, original = [], own, ownLabel, width, height, texts }: OutcomeDotsProps) {
  const [outcomes, faint] = [all, original].map(plotted);
  const both = [...outcomes, ...faint];
  const lengths = outcomes.map(({ length }) => length ?? Number.POSITIVE_INFINITY).sort((a, b) => a - b);
  const ended = lengths.filter(Number.isFinite);
  const never = lengths.length - ended.length;
  const splits = outcomes.filter(({ isSplit }) => isSplit).length;
  const slow = outcomes.filter(({ isSlow }) => isSlow).length;
  const deposed = all.filter((one) => one === 'deposed').length;
  const limit = both[0]?.limit ?? own ?? 1_000_000;
  const hasNever = both.some(({ length }) => length === null);
  const right = width - SIDE - (hasNever ? NEVER : 0);
  const x = scaleLinear([0, Math.max(max(both, ({ length }) => length) ?? limit, own ?? 0, 1000)], [SIDE, right]).nice(
    4,
  );
  const neverAt = width - NEVER / 2;
  const columnOf = ({ length }: Outcome, i: number) =>
    length === null ? neverAt + ((i % 7) - 3) * DOT : SIDE + Math.round((x(length) - SIDE) / DOT) * DOT;
  const bottom = height - AXIS;
  const [stacks, faintStacks] = [outcomes, faint].map((some) => [
    ...group(
      some.toSorted((a, b) => Number(a.length === null) - Number(b.length === null) || +a.isSplit - +b.isSplit),
      columnOf,
    ),
  ]);
  const pathOf = (some: typeof stacks, isSplit?: boolean) => {
    const rise = Math.min(DOT, (bottom - TOP - DOT) / (max(some, ([, { length }]) => length) ?? 1));
    return some
      .flatMap(([cx, stack]) =>
        stack.map((one, i) =>
          one.isSplit === (isSplit ?? one.isSplit) ? `M${cx} ${(bottom - 3 - i * rise).toFixed(1)}h0` : '',
        ),
      )
      .join('');
  };
  const ticksOf = (count: number) =>
    x.ticks(count).map((time, _, times) => {
      const text = texts.tick(time, times[times.length - 1]);
      const half = estimateTextWidth(text, FONT) / 2;
      return { time, text, half, at: Math.min(x(time), right + (hasNever ? 0 : SIDE) - half) };
    });
  const ticks =
    range(Math.floor(width / 70), 0, -1)
      .map(ticksOf)
      .find((some) => pairs(some).every(([a, b]) => b.at - b.half - (a.at + a.half) >= LABEL_GAP)) ?? [];
  const side = own !== null && x(own) > width / 2 ? -1 : 1;
  return (
    <div className="spread">
      <svg viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
        <path
          className="spread__axis"
          d={`M${SIDE} ${bottom}H${right}${ticks.map(({ time }) => `M${x(time)} ${bottom}v4`).join('')}`}
        />
        {ticks.map(({ time, text, at }) => (
          <text key={time} x={at} y={height - 3}>
            {text}
          </text>
        ))}
        {hasNever && (
          <text x={neverAt} y={height - 3}>
            {texts.never}
          </text>
        )}
        <path className="spread__faint" d={pathOf(faintStacks)} />
        <path className="spread__dots" d={pathOf(stacks, false)} />
        <path className="spread__dots is-split" d={pathOf(stacks, true)} />
        <path className="spread__dots is-hole" d={pathOf(stacks, true)} />
        {own !== null && (
          <g className="spread__own" transform={`translate(${x(own)} 0)`}>
            <path d={`M0 2V${bottom}`} />
            <text x={5 * side} y={12} style={{ textAnchor: side > 0 ? 'start' : 'end' }}>
              {ownLabel}
            </text>
          </g>
        )}
      </svg>
      {outcomes.length === 0 ? (
        <p className="spread__splits">{texts.unstable(deposed, all.length)}</p>
      ) : (
        <p>
          {deposed > 0 && <b>{texts.deposed(deposed)} </b>}
          {texts.summary({ median: lengths[(lengths.length - 1) >> 1], slowest: ended.at(-1) ?? 0, never, limit })}{' '}
          {slow > 0 && `${texts.slow(slow, outcomes.length)} `}
          {splits > 0 && <span className="spread__splits">{texts.splits(splits, outcomes.length)}</span>}
          {splits + slow === 0 && texts.splits(0, outcomes.length)}
        </p>
      )}
    </div>
  );
}

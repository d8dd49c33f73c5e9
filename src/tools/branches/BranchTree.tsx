import type { Microseconds } from '../../engine/sim';
import type { ForkPoint } from '../../engine/trace/fork-points';

export interface TreeRow {
  readonly id: number;
  readonly name: string;
  /** The time at which the branch's line ends in the drawing. */
  readonly until: Microseconds;
  readonly fork: ForkPoint;
}

const WIDTH = 320;
const PITCH = 30;
const TOP = 16;

/** Draws the branches on one time axis, with the current one first. Each starts where it left its parent. */
export function BranchTree({ rows }: { readonly rows: readonly TreeRow[] }) {
  // A branch that's the same as its parent leaves it where the branch ends.
  const startOf = ({ fork, until }: TreeRow): Microseconds =>
    fork.parent === null ? 0 : Math.max(startOf(rows[fork.parent]), Number.isFinite(fork.at) ? fork.at : until);
  const starts = rows.map(startOf);
  const ends = rows.map(({ until }, i) =>
    Math.max(until, ...starts.filter((_, child) => rows[child].fork.parent === i)),
  );
  const end = Math.max(1, ...starts, ...ends);
  const x = (time: Microseconds) => 6 + (time / end) * (WIDTH - 18);
  const y = (row: number) => TOP + row * PITCH;
  const height = TOP + rows.length * PITCH;
  return (
    <svg className="branch-tree" viewBox={`0 0 ${WIDTH} ${height}`} aria-hidden="true">
      {rows
        .map(({ id, name, fork }, i) => {
          const from = x(starts[i]);
          const to = Math.max(from + 4, x(ends[i]));
          const isLate = from > WIDTH * 0.55;
          const turn = fork.parent === null ? '' : `M${from} ${y(fork.parent)}V${y(i) - 6}q0 6 6 6`;
          return (
            <g key={id} className={i === 0 ? 'is-on-stage' : undefined}>
              <path d={fork.parent === null ? `M${from} ${y(i)}H${to}` : `${turn}H${Math.max(from + 6, to)}`} />
              {fork.parent === null ? null : <circle cx={from} cy={y(fork.parent)} r={3.5} />}
              <circle cx={Math.max(from + 6, to)} cy={y(i)} r={i === 0 ? 5 : 3.5} />
              <text x={isLate ? from - 6 : from + 10} y={y(i) - 6} textAnchor={isLate ? 'end' : 'start'}>
                {name}
              </text>
            </g>
          );
        })
        // A row's line passes the rows above it, so their labels are drawn later.
        .toReversed()}
    </svg>
  );
}

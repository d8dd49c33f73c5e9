/** Draws a sequence diagram as SVG. These components have no hooks, so they can also be written to a file. */

import { memo } from 'react';
import { formatInstant } from '../../i18n/format-numbers';
import { directionOf } from '../../ui/text-direction';
import { fitNames } from '../marks/fit-text';
import { hueIn, termColorClassName } from '../primitives/canvas-styles';
import { arrowsSentIn, isShortStub } from './arrange-rows';
import { outsideLargestSide, partitionBetween } from './connectivity';
import { isPassed, LOSS_DIP } from './lost-arrows';
import { fateIn } from './row-texts';
import {
  BANNER_GAP,
  isBanner,
  type PlacedRow,
  type SequenceGrid,
  type SequenceLabel,
  type SequenceLayout,
  siteLabels,
  trackOffset,
} from './sequence-layout';
import { CLIENTS, type Sequence, type SequenceArrow, type SequenceState } from './sequence-types';

export const namesHeight = ({ sequence, grid }: SequenceLayout): number =>
  26 + Math.max(0, ...siteLabels(sequence, grid).map(({ height }) => height + 4));

interface LayoutProps {
  readonly layout: SequenceLayout;
}

export function SequenceNames({ layout }: LayoutProps) {
  const { sequence, grid } = layout;
  const font = grid.pitch < 50 ? 12 : grid.font + 1;
  const y = namesHeight(layout) - 8;
  const names = fitNames(sequence.columns.map(sequence.nameOf), grid.pitch - 2, font);
  return [
    siteLabels(sequence, grid).map((label) => <Label key={label.x} label={label} y={y - 18} grid={grid} />),
    sequence.columns.map((id, i) => (
      <text key={id} className="seq-name" x={grid.x(id)} y={y} fontSize={font} textAnchor="middle">
        {names[i]}
      </text>
    )),
  ];
}

export function SequenceFigure({
  layout,
  top = 0,
  bottom = layout.height,
}: LayoutProps & { readonly top?: number; readonly bottom?: number }) {
  const { sequence, grid, bent, height } = layout;
  const { x } = grid;
  const rows = layout.rows.filter((row) => row.bottom >= top && row.top <= bottom);
  const initial = layout.rows[layout.rows.indexOf(rows[0]) - 1]?.state ?? sequence.start;
  /** The stretches over which a part of the state stays the same. */
  const stretches = <T,>(partOf: (state: SequenceState) => T) => {
    const end = Math.min(bottom, height);
    const all = [{ value: partOf(initial), from: top, to: end }];
    for (const { state, y } of rows) {
      const last = all[all.length - 1];
      if (partOf(state) === last.value) continue;
      last.to = y;
      all.push({ value: partOf(state), from: y, to: end });
    }
    return all;
  };
  const partitions = stretches(({ links }) => links.sides.join()).map((one) => ({
    ...one,
    value: one.value.split(',').map(Number),
  }));
  const servers = sequence.columns.filter((id) => id !== CLIENTS);
  return (
    <g>
      {sequence.columns.flatMap((id) =>
        stretches((state) => lifelineClass(state, id, sequence)).map(
          ({ value, from, to }) =>
            value !== null && <path key={`${id} ${from}`} className={value} d={`M${x(id)} ${from}V${to}`} />,
        ),
      )}
      {partitions.map(({ value: sides, from, to }) => {
        const walls = servers
          .map((id, i) =>
            i > 0 && id <= sides.length && sides[id - 1] !== sides[servers[i - 1] - 1]
              ? `M${x(id - 0.5)} ${from}V${to}`
              : '',
          )
          .join('');
        return walls !== '' && <path key={from} className="seq-partition" d={walls} />;
      })}
      {[...bent].map(
        ([arrow, { start, end }]) =>
          (start?.y ?? 0) <= bottom &&
          (end?.y ?? height) >= top && <ArrowShape key={arrow.key} {...{ arrow, start, end, layout }} />,
      )}
      {rows.map((placed) => (
        <g key={placed.row.key}>
          {arrowsSentIn(placed.row.events).map(
            (arrow) =>
              !bent.has(arrow) && (
                <ArrowShape key={arrow.key} arrow={arrow} start={placed} end={placed} layout={layout} />
              ),
          )}
          {placed.row.band && !isBanner(placed.row.band.kind) && (
            <path
              className={`seq-band seq-band--${placed.row.fold ? 'fold' : placed.row.band.kind}`}
              d={`M${grid.gutter + 6} ${placed.y}H${grid.width - 6}`}
            />
          )}
          {placed.isTimed && grid.gutter > 0 && <Time at={placed.row.from} x={grid.gutter - 2} y={placed.y} />}
          {placed.labels.map((label) => (
            <Label key={`${label.x} ${label.y}`} label={label} y={placed.y} grid={grid} />
          ))}
        </g>
      ))}
      {partitions.map(({ value, from, to }) => {
        const shade = outsideLargestSide(value)
          .filter((id) => servers.includes(id))
          .map((id) => `M${x(id - 0.5)} ${from}H${x(id + 0.5)}V${to}H${x(id - 0.5)}z`)
          .join('');
        return shade !== '' && <path key={from} className="seq-apart" d={shade} />;
      })}
    </g>
  );
}

/** Returns null for a server that hasn't been added yet. */
function lifelineClass({ lifelines, links }: SequenceState, column: number, { kit }: Sequence): string | null {
  if (column > links.sides.length) return null;
  const { status = 'up', role = 'follower', currentTerm = 0 } = lifelines[column] ?? {};
  if (status !== 'up') return 'seq-life seq-life--down term-0';
  return `seq-life ${role === 'leader' ? 'seq-life--leader ' : ''}${termColorClassName(hueIn(kit, currentTerm))}`;
}

function Time({ at, x, y }: Readonly<Record<'at' | 'x' | 'y', number>>) {
  return (
    <text className="seq-quiet" x={x} y={y + 4} fontSize={12} textAnchor="end">
      {at < 100_000_000 ? formatInstant(at) : `${(Math.floor(at / 10_000) / 100).toFixed(2)}\u00a0s`}
    </text>
  );
}

const Label = memo(
  ({ label, y, grid }: { readonly label: SequenceLabel; readonly y: number; readonly grid: SequenceGrid }) => {
    const { x, width, height, lines, look, term } = label;
    // Viewers disagree about which end of a right-to-left line is its start, so such a caption is centered.
    const direction = isBanner(look) && directionOf(lines.join(' ')) === 'rtl' ? 'rtl' : undefined;
    const anchor = direction ? 'middle' : label.anchor;
    const { font } = grid;
    const [leading, indent] = isBanner(look) ? [font + BANNER_GAP, 10] : [grid.leading, 0];
    const top = y + label.y;
    const baseline = top + (height - (lines.length - 1) * leading + font) / 2 - 2.5;
    return (
      <g className={`seq-label seq-label--${look} ${termColorClassName(term)}`}>
        <rect x={x} y={top} width={width} height={height} rx={look === 'leader' ? 10 : 4} />
        {lines
          .map((line, i) => ({ line, at: baseline + i * leading }))
          .map(({ line, at }) => (
            <text
              key={at}
              x={x + { start: indent, middle: width / 2, end: width }[anchor]}
              y={at}
              fontSize={font}
              textAnchor={anchor}
              direction={direction}
            >
              {line}
            </text>
          ))}
      </g>
    );
  },
);

interface ArrowProps extends LayoutProps {
  readonly arrow: SequenceArrow;
  readonly start: PlacedRow | undefined;
  readonly end: PlacedRow | undefined;
}

function ArrowShape({ arrow, start, end, layout: { grid, sequence, height } }: ArrowProps) {
  const { x, pitch } = grid;
  const way = Math.sign(arrow.to - arrow.from) || 1;
  const [from, to] = [x(arrow.from), x(arrow.to)];
  const isLevel = start !== undefined && start === end;
  const fate = isLevel
    ? fateIn(start.row, arrow, sequence.until)
    : end === undefined
      ? 'inFlight'
      : arrow.loss
        ? 'lost'
        : 'arrived';
  const wall = arrow.loss === 'cut' && end ? partitionBetween(end.state.links, arrow.from, arrow.to) : null;
  const lostAt = wall === null ? to - way * (arrow.loss === 'crashed' ? 0 : Math.min(16, pitch / 4)) : x(wall);
  const dip = isLevel && fate === 'lost' && isPassed(arrow, start.row, start.state.links) ? LOSS_DIP : 0;
  const isShort = isLevel && isShortStub(start.row, arrow);
  const tip = {
    arrived: to - way * 3,
    lost: lostAt,
    stub: isShort ? from + way * 25 : to,
    inFlight: (wall === null ? to : lostAt) - way * pitch * 0.3,
  }[fate];
  const y = end?.y ?? height - 4;
  const track = wall === null ? to - way * trackOffset(arrow, grid) : lostAt - way * 12;
  const leaves =
    start === undefined ? `M${track} 0` : `M${from} ${start.y}H${track - way * 5}q${way * 5} 0 ${way * 5} 5`;
  const lands = end === undefined ? `V${y}` : `V${y - 5}q0 5 ${way * 5} 5H${tip}`;
  const isReply = arrow.request !== undefined || arrow.to === CLIENTS;
  return (
    <g className={arrow.isStale ? 'seq-stale' : termColorClassName(hueIn(sequence.kit, arrow.term))}>
      <path
        className={isReply ? 'seq-arrow seq-arrow--reply' : 'seq-arrow'}
        d={isLevel ? `M${from} ${y}H${dip ? `${tip - way * 2 * dip}l${way * 2 * dip} ${dip}` : tip}` : leaves + lands}
        // Lines up the dashes of replies that overlap.
        strokeDashoffset={isReply ? way * from : undefined}
      />
      {start && <circle className={isShort ? 'seq-stub' : 'seq-head'} cx={from} cy={start.y} r={3} />}
      {fate === 'stub' && !isShort && <circle className="seq-stub" cx={to} cy={y} r={3.5} />}
      {fate === 'arrived' && <path className="seq-head" d={`M${tip + way} ${y}l${-way * 9} -4v8z`} />}
      {fate === 'lost' && <path className="seq-lost" d={`M${tip - 4} ${y + dip - 4}l8 8m0 -8l-8 8`} />}
    </g>
  );
}

/** Draws a sequence diagram as an SVG file. */
import { wrapText } from '../picture/marks/fit-text';
import { describeRow, keyOf } from '../picture/sequence/row-texts';
import { namesHeight, SequenceFigure, SequenceNames } from '../picture/sequence/SequenceFigure';
import css from '../picture/sequence/sequence-figure.css?inline';
import { layOutSequence, sequenceGrid } from '../picture/sequence/sequence-layout';
import type { Sequence } from '../picture/sequence/sequence-types';
import { type Drawing, type DrawingOptions, svgFileOf } from './draw-stills';
import { USUAL_WIDTH } from './figure-content';

/** A phone shows an image this wide at about its full size, so the labels stay legible. */
export const PHONE_WIDTH = 360;
const MARGIN = 8;
const LEADING = 17;
/** The names at the top of a tall image scroll out of view, so they're repeated about once per screen. */
const NAMES_EVERY = 700;

export function drawSequence(sequence: Sequence, options: Omit<DrawingOptions, 'texts'>, warning = ''): Drawing {
  const { width = Math.max(USUAL_WIDTH, 90 * sequence.columns.length) } = options;
  // An expanded fold's row is only there to collapse it again.
  const rows = sequence.rows.filter(({ isOpen }) => !isOpen);
  const layout = layOutSequence(
    { ...sequence, rows },
    sequenceGrid(width - MARGIN, sequence.columns, sequence.hidesTimes),
    NAMES_EVERY,
  );
  const linesOf = (text: string, fill: string) =>
    text ? wrapText(text, width - 2 * MARGIN, 12).map((line) => ({ line, fill })) : [];
  const footer = [
    ...linesOf(warning, sequence.isFaulty ? 'var(--fault)' : 'var(--ink-2)'),
    ...linesOf(keyOf(sequence, true), 'var(--ink-3)'),
  ];
  const bottom = namesHeight(layout) + layout.height;
  const drawn = (
    <g transform={`translate(0 ${MARGIN})`}>
      <SequenceNames layout={layout} />
      <g transform={`translate(0 ${namesHeight(layout)})`}>
        <SequenceFigure layout={layout} />
      </g>
      {footer.map(({ line, fill }, i) => (
        <text key={line} x={width / 2} y={bottom + (i + 1) * LEADING} fill={fill} fontSize={12} textAnchor="middle">
          {line}
        </text>
      ))}
    </g>
  );
  const height = Math.ceil(bottom + footer.length * LEADING + 2.5 * MARGIN);
  const described = [
    ...(warning ? [sequence.texts.spoken.ended(warning)] : []),
    ...rows.map((row) => describeRow(row, sequence)),
  ];
  return svgFileOf(drawn, { width, height, name: sequence.texts.title, described, classes: [], css }, options);
}

import { useMemo } from 'react';
import { LAB_TEXTS, type LabTexts, useTexts } from '../../i18n';
import type { Experiment, SeriesResult } from '../../lab';
import { type CumulativePlotLayout, cumulativePlotLayout } from '../../picture/plots/cumulative-plot';
import { PlotFrame, plotBoxOf } from './PlotFrame';
import { KeySample, PlotKey, SeriesMark } from './PlotKey';
import { matchesPaperSetup, paperFiguresForSeries } from './paper-comparison';
import { finishedTrials } from './pick-and-open-trials';
import type { TrialPlotPoint } from './plot-cursor';
import { measuredValueText, seriesColor, seriesName, seriesStroke, trialPointText } from './plot-labels';
import type { PlotProps } from './plot-types';

/** The longest time that the axis can show, in milliseconds. */
const LIMIT = 100_000;

/** Cumulative curves: the share of trials finished within a time, with the paper's curves in the background. */
export function CumulativePlot({ experiment, results, panel, width, height }: PlotProps) {
  const texts = useTexts(LAB_TEXTS);
  const lines = useMemo(() => linesOf(results, texts, experiment), [results, texts, experiment]);
  const timeOf = (value: number) => measuredValueText(texts, experiment, value);
  const note = noteOf(lines, experiment);
  const scene = useMemo(() => {
    const papers = lines.flatMap(({ result }) => paperFiguresForSeries(experiment, result) ?? []);
    const references = papers.map(({ range, curve }) => ({ id: range, curve }));
    return cumulativePlotLayout(lines, references, plotBoxOf(width, height, { left: 54, right: 14 }), LIMIT);
  }, [lines, width, height, experiment]);
  const spots = useMemo(() => lines.map((line) => spotsOf(line, scene)), [lines, scene]);
  const noted = note === null ? undefined : spots[note.line][note.index];
  const describe = (spot: TrialPlotPoint): string[] => {
    const { result, outcome } = spot;
    const place = finishedTrials(result).findIndex(({ trial }) => trial === outcome.trial) + 1;
    const within = texts.within((place * 100) / result.outcomes.length, timeOf(outcome.value ?? 0));
    return [trialPointText(texts, experiment, spot), within, texts.open];
  };
  const lineOf = (id: string) => lines.find((line) => line.id === id) ?? lines[0];
  const names = lines.map(({ id, name }) => (scene.flat.includes(id) ? texts.neverWithin(name, timeOf(LIMIT)) : name));
  const legend = (
    <>
      <PlotKey names={names} />
      {scene.references.length > 0 && (
        <p className="plot__note">
          <KeySample>
            <g style={{ stroke: 'var(--ink)', fill: 'var(--ink)' }}>
              <path className="plot__paper" d="M-14 0H14" />
              <circle className="plot__reading" r={3.5} stroke="none" />
            </g>
          </KeySample>
          {texts.paperBehind}
        </p>
      )}
      {noted && (
        <p className="plot__note">
          <KeySample>
            <circle className="plot__noted" r={6} />
          </KeySample>
          {texts.fiveOfRandomness(timeOf(noted.outcome.value ?? 0))}
        </p>
      )}
    </>
  );
  return (
    <PlotFrame
      experiment={experiment}
      name={`${texts.measures[experiment.measure]}${experiment.id === 'figure-16' ? `, ${texts.panel[panel]}` : ''}`}
      width={width}
      height={height}
      box={scene.box}
      x={scene.x}
      y={scene.y}
      xText={timeOf}
      yText={(value) => `${value}\u00a0%`}
      xTitle={`${texts.measures[experiment.measure]} · ${texts.logScale}`}
      yTitle={experiment.measure === 'leaderless' ? texts.shareAxis : texts.shareOf}
      spots={spots}
      describe={describe}
      legend={legend}
    >
      {scene.references.map(({ id, path, points }) => (
        <g key={id} style={{ stroke: lineOf(id).color, fill: lineOf(id).color }}>
          <path className="plot__paper" d={path} />
          {points.map(([x, y]) => (
            <circle key={y} className="plot__reading" cx={x} cy={y} r={3.5} stroke="none" />
          ))}
        </g>
      ))}
      {scene.lines.map(({ id, path }, i) => (
        <path
          key={id}
          className={lines[i].count < lines[i].result.line.trials ? 'plot__line plot__line--open' : 'plot__line'}
          d={path}
          style={seriesStroke(i)}
        />
      ))}
      {/* Series with no finished trials lie on the axis. */}
      {scene.flat.map((id) => (
        <path
          key={id}
          className="plot__flat"
          d={`M${scene.box.left} ${scene.box.bottom - 1}H${scene.box.right}`}
          style={{ stroke: lineOf(id).color }}
        />
      ))}
      {scene.lines.map(({ id, mark }, i) => mark && <SeriesMark key={id} place={i} x={mark[0]} y={mark[1]} />)}
      {noted && <circle className="plot__noted" cx={noted.x} cy={noted.y} r={6} />}
    </PlotFrame>
  );
}

/** The curve drawn for each series of the experiment. */
const linesOf = (results: readonly SeriesResult[], texts: LabTexts, experiment: Experiment) =>
  results.map((result, i) => ({
    result,
    id: result.line.variant.id,
    name: seriesName(texts, experiment, result.line),
    color: seriesColor(i),
    sorted: finishedTrials(result).map(({ value }) => value),
    count: result.outcomes.length,
  }));

type Line = ReturnType<typeof linesOf>[number];

/** The note at the median of the 150–155 ms series. Null with few finished trials or a setup other than the paper's. */
function noteOf(lines: readonly Line[], experiment: Experiment) {
  const line = lines.findIndex(({ id }) => id === '150-155');
  if (!matchesPaperSetup(experiment) || line < 0 || lines[line].sorted.length < 20) return null;
  return { line, index: Math.ceil(lines[line].count / 2) - 1 };
}

const spotsOf = ({ result, count }: Line, { x, y }: CumulativePlotLayout): TrialPlotPoint[] =>
  finishedTrials(result).map((outcome, i) => ({
    x: x.of(outcome.value),
    y: y.of(((i + 1) * 100) / count),
    result,
    outcome,
  }));

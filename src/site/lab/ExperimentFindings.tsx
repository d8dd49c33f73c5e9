import { group } from 'd3';
import { LAB_TEXTS, useTexts } from '../../i18n';
import {
  AWS_REGIONS,
  differsNotablyFromPaper,
  type Experiment,
  experimentSettingsWith,
  findExperiment,
  paperFigure16CurveFor,
  type SeriesResult,
  seriesSummaryValue,
} from '../../lab';
import { matchesPaperSetup } from './paper-comparison';
import { seriesName, summaryValueText } from './plot-labels';

interface FindingsProps {
  readonly experiment: Experiment;
  readonly results: readonly SeriesResult[];
}

/** What the experiment shows, and which trials its plot can't show. */
export function ExperimentConclusion({ experiment, results }: FindingsProps) {
  const texts = useTexts(LAB_TEXTS);
  const total = results.reduce((sum, { outcomes, leftOut }) => sum + outcomes.length + leftOut.length, 0);
  const unfinished = results.reduce((sum, { summary }) => sum + summary.never, 0);
  const reasons = group(
    results.flatMap(({ leftOut }) => leftOut),
    ({ leftOut }) => leftOut!,
  );
  const [now, usual] = [experiment, findExperiment(experiment.id) ?? experiment].map(({ settings }) =>
    JSON.stringify(experimentSettingsWith(settings)),
  );
  const notes = [
    ...(now === usual ? [] : [texts.changed]),
    ...[...reasons].map(([reason, { length }]) => texts.leftOut(length, total, texts.leftOutReasons[reason])),
    // Without a sweep, the curves already show how many trials didn't finish.
    ...(unfinished > 0 && experiment.sweep !== null ? [texts.unfinished(unfinished, total)] : []),
  ];
  return (
    <>
      <section className="finding stack voice" aria-label={texts.finding}>
        <p>{texts.experiments[experiment.id].finding}</p>
        {experiment.id === 'continents' && reasons.size === 0 ? (
          <BestLeader experiment={experiment} results={results} />
        ) : null}
      </section>
      {notes.length > 0 && (
        <div className="lab__fault">
          {notes.map((note) => (
            <p key={note}>{note}</p>
          ))}
        </div>
      )}
    </>
  );
}

/** Explanations of differences from the paper, and the sources of numbers. */
export function ExperimentFindings({ experiment, results }: FindingsProps) {
  const texts = useTexts(LAB_TEXTS);
  if (experiment.base !== 'continents' && experiment.id !== 'figure-16') return null;
  return (
    <section className="findings stack">
      {experiment.base === 'continents' ? <p className="findings__source quiet">{texts.latencySource}</p> : null}
      {experiment.id === 'figure-16' ? <Differences experiment={experiment} results={results} /> : null}
    </section>
  );
}

/** Explains where our numbers differ from the paper's by more than 15%, and why. */
function Differences({ experiment, results }: FindingsProps) {
  const texts = useTexts(LAB_TEXTS);
  const { common } = useTexts();
  const { differences } = texts;
  if (!matchesPaperSetup(experiment)) return <p className="findings__source quiet">{differences.notPapers}</p>;
  const reasons = paperDifferenceReasons(results, (result) => seriesName(texts, experiment, result.line));
  const sentences = [
    ...(reasons.clocks ? [differences.clocks] : []),
    ...(reasons.rough ? [differences.rough] : []),
    ...(reasons.few.length > 0 ? [differences.few(common.list(reasons.few))] : []),
    ...(reasons.sparse ? [differences.sparse] : []),
    ...(reasons.tail.length > 0 ? [differences.tail(common.list(reasons.tail))] : []),
    ...(reasons.maximum.length > 0 ? [differences.maximum(common.list(reasons.maximum))] : []),
  ];
  const isDone = results.every(({ outcomes }) => outcomes.length > 0);
  return (
    <>
      {sentences.length > 0 ? (
        <>
          <h2>{differences.title}</h2>
          <ul>
            {sentences.map((sentence) => (
              <li key={sentence}>{sentence}</li>
            ))}
          </ul>
        </>
      ) : isDone ? (
        <p>{differences.none}</p>
      ) : null}
      <p className="findings__source quiet">{texts.paperSource}</p>
    </>
  );
}

const MIN_TRIALS_FOR_P99 = 500;

interface Reasons {
  clocks: boolean;
  rough: boolean;
  /** Whether some series have too few trials for anything but a median. */
  sparse: boolean;
  readonly few: string[];
  readonly tail: string[];
  readonly maximum: string[];
}

/** Finds the reason for each number that differs from the paper's. The ranges 150–150 and 150–151 are special cases. */
export function paperDifferenceReasons(
  results: readonly SeriesResult[],
  nameOf: (result: SeriesResult) => string,
): Reasons {
  const reasons: Reasons = { clocks: false, rough: false, sparse: false, few: [], tail: [], maximum: [] };
  for (const result of results) {
    const paper = paperFigure16CurveFor(result.line.variant.id);
    const { summary } = result;
    if (paper === null || summary.count === 0) continue;
    const [median, p99, max] = [
      differsNotablyFromPaper(summary.median, paper.median),
      differsNotablyFromPaper(summary.p99, paper.p99),
      differsNotablyFromPaper(summary.max, paper.max),
    ];
    if (paper.range === '150-150') reasons.clocks ||= median || p99 || max;
    else if (paper.range === '150-151') reasons.rough ||= median || p99 || max;
    else {
      if (median) reasons.few.push(nameOf(result));
      if (summary.count < MIN_TRIALS_FOR_P99) {
        reasons.sparse = true;
        continue;
      }
      if (p99) reasons.tail.push(nameOf(result));
      if (max) reasons.maximum.push(nameOf(result));
    }
  }
  return reasons;
}

/** The leader position with the lowest mean over all clients. */
function BestLeader({ experiment, results }: FindingsProps) {
  const texts = useTexts(LAB_TEXTS);
  if (results.some(({ outcomes }) => outcomes.length === 0)) return null;
  const means = AWS_REGIONS.map((_, i) => {
    const mine = results.filter(({ line }) => line.settings.leader === i + 1);
    return mine.reduce((sum, { summary }) => sum + seriesSummaryValue(experiment, summary), 0) / mine.length;
  });
  const best = means.indexOf(Math.min(...means));
  if (!Number.isFinite(means[best])) return null;
  return (
    <p>
      <strong>{texts.leaderFor(texts.regions[best], summaryValueText(texts, experiment, means[best]))}</strong>
    </p>
  );
}

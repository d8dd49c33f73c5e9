import { group } from 'd3';
import { LAB_TEXTS, useTexts } from '../../i18n';
import {
  differsNotablyFromPaper,
  type Experiment,
  experimentMeasureById,
  type SeriesResult,
  seriesSummaryValue,
  type TrialOutcome,
} from '../../lab';
import { ScrollRightButton, useFocusableScroll } from '../../ui';
import { paperFiguresForSeries } from './paper-comparison';
import { medianTrialOutcome, openTrialInSandbox, worstTrialOutcome } from './pick-and-open-trials';
import { measuredValueText, seriesName, summaryValueText } from './plot-labels';

interface ResultTableProps {
  readonly experiment: Experiment;
  readonly results: readonly SeriesResult[];
}

/** The results as numbers, next to those of the paper if available. */
export function ResultTable({ experiment, results }: ResultTableProps) {
  const texts = useTexts(LAB_TEXTS);
  const stop = useFocusableScroll<HTMLElement>();
  const { columns } = texts;
  const { summary: kind } = experimentMeasureById(experiment.measure);
  const hasNever = results.some(({ summary }) => summary.never > 0);
  const isTime = experimentMeasureById(experiment.measure).unit === 'ms';
  return (
    <section className="results">
      <h2>{texts.table}</h2>
      <section className="results__scroll" aria-label={texts.table} {...stop}>
        <table>
          <thead>
            <tr>
              <th scope="col">{columns.line}</th>
              <th scope="col">{columns.trials}</th>
              {kind === 'median' ? null : <th scope="col">{columns[kind]}</th>}
              <th scope="col">{columns.median}</th>
              <th scope="col">{columns.most}</th>
              {isTime ? <th scope="col">{columns.p99}</th> : null}
              <th scope="col">{columns.max}</th>
              {hasNever ? <th scope="col">{columns.never}</th> : null}
              <th scope="col">{columns.open}</th>
            </tr>
          </thead>
          <tbody>
            {results.map((result) => (
              <Row key={result.line.index} experiment={experiment} result={result} hasNever={hasNever} />
            ))}
          </tbody>
        </table>
      </section>
      <ScrollRightButton box={stop.ref} />
    </section>
  );
}

interface RowProps {
  readonly experiment: Experiment;
  readonly result: SeriesResult;
  readonly hasNever: boolean;
}

function Row({ experiment, result, hasNever }: RowProps) {
  const texts = useTexts(LAB_TEXTS);
  const { line, summary } = result;
  const { summary: kind, unit } = experimentMeasureById(experiment.measure);
  const paper = paperFiguresForSeries(experiment, result);
  const text = (value: number) => (summary.count === 0 ? '' : measuredValueText(texts, experiment, value));
  return (
    <tr>
      <th scope="row">
        {seriesName(texts, experiment, line)}
        {[...group(result.leftOut, ({ leftOut }) => leftOut!)].map(([reason, all]) => (
          <span key={reason} className="results__paper">
            <OpenLink
              experiment={experiment}
              result={result}
              outcome={all[0]}
              label={texts.leftOutOfSeries(all.length, texts.leftOutReasons[reason])}
            />
          </span>
        ))}
      </th>
      <td>{summary.count.toLocaleString('en')}</td>
      {kind === 'median' ? null : (
        <td>
          {summary.count === 0 ? '' : summaryValueText(texts, experiment, seriesSummaryValue(experiment, summary))}
        </td>
      )}
      <Cell text={text(summary.median)} ours={summary.median} theirs={paper?.median ?? null} />
      <td>{summary.count === 0 ? '' : `${text(summary.p10)} – ${text(summary.p90)}`}</td>
      {unit === 'ms' ? <Cell text={text(summary.p99)} ours={summary.p99} theirs={paper?.p99 ?? null} /> : null}
      <Cell text={text(summary.max)} ours={summary.max} theirs={paper?.max ?? null} />
      {hasNever ? <td>{summary.never === 0 ? '' : summary.never.toLocaleString('en')}</td> : null}
      <td className="results__open">
        <OpenLink
          experiment={experiment}
          result={result}
          outcome={medianTrialOutcome(result)}
          label={texts.openMedian}
        />
        <OpenLink experiment={experiment} result={result} outcome={worstTrialOutcome(result)} label={texts.openMax} />
      </td>
    </tr>
  );
}

/** Our number, the paper's below it, and the difference if it is notable. */
function Cell({
  text,
  ours,
  theirs,
}: {
  readonly text: string;
  readonly ours: number;
  readonly theirs: number | null;
}) {
  const texts = useTexts(LAB_TEXTS);
  if (theirs === null) return <td>{text}</td>;
  const differs = text !== '' && differsNotablyFromPaper(ours, theirs);
  return (
    <td>
      {text}
      <span className="results__paper">
        {texts.columns.paper} {texts.value(theirs, 'ms')}
        {differs && Number.isFinite(ours) ? (
          <strong> {texts.differs(Math.round((ours / theirs - 1) * 100))}</strong>
        ) : null}
      </span>
    </td>
  );
}

interface OpenLinkProps {
  readonly experiment: Experiment;
  readonly result: SeriesResult;
  readonly outcome: TrialOutcome | null;
  readonly label: string;
}

function OpenLink({ experiment, result, outcome, label }: OpenLinkProps) {
  const texts = useTexts(LAB_TEXTS);
  const { common } = useTexts();
  if (outcome === null) return null;
  return (
    <button
      type="button"
      className="link-button"
      aria-label={common.labeled(label, seriesName(texts, experiment, result.line))}
      onClick={() => openTrialInSandbox(experiment, result, outcome)}
    >
      {label}
    </button>
  );
}

import { useRef, useState } from 'react';
import { LAB_TEXTS, useTexts } from '../../i18n';
import type { Experiment, SeriesResult } from '../../lab';
import { SegmentedControl, useSize } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { CumulativePlot } from './CumulativePlot';
import { DotPlot } from './DotPlot';
import { chartCount } from './plot-labels';
import type { PlotKind } from './plot-types';
import { TrendPlot } from './TrendPlot';

interface PlotPaneProps {
  readonly experiment: Experiment;
  readonly results: readonly SeriesResult[];
  readonly panel: number;
  readonly onPanel: (panel: number) => void;
}

const PLOTS = { curves: CumulativePlot, trend: TrendPlot, dots: DotPlot };

/** The results in the selected kind of plot. */
export function PlotPane({ experiment, results, panel, onPanel }: PlotPaneProps) {
  const texts = useTexts(LAB_TEXTS);
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const { height: tall, form } = usePageLayout();
  const first: PlotKind = experiment.sweep === null ? 'curves' : 'trend';
  const [view, setView] = useState<PlotKind | null>(null);
  const shown = view === 'dots' ? 'dots' : first;
  const Plot = PLOTS[shown];
  const width = size?.width ?? 0;
  const height = Math.max(340, Math.min(form === 'narrow' ? 420 : 620, tall - 330));
  const panels = chartCount(experiment);
  return (
    <section className="plot-pane" aria-label={texts.measures[experiment.measure]}>
      <div className="flow">
        {panels > 1 ? (
          <SegmentedControl
            label={texts.panels}
            value={panel}
            choices={texts.panel.slice(0, panels).map((label, value) => ({ value, label }))}
            onChange={onPanel}
          />
        ) : null}
        <SegmentedControl<PlotKind>
          label={texts.views}
          value={shown}
          choices={[first, 'dots' as const].map((value) => ({ value, label: texts.view[value] }))}
          onChange={setView}
        />
      </div>
      <div ref={box} className="plot-pane__box" style={{ minHeight: height }}>
        {width < 200 ? null : (
          <Plot experiment={experiment} results={results} panel={panel} width={width} height={height} />
        )}
      </div>
    </section>
  );
}

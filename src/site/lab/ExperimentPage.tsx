import { useCallback, useDeferredValue, useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { LAB_TEXTS, useTexts } from '../../i18n';
import { type Experiment, seriesResultsOf } from '../../lab';
import { replaceUrl } from '../../store/address/url-writer';
import { lazyComponent } from '../../store/loading/lazy-component';
import { useEventListener } from '../../ui/useEventListener';
import { PageHeading } from '../../views/layout/PageHeading';
import { BackToListLink } from '../shell/BackToListLink';
import { ExperimentConclusion, ExperimentFindings } from './ExperimentFindings';
import { ExperimentRunControls } from './ExperimentRunControls';
import { ExperimentSetupForm } from './ExperimentSetupForm';
import { createExperimentRunner, type ExperimentRunner } from './experiment-runner';
import { CUSTOM_EXPERIMENT, labAddress, parseExperimentAddress } from './lab-address';
import { chartCount, seriesInChart } from './plot-labels';
import { ResultTable } from './ResultTable';

/** The plots load lazily, so that the setup form can be used in the meantime. */
const PlotPane = lazyComponent(
  async () => (await import('./PlotPane')).PlotPane,
  () => <div className="plot-pane__box" style={{ minHeight: 560 }} />,
);

/** One experiment: its question and setup on the left, results on the right. */
export function ExperimentPage({ preset, address }: { readonly preset: Experiment; readonly address: string }) {
  const texts = useTexts(LAB_TEXTS);
  const { experiment, fault, change } = useExperiment(preset, address);
  const { runner, state } = useRunner(experiment);
  // A link with custom settings does not start by itself: it could keep the reader's computer busy for hours.
  const startsItself = preset.id !== CUSTOM_EXPERIMENT.id && address === `#lab=${preset.id}`;
  useEffect(() => {
    const { status, done } = runner.getState();
    if (startsItself && status === 'idle' && done === 0) runner.run();
  }, [runner, startsItself]);
  const [panel, setPanel] = useState(0);
  const [isSound, setSound] = useState(true);
  // Plots may lag behind, so that input stays responsive.
  const { experiment: shown, results: outcomes } = useDeferredValue(state);
  const results = useMemo(() => seriesResultsOf(shown, outcomes), [shown, outcomes]);
  const place = Math.min(panel, chartCount(shown) - 1);
  const inPanel = useMemo(() => {
    const indices = new Set(seriesInChart(shown, place).map(({ index }) => index));
    return results.filter(({ line }) => indices.has(line.index));
  }, [shown, results, place]);
  const busy = state.status === 'running' || state.status === 'paused';
  const { title, about } = texts.experiments[experiment.id];
  return (
    <main className={startsItself ? 'lab-page lab-page--automatic' : 'lab-page'}>
      <div className="lab-page__side sections">
        <p>
          <BackToListLink href="#lab">{texts.all}</BackToListLink>
        </p>
        <PageHeading className="lab__title voice">{title}</PageHeading>
        <p className="lab__about quiet">{about}</p>
        {fault === null ? null : (
          <p className="lab__fault" role="status">
            {texts.badLink(fault)}
          </p>
        )}
        <ExperimentSetupForm
          key={address}
          preset={preset}
          experiment={experiment}
          results={inPanel}
          panel={place}
          busy={busy}
          onChange={change}
          onSound={setSound}
        />
      </div>
      <div className="lab-page__main">
        <ExperimentConclusion experiment={shown} results={results} />
        <ExperimentRunControls runner={runner} state={state} plotted={inPanel} disabled={!isSound} />
        <PlotPane experiment={shown} results={inPanel} panel={place} onPanel={setPanel} />
        <ExperimentFindings experiment={shown} results={results} />
        <ResultTable experiment={shown} results={inPanel} />
      </div>
    </main>
  );
}

/** Reads the experiment from the URL, and updates the URL whenever the experiment changes. */
function useExperiment(preset: Experiment, address: string) {
  const read = useMemo(() => parseExperimentAddress(address, preset), [address, preset]);
  const [experiment, setExperiment] = useState(read.ok ? read.value : preset);
  useEffect(() => setExperiment(read.ok ? read.value : preset), [read, preset]);
  const change = useCallback((next: Experiment) => {
    setExperiment(next);
    replaceUrl(labAddress(next));
  }, []);
  return { experiment, fault: read.ok || experiment !== preset ? null : read.error, change };
}

/** The one shared runner, which lets an experiment continue while the user visits other pages. */
let only: ExperimentRunner | null = null;

function sharedRunner(first: Experiment): ExperimentRunner {
  only ??= createExperimentRunner(first);
  return only;
}

/** The runner, with this experiment loaded. */
function useRunner(experiment: Experiment) {
  const runner = sharedRunner(experiment);
  const state = useSyncExternalStore(runner.subscribe, runner.getState);
  useEffect(() => runner.open(experiment), [runner, experiment]);
  useEventListener('window', 'pagehide', runner.save);
  return { runner, state };
}

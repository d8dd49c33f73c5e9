import { earliestDivergenceTime } from '../engine/sim';
import { useAppState } from '../store';
import { loadedScenario } from '../store/loading/preload-for-address';

/** Whether the reader has acted in a scenario. Its name may then no longer describe the run. */
export const useIsScenarioModified = (): boolean =>
  useAppState(({ session: { scenario, run } }) => {
    const found = scenario === null ? null : loadedScenario(scenario);
    return found !== null && Number.isFinite(earliestDivergenceTime(found.run, run));
  });

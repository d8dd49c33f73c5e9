import { earliestDivergenceTime } from '../../engine/sim';
import { loadedScenario } from '../loading/preload-for-address';
import { useAppState } from '../store';

/** Whether the reader has acted in a scenario. Its name may then no longer describe the run. */
export const useIsScenarioModified = (): boolean =>
  useAppState(({ session: { scenario, run } }) => {
    const found = scenario === null ? null : loadedScenario(scenario);
    return found !== null && Number.isFinite(earliestDivergenceTime(found.run, run));
  });

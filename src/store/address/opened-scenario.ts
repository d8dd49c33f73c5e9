/** The editor names its scenario in the history entry of a page that it opens, so that the page can lead back to it. */
import { savedScenarioAddress } from '../route';
import { idOfKey, scenarioKeys } from '../stored-keys';
import { historyState, navigate } from './url-writer';

/** @param key the scenario's key, if it's saved */
export const openFromScenario = (address: string, key: string | undefined): void =>
  navigate(address, { state: { fromScenario: key } });

/** The URL hash that edits the scenario that this page was opened from. Undefined if there's none, or it's gone. */
export function addressOfOpenedScenario(stepId: string | null = null): string | undefined {
  const key = scenarioKeys().find((one) => one === historyState().fromScenario);
  return key && savedScenarioAddress(idOfKey(key), stepId);
}

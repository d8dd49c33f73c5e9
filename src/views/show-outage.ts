import { outageAt } from '../engine/trace/service-record';
import type { AppStore } from '../store';

/** Selects the latest outage that began by `time`, and opens the Timing panel to show its other outcomes. */
export function showOutage(store: AppStore, time = store.time()): void {
  const { session, view } = store.getState();
  const outage = outageAt(session.trace, time);
  store.pause();
  store.showPanel('timing');
  if (outage && outage.from !== view.whatIf?.from) store.setWhatIf({ from: outage.from, changes: [], actions: [] });
}

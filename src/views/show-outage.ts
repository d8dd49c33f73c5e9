import type { Outage } from '../engine/trace/service-record';
import type { AppStore } from '../store';

/** Opens the Timing panel, which shows the other outcomes of the latest outage before the play head. */
export function showOutage(store: AppStore, { to }: Pick<Outage, 'to'>): void {
  store.pause();
  // A slider's change is an action, and inside the gap it would change the very outage that the panel is about.
  if (to !== null && store.time() < to) store.seek(to);
  store.showPanel('timing');
}

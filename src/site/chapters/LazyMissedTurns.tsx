import { missedTurnsOf } from '../../activities/progress/missed-turns';
import { lazyComponent } from '../../store/loading/lazy-component';

const MissedTurns = lazyComponent(async () => (await import('./MissedTurns')).MissedTurns);

/** Loads nothing for a reader who has missed no turn. */
export const LazyMissedTurns = ({ tour }: { readonly tour: string }) =>
  missedTurnsOf(tour).length > 0 && <MissedTurns tour={tour} />;

/** The play head's time as the sequence diagram sees it, which changes only as often as anyone could read it. */
import { type Microseconds, SECOND } from '../../engine/sim';
import type { AppStore } from '../../store';

/** The shortest real time between redraws during playback. */
const REDRAW_INTERVAL: Microseconds = 180_000;
/** A jump this far may need another part of the run to be read, which is too slow to do on every frame of a drag. */
const FAR = 5 * SECOND;
const FAR_DELAY_MS = 250;

export function readingClock(store: AppStore) {
  let shown = store.time();
  return {
    now: (): Microseconds => {
      const time = store.time();
      if (time < shown || time - shown >= store.speed() * REDRAW_INTERVAL) shown = time;
      return shown;
    },
    subscribe: (listener: () => void) => {
      let timer: ReturnType<typeof setTimeout> | undefined;
      const notify = () => {
        clearTimeout(timer);
        timer = undefined;
        listener();
      };
      const onChange = () => {
        if (Math.abs(store.time() - shown) < FAR) notify();
        else timer ??= setTimeout(notify, FAR_DELAY_MS);
      };
      const stops = [store.subscribe(onChange), store.subscribeTime(onChange), () => clearTimeout(timer)];
      return () => {
        for (const stop of stops) stop();
      };
    },
  };
}

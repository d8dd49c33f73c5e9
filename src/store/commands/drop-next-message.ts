import { type Microseconds, SECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { transitionAfter } from '../../engine/trace/trace-operations';
import type { AppStore } from '../app-store';

const LOOK_AHEAD: Microseconds = 5 * SECOND;

/** Drops the newest message in flight. If there's none, this first advances to the next one. */
export function dropNextMessage(store: AppStore): void {
  const { trace } = store.getState().session;
  const end = store.time() + LOOK_AHEAD;
  for (let time = store.time(); time < end; time = transitionAfter(trace, time)?.at ?? end) {
    const found = frameAt(trace, time).messages.findLast(({ phase, dropReason }) => phase === 'flying' && !dropReason);
    if (found === undefined) continue;
    store.seek(time);
    store.act({ type: 'drop', message: found.key });
    if (!store.isHeld() && !store.isMotionReduced()) store.play();
    return;
  }
  store.notify({ type: 'nothingToDrop' });
}

/** The `audience` role of synced embeds: it sends no changes, and every change it receives replaces its own. */
import { STORE_SYNC_PARSERS, type SyncedPlayhead, type WindowSync } from '../../../presenting/sync';

/** The highest automatic speed, as virtual time per real time. */
const RATE_MOST = 10;
/** How late an instant may arrive, in real milliseconds. */
const SLACK = 200;

interface Audience {
  readonly sync: WindowSync;
  /** The reader has changed something here, and nothing has arrived since. */
  hasLocalChanges(): boolean;
}

/**
 * While it only continues what others started, it sends its position: a lecturer's hidden embed gets no frames and
 * relies on it.
 */
export function createAudienceSync(sync: WindowSync, now: () => number): Audience {
  const all = [...Object.keys(STORE_SYNC_PARSERS), 'content', 'place'];
  let strayed = false;
  let heardAt = now();
  const known = () => sync.value('time') as SyncedPlayhead | undefined;
  return {
    hasLocalChanges: () => strayed,
    sync: {
      ...sync,
      set: (values) => {
        if (Object.keys(values).length > 0 && !isPace(values, known())) strayed = true;
      },
      offer: () => undefined,
      update: (values) => {
        strayed ||= !isPlaybackContinuation(values.time as SyncedPlayhead, known(), now() - heardAt);
        if (strayed) return;
        heardAt = now();
        sync.update(values);
      },
      subscribe: (listener) =>
        sync.subscribe((changed) => {
          if (changed.length > 0) {
            strayed = false;
            heardAt = now();
          }
          listener(changed.length === 0 ? [] : all.filter((name) => sync.value(name) !== undefined));
        }),
    },
  };
}

/** Whether an update changes only the speed or time of a playing run. `isOn` checks that it is plausible. */
function isPace(values: Readonly<Record<string, unknown>>, known: SyncedPlayhead | undefined): boolean {
  const { time, ...others } = values;
  return Object.keys(others).length === 0 && known?.playing === true && (time as SyncedPlayhead).playing;
}

/**
 * Whether an instant results from playing on from the last one sent.
 *
 * @param elapsed real milliseconds since the last one
 */
export function isPlaybackContinuation(
  next: SyncedPlayhead,
  last: SyncedPlayhead | undefined,
  elapsed: number,
): boolean {
  if (last === undefined || !last.playing || next.auto !== last.auto) return false;
  if (!next.auto && next.rate !== last.rate) return false;
  const most = (elapsed + SLACK) * 1000 * (next.auto ? RATE_MOST : next.rate);
  return next.time >= last.time && next.time - last.time <= most;
}

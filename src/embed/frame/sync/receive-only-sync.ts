/**
 * The `audience` role for synced embeds. An audience embed keeps its changes local until the next update replaces them.
 */
import { STORE_SYNC_PARSERS, type SyncedPlayhead, type WindowSync } from '../../../presenting/sync';

/** The highest automatic playback rate, as a ratio of virtual time to real time. */
const RATE_MOST = 10;
/** How late a time update may arrive, in real milliseconds. */
const SLACK = 200;

interface Audience {
  readonly sync: WindowSync;
  /** Whether the reader has changed something in this embed since the last update arrived. */
  hasLocalChanges(): boolean;
}

/**
 * Wraps a sync so that local changes aren't sent. It still sends the time while it's continuing playback that another
 * embed started, because an instructor's hidden embed gets no animation frames and relies on those updates.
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

/** Whether an update changes only the speed or time of a playing run. */
function isPace(values: Readonly<Record<string, unknown>>, known: SyncedPlayhead | undefined): boolean {
  const { time, ...others } = values;
  return Object.keys(others).length === 0 && known?.playing === true && (time as SyncedPlayhead).playing;
}

/**
 * Whether playback could have reached `next` by continuing from `last`, without a seek.
 *
 * @param elapsed the real milliseconds since `last` was received or sent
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

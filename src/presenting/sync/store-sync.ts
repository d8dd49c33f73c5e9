/**
 * Keeps the run, time, playback, and selection in sync between windows. The playing window broadcasts the time, and any
 * user action overrides it. A new window's initial state has the lowest priority.
 */

import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { type AnyRun, earliestDivergenceTime, type Microseconds } from '../../engine/sim';
import { clusterHashAt } from '../../engine/trace/trace-operations';
import { isRecord } from '../../engine/utils';
import { type AppState, type AppStore, type StageSelection, seekSynchronously } from '../../store';
import type { SyncValueParser } from './last-write-wins-registers';
import type { WindowSync } from './window-sync';

interface RunShown {
  /** Encoded as in a link. */
  readonly run: string;
  readonly group: number;
}

export interface SyncedPlayhead {
  readonly time: Microseconds;
  readonly playing: boolean;
  /** The playback speed, as virtual time divided by real time. */
  readonly rate: number;
  readonly auto: boolean;
}

/** A run that a window already has, with the name of its scenario, if any. */
export interface AlreadyLoadedRun {
  readonly run: AnyRun;
  readonly scenario: string | null;
}

/** Parsers for the registers that this file syncs. A window may add more. */
export const STORE_SYNC_PARSERS: Readonly<Record<'run' | 'time' | 'selection', SyncValueParser>> = {
  run: (value) => {
    if (!isRecord(value) || typeof value.run !== 'string' || !isNumber(value.group, 1, RUN_LIMITS.groups))
      return undefined;
    return decodeAnyRun(value.run).ok ? { run: value.run, group: value.group } : undefined;
  },
  time: (value) => {
    if (!isRecord(value) || !isNumber(value.time, 0, RUN_LIMITS.time) || typeof value.playing !== 'boolean') {
      return undefined;
    }
    const { time, playing, rate } = value;
    const isRate = typeof rate === 'number' && rate > 0 && rate <= 100;
    return isRate ? { time, playing, rate, auto: value.auto === true } : undefined;
  },
  selection: (value) => {
    if (value === null) return null;
    if (!isRecord(value)) return undefined;
    const { type, id, key } = value;
    if (type === 'server') return isNumber(id, 1, RUN_LIMITS.serversMost) ? { type, id } : undefined;
    return type === 'message' && isNumber(key, 0, RUN_LIMITS.message) ? { type, key } : undefined;
  },
};

const isNumber = (value: unknown, low: number, high: number): value is number =>
  Number.isSafeInteger(value) && (value as number) >= low && (value as number) <= high;

/** How often the playing window sends its time, in real milliseconds. */
const INTERVAL = 80;
/** The tolerated difference between two playing windows, in real milliseconds. */
const TOLERANCE = 40;
/** Take over the lead when the playing window has been silent for this long, in real milliseconds. */
const TAKEOVER_TIMEOUT_MS = 300;
export type StoreSync = ReturnType<typeof syncStoreAcrossWindows>;

export function hashStoreState(store: AppStore): string {
  return String(clusterHashAt(store.getState().session.trace, store.time()));
}

/**
 * Keeps a store in sync with those of other windows, in both directions.
 *
 * @param isHidden whether this window gets no animation frames now
 * @param known runs that can be opened directly when another window shows them
 */
export function syncStoreAcrossWindows(
  store: AppStore,
  sync: WindowSync,
  isHidden: () => boolean,
  known: () => readonly AlreadyLoadedRun[] = () => [],
) {
  const texts = new WeakMap<AnyRun, string>();
  let isApplying = false;
  let receivedAt = Number.NEGATIVE_INFINITY;
  let sentAt = Number.NEGATIVE_INFINITY;
  const drivesPlayback = () => store.now() - receivedAt >= TAKEOVER_TIMEOUT_MS;

  const textOf = (run: AnyRun) => {
    const text = texts.get(run) ?? encodeAnyRun(run);
    texts.set(run, text);
    return text;
  };
  const runNow = (): RunShown => {
    const { run, group } = store.getState().session;
    return { run: textOf(run), group };
  };
  const timeNow = (): SyncedPlayhead => {
    const { playing, rate, auto } = store.getState().playback;
    return { time: store.time(), playing, rate, auto };
  };
  const onState = (state: AppState, before: AppState) => {
    if (isApplying) return;
    const values: Record<string, unknown> = {};
    const { session, playback, view } = state;
    if (session.run !== before.session.run || session.group !== before.session.group) {
      values.run = runNow();
    }
    const { playing, rate, auto, time } = before.playback;
    const isPaced = playback.rate !== rate || playback.auto !== auto;
    const isOther = playback.playing !== playing || isPaced || (!playing && playback.time !== time);
    if (isOther || values.run !== undefined) {
      values.time = timeNow();
      receivedAt = Number.NEGATIVE_INFINITY;
    }
    if (view.selection !== before.view.selection) values.selection = view.selection;
    if (Object.keys(values).length > 0) sync.set(values);
    if (values.time !== undefined && !playback.playing) sync.announce();
  };
  const sendTime = () => {
    const now = store.now();
    if (isApplying || !store.getState().playback.playing || !drivesPlayback() || now - sentAt < INTERVAL) return;
    sentAt = now;
    sync.update({ time: timeNow() });
  };
  const apply = (changed: readonly string[]) => {
    isApplying = true;
    try {
      if (changed.includes('run')) applyRun(store, sync.value('run') as RunShown, textOf, known());
      if (changed.includes('run') || changed.includes('time')) {
        const shown = sync.value('time') as SyncedPlayhead | undefined;
        if (shown?.playing && changed.includes('time')) receivedAt = store.now();
        if (shown !== undefined) applyTime(store, shown, isHidden());
      }
      if (changed.includes('selection')) store.select(sync.value('selection') as StageSelection | null);
    } finally {
      isApplying = false;
    }
    if (changed.includes('time') && !store.getState().playback.playing) sync.announce();
  };
  // Keep sending even if the time hasn't changed, so that other windows don't take over while this one pauses before a
  // step.
  let stopSending = () => {};
  const sendWhilePlaying = () => {
    stopSending();
    if (!store.getState().playback.playing) return;
    stopSending = store.animate(() => {
      sendTime();
      return true;
    });
  };
  sendWhilePlaying();
  const endings = [
    store.subscribe(onState),
    store.subscribe(({ playback }, before) => {
      if (playback.playing !== before.playback.playing) sendWhilePlaying();
    }),
    sync.subscribe(apply),
    () => stopSending(),
  ];
  return {
    /** Whether this window drives playback, as opposed to following another. */
    drivesPlayback,
    /** Everything shown here, as sent to other windows. */
    shown: () => ({ run: runNow(), time: timeNow(), selection: store.getState().view.selection }),
    /** Runs a function without sending its changes. Afterward, the store returns to the shared state. */
    quietly: (work: () => void) => {
      isApplying = true;
      try {
        work();
      } finally {
        isApplying = false;
      }
      apply(Object.keys(STORE_SYNC_PARSERS).filter((name) => sync.value(name) !== undefined));
    },
    end: () => {
      for (const end of endings) end();
    },
  };
}

function applyRun(
  store: AppStore,
  { run: text, group }: RunShown,
  textOf: (run: AnyRun) => string,
  known: readonly AlreadyLoadedRun[],
): void {
  const { session, view, playback } = store.getState();
  if (textOf(session.run) !== text) {
    const own = known.find(({ run }) => textOf(run) === text);
    const run = decodeAnyRun(text);
    if (own !== undefined) store.openRun(own.run, store.time(), own.scenario);
    else if (run.ok) store.openRun(run.value, store.time(), session.scenario);
    // Opening a run clears the selection, which another register controls.
    store.select(view.selection);
    // It also clears the loop, which the other window keeps if it only acted on the cluster.
    const isSameCluster = earliestDivergenceTime(session.run, store.getState().session.run) > 0;
    if (isSameCluster && playback.loop !== null) store.setLoop(playback.loop.from, playback.loop.to);
  }
  store.showGroup(group);
}

function applyTime(store: AppStore, { time, playing, rate, auto }: SyncedPlayhead, hidden: boolean): void {
  const now = store.getState().playback;
  if (now.rate !== rate || (now.auto && !auto)) store.setRate(rate);
  if (auto && !store.getState().playback.auto) store.setAuto(true);
  if (!playing) store.pause();
  const off = Math.abs(store.time() - time) / 1000 / rate;
  if (!playing || hidden || !store.getState().playback.playing || off > TOLERANCE) seekSynchronously(store, time);
  if (playing) store.play();
}

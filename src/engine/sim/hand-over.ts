/** Hands a scripted cluster over to the reader, whether in the sandbox, on a slide, or in a figure. */
import type { RaftOptions } from '../raft';
import { runBefore, withActions } from './edit-run';
import { asScript, firstTimeToMove, type PlannedAction, plannedBy, recordedTogether } from './moves';
import { toRaftGroupAction } from './multi-raft';
import type { AnyAction, AnyRun } from './protocol-interface';
import { defaultRunConfig, type Microseconds, type RecordedAction } from './run';
import { areTimersStopped } from './timer-stops';

/** The action that puts a setting back to its usual value, which also identifies the setting. */
function resetOf(action: AnyAction, { config }: AnyRun): AnyAction | null {
  switch (action.type) {
    case 'setNetwork':
      return { type: 'setNetwork', quality: config.network };
    case 'setTiming':
      return { type: 'setTiming', timing: defaultRunConfig().timing };
    case 'setOptions':
      return { type: 'setOptions', options: config.options as RaftOptions };
    case 'setLink':
    case 'resetLink':
      return { type: 'resetLink', from: action.from, to: action.to };
    case 'setElectionTimeout':
    case 'setElectionMin':
    case 'resetTimeout':
      return { type: 'resetTimeout', server: action.server };
    default:
      return null;
  }
}

/** A key that two actions share if they change the same setting, or null for an action that doesn't change one. */
export function settingOf(action: AnyAction, run: AnyRun): string | null {
  if (action.type === 'setRoundTrip') return `${action.one} ${action.other}`;
  const reset = action.type === 'setClients' ? action.type : resetOf(action, run);
  return reset && JSON.stringify(reset);
}

/** The actions that end the tricks that are still in effect after these actions. */
function endOfTricks(run: AnyRun, past: readonly RecordedAction<AnyAction>[]): AnyAction[] {
  const settings = new Map<string, { meant: AnyAction; isTricked: boolean }>();
  for (const { action, by } of past) {
    const reset = resetOf(action, run);
    if (reset === null) continue;
    const key = JSON.stringify(reset);
    const isTricked = by === 'trick';
    settings.set(key, { meant: isTricked ? (settings.get(key)?.meant ?? reset) : action, isTricked });
  }
  // A server's timer restarts when its timeout is reset, so the cluster's timing has to be right by then.
  const ends = [...settings.values()]
    .flatMap(({ meant, isTricked }) => (isTricked ? meant : []))
    .sort((a, b) => Number('server' in a) - Number('server' in b));
  if (!run.config.clients.isTrick || past.some(({ action }) => action.type === 'setClientTimeout')) return ends;
  const { timeout, patience } = defaultRunConfig().clients;
  return [...ends, { type: 'setClientTimeout', timeout, patience }];
}

/** The set-up that has to come before a move at `time`. There's none if the cluster is already the reader's. */
export function setUpToHandOver(
  run: AnyRun,
  time: Microseconds,
  startsTimers = areTimersStopped(run.config.timerStops, time - 1),
): PlannedAction[] {
  const past = run.actions.filter(({ at }) => at < time);
  return plannedBy('setUp', [
    ...endOfTricks(run, past),
    ...(startsTimers ? [{ type: 'awaitHeartbeats' } as const] : []),
  ]);
}

/**
 * The actions that a program's request at `time` stands for. New timing also ends the timeouts that a scenario or its
 * set-up gave to single servers, which would otherwise override it.
 */
export function actionsOfRequest(run: AnyRun, time: Microseconds, action: AnyAction): AnyAction[] {
  if (action.type !== 'setTiming') return [action];
  const from = firstTimeToMove(run, time);
  const scripted = new Map<string, AnyAction>();
  for (const { at, action: earlier, by } of run.actions) {
    const reset = at < from ? resetOf(earlier, run) : null;
    if (reset?.type !== 'resetTimeout') continue;
    if (by === undefined || earlier.type === reset.type) scripted.delete(JSON.stringify(reset));
    else scripted.set(JSON.stringify(reset), reset);
  }
  return [action, ...scripted.values()];
}

/**
 * The run that the reader continues from `time`, and the time at which it's theirs. It keeps the sites and the
 * scenario's settings, drops the rest of the script, ends its tricks, and starts the timers.
 *
 * @param noop whether to turn on the no-op entry, without which a new leader wouldn't apply the last write
 */
export function handOver<R extends AnyRun>(
  script: R,
  time: Microseconds,
  noop = false,
): { run: R; time: Microseconds } {
  const from = firstTimeToMove(script, Math.floor(time) + 1);
  const run = asScript(runBefore(script, from));
  const setUp = setUpToHandOver(script, from);
  const { options } =
    [...run.actions, ...setUp].map(({ action }) => action).findLast((one) => 'options' in one) ?? run.config;
  if (noop && 'noop' in options && !options.noop)
    setUp.push({ action: { type: 'setOptions', options: { ...(options as RaftOptions), noop } }, by: 'setUp' });
  return { run: withActions(run, recordedTogether(from, setUp)), time: from + setUp.length - 1 };
}

/**
 * Adds a move of the reader's at `time` or just after, and drops the rest of the run. If the cluster is still a
 * script's, the move begins by handing it over.
 *
 * @param setUp actions that the move needs first, although the reader didn't ask for them
 * @param joins whether the actions continue the latest move
 * @param group the Raft group that the actions are for
 */
export function withMove<R extends AnyRun>(
  run: R,
  time: Microseconds,
  actions: readonly AnyAction[],
  { setUp = [] as readonly AnyAction[], joins = false, group = 1 } = {},
): R {
  const from = firstTimeToMove(run, time);
  const planned = [...setUpToHandOver(run, from), ...plannedBy('setUp', setUp), ...plannedBy(undefined, actions)];
  const grouped = planned.map((one) => ({ ...one, action: toRaftGroupAction(one.action, group) }));
  return withActions(run, recordedTogether(from, grouped, joins));
}

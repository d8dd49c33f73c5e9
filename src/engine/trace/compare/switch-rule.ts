/** Builds the run that differs from the reader's in one rule. */

import { withOption } from '../../protocols/raft/effective-options';
import { diskWithout, stateWithout } from '../../protocols/raft/without-rule';
import { isRuleOn, optionOfRule, optionsAfter } from '../../protocols/rule-state';
import type { RaftOptions } from '../../raft';
import {
  type AnyAction,
  type AnyRun,
  type DurationRange,
  MILLISECOND,
  type Microseconds,
  type RecordedAction,
  type Run,
  type RunConfig,
  timerTimeBetween,
} from '../../sim';
import { createLookaheadTrace } from '../find-transitions';
import { protocolSupportsAction } from '../supported-actions';
import { clusterAt, forkTrace, transitionAt, transitionsBetween } from '../trace-operations';
import type { RaftTrace, Trace } from '../trace-types';
import { type OtherRun, withSharedActions } from './shared-actions';

type Options = AnyRun['config']['options'];

/** The actions that start an exchange of messages. */
const SENDS = ['clientRequest', 'retryRequest', 'expireTimer', 'askVote', 'changeMembers', 'transfer'];

/**
 * The microsecond closest to `time`, going in one direction, in which nothing else happens. Anywhere else, one more
 * action would delay an event, and with it everything that follows.
 */
export function freeTimeFrom(time: Microseconds, direction: 1 | -1, { actions }: AnyRun, trace: Trace): Microseconds {
  const lookahead = createLookaheadTrace(trace);
  let free = time;
  while (transitionAt(lookahead, free)?.at === free || actions.some(({ at }) => at === free)) free += direction;
  return free;
}

/**
 * The same run with one rule switched from its first action on. Switching PreVote earlier could elect a different first
 * leader, and the reader's actions would then hit the wrong servers.
 *
 * @param trace the trace of one of the run's Raft groups
 */
export function withRuleSwitched(run: AnyRun, rule: string, trace: Trace): OtherRun {
  const { kit } = trace;
  const option = optionOfRule(rule);
  const isOn = !isRuleOn(run, rule);
  const switched = (options: Options): Options =>
    option
      ? withOption(options as RaftOptions, option, isOn)
      : { ...options, off: kit.switches.filter((one) => (one === rule ? !isOn : options.off.includes(one))) };
  const setOptions = (options: Options) => ({ type: 'setOptions', options: switched(options) }) as AnyAction;
  // A scenario's run gets what a `without` line would change, too.
  const asTyped = !isOn && run.text !== undefined;
  const actions = run.actions.map(({ at, action }) => {
    if (action.type === 'setOptions') return { at, action: setOptions(action.options) };
    const jumps = asTyped && rule === 'configJump' && action.type === 'changeMembers';
    return { at, action: jumps ? { ...action, joint: false } : action };
  });
  const config = asTyped ? tableWithout(rule, run as Run) : run.config;
  // A rule that was off all along may have done its damage before the first action.
  const wasAlwaysOff = isOn && !option && run.config.options.off.includes(rule);
  const isFromStart =
    wasAlwaysOff || config !== run.config || (actions[0]?.at ?? 0) <= 1 || !protocolSupportsAction(kit, 'setOptions');
  const start = {
    ...run,
    actions: [],
    ...(isFromStart && { config: { ...config, options: switched(config.options) } }),
  };
  if (!isFromStart) {
    const at = freeTimeFrom(actions[0].at - 1, 1, run, trace);
    const earlier = run.actions.filter((one) => one.at < at);
    actions.splice(earlier.length, 0, { at, action: setOptions(optionsAfter(run, earlier)) });
  }
  const other = withSharedActions(start, actions, run, trace);
  if (!asTyped || rule !== 'ackBeforeFsync') return other;
  const slowed = unsyncedWritesIn(forkTrace(trace, other.run) as RaftTrace);
  return slowed.length === 0
    ? other
    : withSharedActions(
        start,
        [...actions, ...slowed].sort((a, b) => a.at - b.at),
        run,
        trace,
      );
}

/** The run's own configuration if the rule makes no difference to its table. */
function tableWithout(rule: string, { config }: Run): RunConfig {
  const states = config.initial ?? [];
  const initial = states.map((state, i) => {
    const chosen = state.votedFor === i + 1 ? undefined : states[(state.votedFor ?? 0) - 1];
    const hasWon = chosen !== undefined && (chosen.leader || chosen.log.at(-1) === state.currentTerm);
    return stateWithout([rule], state, hasWon);
  });
  return JSON.stringify(initial) === JSON.stringify(states) ? config : { ...config, initial };
}

/**
 * The actions that keep a follower's last write unfinished until it crashes, if a `without` line would have. With the
 * rule on, the scenario waited for that write. Slowing every write instead would shift the whole run, and the reader's
 * actions would come at the wrong moments.
 */
function unsyncedWritesIn(trace: RaftTrace): RecordedAction[] {
  const { run } = trace;
  const sendings = run.actions.filter(({ action }) => SENDS.includes(action.type));
  return run.actions.flatMap(({ at: crashAt, action }): RecordedAction[] => {
    const since = sendings.findLast(({ at }) => at < crashAt)?.at;
    if (action.type !== 'crash' || since === undefined) return [];
    const { server } = action;
    const { disk, writeDoneAt } = clusterAt(trace, crashAt - 1).hosts[server - 1];
    const latency = diskWithout(['ackBeforeFsync'], disk).max;
    const write = transitionsBetween(trace, since, crashAt - 1).findLast(
      (one) => one.server === server && one.rules.includes('persistBeforeSend'),
    );
    if (write?.after?.role !== 'follower' || writeDoneAt < Number.POSITIVE_INFINITY) return [];
    // The line would still wait for the follower's reply to arrive, and a `wait` line lets the disk run, too.
    const replied = write.events.find((event) => event.type === 'send')?.flight.arrivesAt ?? write.at;
    const waited = timerTimeBetween(run.config.timerStops, write.at, crashAt);
    if (Math.max(Math.min(replied, crashAt) - write.at, waited) >= latency) return [];
    const length = Math.max(latency, Math.ceil((crashAt - write.at) / MILLISECOND + 1) * MILLISECOND);
    const setDisk = (time: Microseconds, direction: 1 | -1, range: DurationRange) =>
      ({ at: freeTimeFrom(time, direction, run, trace), action: { type: 'setDisk', server, latency: range } }) as const;
    return [setDisk(write.at, -1, { min: length, max: length }), setDisk(crashAt, 1, disk)];
  });
}

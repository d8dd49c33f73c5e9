/** Builds the run that differs from the reader's in one rule. */

import { withOption } from '../../protocols/raft/effective-options';
import { isRuleOn, optionOfRule, optionsAfter } from '../../protocols/rule-state';
import type { RaftOptions } from '../../raft';
import type { AnyAction, AnyRun, Microseconds } from '../../sim';
import { createLookaheadTrace } from '../find-transitions';
import { protocolSupportsAction } from '../supported-actions';
import { transitionAt } from '../trace-operations';
import type { Trace } from '../trace-types';
import { type OtherRun, withSharedActions } from './shared-actions';

type Options = AnyRun['config']['options'];

/**
 * A microsecond next to the first action in which nothing else happens. Anywhere else, one more action would delay an
 * event, and with it everything that follows.
 */
function freeTimeNear({ actions }: AnyRun, trace: Trace): Microseconds {
  const lookahead = createLookaheadTrace(trace);
  let time = actions[0].at - 1;
  while (transitionAt(lookahead, time)?.at === time || actions.some(({ at }) => at === time)) time++;
  return time;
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
  const actions = run.actions.map(({ at, action }) => ({
    at,
    action: action.type === 'setOptions' ? setOptions(action.options) : action,
  }));
  // A rule that was off all along may have done its damage before the first action.
  const wasAlwaysOff = isOn && !option && run.config.options.off.includes(rule);
  if (wasAlwaysOff || (actions[0]?.at ?? 0) <= 1 || !protocolSupportsAction(kit, 'setOptions')) {
    const config = { ...run.config, options: switched(run.config.options) };
    return withSharedActions({ ...run, config, actions: [] }, actions, run, trace);
  }
  const at = freeTimeNear(run, trace);
  const earlier = run.actions.filter((one) => one.at < at);
  const shared = actions.toSpliced(earlier.length, 0, { at, action: setOptions(optionsAfter(run, earlier)) });
  return withSharedActions({ ...run, actions: [] }, shared, run, trace);
}

/** Builds the run that differs from the reader's in one rule. */

import { withOption } from '../../protocols/raft/effective-options';
import { optionsWithout, stateWithout } from '../../protocols/raft/without-rule';
import { isRuleOn, optionOfRule, optionsAfter } from '../../protocols/rule-state';
import type { RaftOptions, RuleSwitch } from '../../raft';
import { type AnyAction, type AnyRun, movesOf, type RecordedAction, type Run, type RunConfig } from '../../sim';
import { protocolSupportsAction } from '../supported-actions';
import type { RaftTrace, Trace } from '../trace-types';
import { freeTimeFrom, mergedActions, type OtherRun, withSharedActions } from './shared-actions';
import { withUnsyncedWrites } from './unsynced-writes';

type Options = AnyRun['config']['options'];

/**
 * The same run with one rule switched from its first move on. Switching PreVote earlier could elect a different first
 * leader, and the reader's actions would then hit the wrong servers.
 *
 * @param trace the trace of one of the run's Raft groups
 */
export function withRuleSwitched(run: AnyRun, rule: string, trace: Trace): OtherRun {
  const { kit } = trace;
  const option = optionOfRule(rule);
  const isOn = !isRuleOn(run, rule);
  const switched = (options: Options): Options => {
    if (option) return withOption(options as RaftOptions, option, isOn);
    const off = kit.switches.filter((one) => (one === rule ? !isOn : options.off.includes(one)));
    return optionsWithout(off as RuleSwitch[], options as RaftOptions);
  };
  const setOptions = (options: Options) => ({ type: 'setOptions', options: switched(options) }) as AnyAction;
  // A scenario's run gets what a `without` line would change, too.
  const asTyped = !isOn && run.text !== undefined;
  const config = asTyped ? tableWithout(rule, run as Run) : run.config;
  // A rule that was off all along may have done its damage before the first move.
  const wasAlwaysOff = isOn && !option && run.config.options.off.includes(rule);
  const [first] = movesOf(run);
  const canWait = first && !wasAlwaysOff && config === run.config && protocolSupportsAction(kit, 'setOptions');
  const from = canWait ? freeTimeFrom(Math.max(0, first.from - 1), -1, run, trace) : 0;
  const earlier = run.actions.filter(({ at }) => at < from);
  const later = run.actions.slice(earlier.length).map(({ action, ...recorded }) => {
    if (action.type === 'setOptions') return { ...recorded, action: setOptions(action.options) };
    const jumps = asTyped && rule === 'configJump' && action.type === 'changeMembers';
    return { ...recorded, action: jumps ? { ...action, joint: false } : action };
  });
  const start = { ...run, actions: [], ...(from < 1 && { config: { ...config, options: switched(config.options) } }) };
  const switching =
    from < 1 ? [] : [{ at: from, action: setOptions(optionsAfter(run, earlier)), by: 'setUp' } as const];
  const withAdded = (added: readonly RecordedAction[]) =>
    withSharedActions(start, mergedActions([...earlier, ...later], [...switching, ...added]), run, trace);
  return asTyped && rule === 'ackBeforeFsync'
    ? withUnsyncedWrites(trace as RaftTrace, run as Run, withAdded)
    : withAdded([]);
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

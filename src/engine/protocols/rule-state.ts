/** Whether a run has a rule, and whether it's on. */
import type { RaftOptions } from '../raft';
import type { AnyRun } from '../sim';
import { protocolKitOf } from './kit-registry';
import { CANCELED_OPTIONS, isOptionOn } from './raft/effective-options';

/** The option that a rule stands for. Sticky leader has no rule switch of its own, so it goes by its own name. */
export const optionOfRule = (rule: string) => (rule === 'stickyLeader' ? rule : CANCELED_OPTIONS[rule]?.[0]);

/** Whether the run's protocol has this rule. */
export function canSwitchRule(run: AnyRun, rule: string): boolean {
  return protocolKitOf(run).switches.includes(rule === 'stickyLeader' ? 'noPreVote' : rule);
}

export function optionsAfter({ config }: AnyRun, actions: AnyRun['actions']): AnyRun['config']['options'] {
  return actions.reduce(
    (options, { action }) => (action.type === 'setOptions' ? action.options : options),
    config.options,
  );
}

/** Whether the rule is on after the run's last action. */
export function isRuleOn(run: AnyRun, rule: string): boolean {
  const options = optionsAfter(run, run.actions);
  const option = optionOfRule(rule);
  return option ? isOptionOn(options as RaftOptions, option) : !options.off.includes(rule);
}

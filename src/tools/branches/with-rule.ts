import { protocolKitOf } from '../../engine/protocols/kit-registry';
import { CANCELED_OPTIONS, withOption } from '../../engine/protocols/raft/effective-options';
import type { RaftOptions } from '../../engine/raft';
import type { AnyAction, AnyRun } from '../../engine/sim';

/** The same run with one rule on or off throughout, including in the actions that replace all of the options. */
export function withRule(run: AnyRun, rule: string, isOn: boolean): AnyRun {
  const { switches } = protocolKitOf(run);
  const change = <Holder extends { readonly options: { readonly off: readonly string[] } }>(holder: Holder): Holder => {
    const option = CANCELED_OPTIONS[rule]?.[0];
    if (option) return { ...holder, options: withOption(holder.options as RaftOptions, option, isOn) };
    const off = switches.filter((one) => (one === rule ? !isOn : holder.options.off.includes(one)));
    return { ...holder, options: { ...holder.options, off } };
  };
  const changeAction = <Action extends AnyAction>(action: Action): Action => {
    if (action.type === 'inGroup') return { ...action, action: changeAction(action.action) };
    return action.type === 'setOptions' ? { ...action, ...change(action) } : action;
  };
  const actions = run.actions.map((recorded) => ({ ...recorded, action: changeAction(recorded.action) }));
  return { ...run, config: change(run.config), actions };
}

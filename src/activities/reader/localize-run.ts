import type { Operation } from '../../engine/cluster-model';
import type { AnyRun, Run } from '../../engine/sim';

/** Returns the run with its written values translated, and nothing else changed. */
export function localizeRunValues(run: AnyRun, words: Readonly<Record<string, string>>): AnyRun {
  const local = (operation: Operation): Operation =>
    operation.type === 'put' && Object.hasOwn(words, operation.value)
      ? { ...operation, value: words[operation.value] }
      : operation;
  const actions = run.actions.map((recorded): AnyRun['actions'][number] => {
    const { action } = recorded;
    if (action.type !== 'clientRequest') return recorded;
    return { ...recorded, action: { ...action, operation: local(action.operation as Operation) } };
  });
  const { config } = run as Run;
  const initial = config.initial?.map((state) =>
    state.commands === undefined ? state : { ...state, commands: state.commands.map((one) => one && local(one)) },
  );
  const localized = initial === undefined ? config : { ...config, initial };
  return { ...run, actions, config: localized };
}

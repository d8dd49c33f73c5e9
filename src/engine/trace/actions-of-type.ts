import type { AnyAction, AnyRun, RecordedAction } from '../sim';

type RecordedActionOfType<Type> = RecordedAction<AnyAction & { readonly type: Type }>;

/** A `submit` is a client's request too. */
const asRequest = (action: AnyAction): AnyAction =>
  action.type === 'submit'
    ? { type: 'clientRequest', client: 1, operation: action.operation, to: action.server, once: true }
    : action;

const actionsByType = new WeakMap<AnyRun, Partial<Record<AnyAction['type'], AnyRun['actions']>>>();

/**
 * A run's actions of one type, in order. They're cached so that a frame doesn't have to search a long history, so don't
 * pass a run that's still being built.
 */
export function actionsOfType<Type extends AnyAction['type']>(run: AnyRun, type: Type) {
  const known = actionsByType.get(run) ?? {};
  actionsByType.set(run, known);
  known[type] ??= run.actions.flatMap((one) => {
    const action = type === 'clientRequest' ? asRequest(one.action) : one.action;
    return action.type !== type ? [] : action === one.action ? one : { ...one, action };
  });
  return known[type] as readonly RecordedActionOfType<Type>[];
}

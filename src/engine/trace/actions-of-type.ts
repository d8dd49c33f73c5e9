import type { AnyAction, AnyRun, Microseconds } from '../sim';

interface RecordedActionOfType<Type> {
  readonly at: Microseconds;
  readonly action: AnyAction & { readonly type: Type };
}

const actionsByType = new WeakMap<AnyRun, Partial<Record<AnyAction['type'], AnyRun['actions']>>>();

/**
 * A run's actions of one type, in order. They're cached so that a frame doesn't have to search a long history, so don't
 * pass a run that's still being built.
 */
export function actionsOfType<Type extends AnyAction['type']>(run: AnyRun, type: Type) {
  const known = actionsByType.get(run) ?? {};
  actionsByType.set(run, known);
  known[type] ??= run.actions.filter(({ action }) => action.type === type);
  return known[type] as readonly RecordedActionOfType<Type>[];
}

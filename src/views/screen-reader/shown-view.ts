/** What the stage of a page shows, so that the cluster in words says the same. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { StageMoment, StageView } from '../../picture/stage/stage-view';
import { type AppStore, useAppStore } from '../../store';
import { useBrowserLayoutEffect } from '../../ui/useBrowserLayoutEffect';
import { useStoreSelector } from '../../ui/useStoreSelector';

/** A view names servers and entries, so it is never handed on without its trace. */
interface Shown extends Partial<Pick<StageMoment, 'trace'>> {
  readonly view?: Omit<StageView, 'wording'>;
}

const stages = new WeakMap<AppStore, StoreApi<Shown>>();

function stageOf(store: AppStore): StoreApi<Shown> {
  const stage = stages.get(store) ?? createStore<Shown>(() => ({}));
  stages.set(store, stage);
  return stage;
}

export function useShareView({ trace, view }: Pick<StageMoment, 'trace' | 'view'>): void {
  const shared = stageOf(useAppStore());
  // A stage makes its view anew for each frame.
  const text = JSON.stringify(view);
  useBrowserLayoutEffect(() => {
    shared.setState({ trace, view: JSON.parse(text) }, true);
    return () => shared.setState({}, true);
  }, [shared, trace, text]);
}

export const useShownView = (): Shown => useStoreSelector(stageOf(useAppStore()));

/** What is on stage now. Until the stage has drawn a new trace, that has the plain view. */
export function momentOf(store: AppStore, shown: Shown = stageOf(store).getState()): StageMoment {
  const { trace } = store.getState().session;
  const view = shown.trace === trace ? shown.view : undefined;
  return { trace, groups: store.groupTraces(), time: store.time(), view: view ?? { arrangement: 'rows' } };
}

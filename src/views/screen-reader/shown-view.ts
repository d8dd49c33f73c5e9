/** What the stage of a page shows, so that the cluster in words says the same. */
import { useEffect } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { StageMoment, StageView } from '../../picture/stage/stage-view';
import { type AppStore, useAppStore } from '../../store';
import { useStoreSelector } from '../../ui/useStoreSelector';

type ShownView = Partial<Omit<StageView, 'wording'>>;

const views = new WeakMap<AppStore, StoreApi<ShownView>>();

function viewOf(store: AppStore): StoreApi<ShownView> {
  const view = views.get(store) ?? createStore<ShownView>(() => ({}));
  views.set(store, view);
  return view;
}

export function useShareView(view: StageView): void {
  const shared = viewOf(useAppStore());
  // A stage makes its view anew for each frame.
  const text = JSON.stringify(view);
  useEffect(() => {
    shared.setState(JSON.parse(text), true);
    return () => shared.setState({}, true);
  }, [shared, text]);
}

export const useShownView = (): ShownView => useStoreSelector(viewOf(useAppStore()));

/** What is on stage now. */
export const momentOf = (store: AppStore, view: ShownView = viewOf(store).getState()): StageMoment => ({
  trace: store.getState().session.trace,
  groups: store.groupTraces(),
  time: store.time(),
  view: { arrangement: 'rows', ...view },
});

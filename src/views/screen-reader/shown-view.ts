/** What the stage of a page leaves out, so that the cluster in words leaves it out, too. */
import { useEffect } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { StageView } from '../../picture/stage/stage-view';
import { type AppStore, useAppStore } from '../../store';
import { useStoreSelector } from '../../ui/useStoreSelector';

type ShownView = Pick<StageView, 'without' | 'words' | 'focus'>;

const views = new WeakMap<AppStore, StoreApi<ShownView>>();

function viewOf(store: AppStore): StoreApi<ShownView> {
  const view = views.get(store) ?? createStore<ShownView>(() => ({}));
  views.set(store, view);
  return view;
}

export function useShareView({ without, words, focus }: StageView): void {
  const shared = viewOf(useAppStore());
  // A stage makes its view anew for each frame.
  const text = JSON.stringify({ without, words, focus });
  useEffect(() => {
    shared.setState(JSON.parse(text), true);
    return () => shared.setState({}, true);
  }, [shared, text]);
}

export const useShownView = (): ShownView => useStoreSelector(viewOf(useAppStore()));

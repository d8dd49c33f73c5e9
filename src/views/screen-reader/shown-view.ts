/** Shares the view and the caption that a page's stage is showing, so that an export matches them. */

import { createStore } from 'zustand/vanilla';
import { memoize } from '../../engine/utils';
import type { StageMoment, StageView } from '../../picture/stage/stage-view';
import { type AppStore, useAppStore } from '../../store';
import { useBrowserLayoutEffect } from '../../ui/useBrowserLayoutEffect';
import { useStoreSelector } from '../../ui/useStoreSelector';

/** A view refers to particular servers and entries, so it's always shared together with its trace. */
interface Shown extends Partial<Pick<StageMoment, 'trace'>> {
  readonly view?: Omit<StageView, 'wording'>;
  readonly caption?: string;
  /** How many pictures show something else. */
  readonly others?: number;
}

const stageOf = memoize((_: AppStore) => createStore<Shown>(() => ({})));

/** Registers a picture of something other than the store's run, such as a table or one side of a comparison. */
export function useOtherStage(): void {
  const shared = stageOf(useAppStore());
  useBrowserLayoutEffect(() => {
    shared.setState(({ others = 0 }) => ({ others: others + 1 }));
    return () => shared.setState(({ others = 1 }) => ({ others: others - 1 }));
  }, [shared]);
}

export const useHasStage = (): boolean =>
  useStoreSelector(stageOf(useAppStore()), ({ trace, others = 0 }) => trace !== undefined || others > 0);

export function useShareView({ trace, view }: Pick<StageMoment, 'trace' | 'view'>): void {
  const shared = stageOf(useAppStore());
  // The stage builds a new view object for each frame, so compare views by their JSON. An export has no pointer.
  const text = JSON.stringify({ ...view, pointed: undefined });
  useBrowserLayoutEffect(() => {
    shared.setState({ trace, view: JSON.parse(text) });
    return () => shared.setState({ trace: undefined, view: undefined });
  }, [shared, trace, text]);
}

/** @param caption null while this component isn't the one that captions the stage */
export function useShareCaption(caption: string | null): void {
  const shared = stageOf(useAppStore());
  useBrowserLayoutEffect(() => {
    if (caption === null) return;
    shared.setState({ caption });
    return () => shared.setState({ caption: undefined });
  }, [shared, caption]);
}

export const useShownView = (): Shown => useStoreSelector(stageOf(useAppStore()));

/** What's on the stage now. A new trace gets a default view until the stage has drawn it. */
export function momentOf(store: AppStore): StageMoment {
  const shown = stageOf(store).getState();
  const { trace } = store.getState().session;
  const view = shown.trace === trace ? shown.view : undefined;
  return { trace, groups: store.groupTraces(), time: store.time(), view: view ?? { arrangement: 'rows' } };
}

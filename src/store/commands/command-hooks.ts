/** Gives components access to the command registry. */
import { createContext, useCallback, useContext, useMemo } from 'react';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { useTexts } from '../../i18n';
import { hasFullScreen, toggleFullScreen } from '../../ui/full-screen';
import {
  type AppStore,
  type StageSelection,
  type UiCommandContext,
  type UiCommandId,
  uiCommandById,
  uiCommandLabel,
  useAppState,
  useAppStore,
  useFrameSelector,
} from '..';
import { openAsLectureOrHandout } from '../address/open-as-lecture';
import { reportSave } from '../failed-saves';

/** Downloads the run or its trace. The export code loads on first use. */
function save(store: AppStore, what: 'run' | 'trace'): void {
  import('./download-run').then(
    ({ downloadRun, downloadTrace }) => (what === 'run' ? downloadRun(store) : downloadTrace(store)),
    () => store.notify({ type: 'notSaved' }),
  );
}

/** Saves the run as it is now, even if the reader acts again while the code for branches loads. */
function saveBranch(store: AppStore): void {
  const [{ session }, time] = [store.getState(), store.time()];
  import('../saved-branches').then(
    ({ branchHere }) => branchHere(store, session, time),
    () => reportSave('raftarium.saved-branches', false),
  );
}

export function uiCommandContextOf(store: AppStore, target?: StageSelection | null): UiCommandContext {
  return {
    store,
    target,
    toggleFullScreen: hasFullScreen() ? toggleFullScreen : undefined,
    save: (what) => save(store, what),
    branchHere: () => saveBranch(store),
    openLecture: () => openAsLectureOrHandout('lecture', store),
  };
}

/** Says which commands are allowed, because an embed's author can restrict them. */
const AllowedContext = createContext<(id: UiCommandId) => boolean>(() => true);

export const AllowedCommandsProvider = AllowedContext.Provider;

/** A command's current label and state. They follow the cluster and, if no target is given, the selection. */
export function useUiCommand(id: UiCommandId, target?: StageSelection | null) {
  const store = useAppStore();
  const texts = useTexts();
  const about = useAppState(({ view }) => (target === undefined ? view.selection : target));
  const context = useMemo(() => uiCommandContextOf(store, about), [store, about]);
  const isEnabled = useCallback(() => uiCommandById(id).enabled(context), [id, context]);
  const stateOf = useCallback(() => uiCommandById(id).state?.(context) ?? 0, [id, context]);
  const isAllowed = useContext(AllowedContext)(id);
  const enabled = useFrameSelector(isEnabled) && isAllowed;
  const state = useFrameSelector(stateOf);
  const key = uiCommandById(id).keys[0];
  return {
    label: uiCommandLabel(uiCommandById(id), texts.actions, context),
    keyName: key === undefined ? undefined : texts.keyName(key),
    enabled,
    state,
    run: () => uiCommandById(id).run(context),
  };
}

/** Whether the stage is showing a recording, which is read-only. */
export function useIsViewingRecording(): boolean {
  return useAppState((state) => isImportedRecording(state.session.trace));
}

/**
 * Actions that wait for a leader. They belong to the session, so they follow Undo and stay with their branch. They can't
 * be recorded in the run ahead of time, because the reader's next action would replace that future.
 */
import type { AppState, WaitingAction } from './app-state';
import { changeSession } from './session-actions';
import { patchAppState, type StoreInternals } from './store-internals';

/** @param continued whether this is part of the previous action, so that `undo` reverts both together */
export function addWaitingAction(core: StoreInternals, action: Omit<WaitingAction, 'at' | 'group'>, continued = false) {
  const { waiting, group } = core.state.getState().session;
  const { time } = core.playhead;
  changeSession(
    core,
    { waiting: [...waiting.filter(({ at }) => at <= time), { ...action, at: time, group }] },
    continued,
  );
}

/** The client operations that are waiting in the group on stage, oldest first. */
export const waitingRequests = ({ session: { waiting, group } }: AppState): WaitingAction[] =>
  waiting.filter((action) => action.operation !== undefined && action.group === group);

/** Performs the first action that's ready. Client operations keep their order. */
export function performWaitingAction(core: StoreInternals): void {
  const state = core.state.getState();
  const { waiting, run, group } = state.session;
  // Wait while the play head is in the past, where acting would replace what the reader has done since.
  if (Math.max(waiting.at(-1)?.at ?? 0, run.actions.at(-1)?.at ?? 0) > core.playhead.time) return;
  const behind = waitingRequests(state).slice(1);
  const next = waiting.find((action) => action.group === group && !behind.includes(action) && action.isReady());
  if (next === undefined) return;
  patchAppState(core, 'session', { waiting: waiting.filter((action) => action !== next) });
  if (state.view.notice?.type === 'queued') patchAppState(core, 'view', { notice: null });
  next.perform();
}

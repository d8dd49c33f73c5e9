import { MILLISECOND } from '../engine/sim';
import type { AppStore, RunBranch } from '../store';

/** Looks ahead, rewinds, and crashes a server. Returns the temporary branch that holds the previous run. */
export function changeThePast(store: AppStore, server = 1): RunBranch {
  const time = store.time();
  store.seek(time + 100 * MILLISECOND);
  store.seek(time);
  store.act({ type: 'crash', server });
  const { branches } = store.getState().session;
  return branches[branches.length - 1];
}

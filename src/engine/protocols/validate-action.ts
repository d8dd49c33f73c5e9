import { validateRun } from '../share/validate-run';
import type { AnyAction, AnyRun } from '../sim';
import { okResult, type Result } from '../utils';
import { validateNonRaftRun } from './validate-run';

/**
 * Checks an untrusted action for a run of any protocol. `servers` is the current number of servers, which can grow in a
 * Raft run.
 */
export function validateActionForRun(action: unknown, run: AnyRun, servers: number): Result<AnyAction> {
  if (run.protocol !== undefined) {
    const checked = validateNonRaftRun({ ...run, actions: [{ at: 1, action }] } as never);
    return checked.ok ? okResult(action as AnyAction) : checked;
  }
  const config = { ...run.config, servers, voters: 0, initial: null };
  const checked = validateRun({ ...run, config, actions: [{ at: 1, action }] });
  return checked.ok ? okResult(checked.value.actions[0].action) : checked;
}

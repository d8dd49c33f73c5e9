import { validateRun } from '../share/validate-run';
import type { AnyAction, AnyRun } from '../sim';
import { type Result, success } from '../utils';
import { validateProtocolRun } from './validate-run';

/** Checks an untrusted action for a run of any protocol with this many servers. The error names the field. */
export function validateActionForRun(action: unknown, run: AnyRun, servers: number): Result<AnyAction> {
  if (run.protocol !== undefined) {
    const checked = validateProtocolRun({ ...run, actions: [{ at: 1, action }] } as never);
    return checked.ok ? success(action as AnyAction) : checked;
  }
  const config = { ...run.config, servers, voters: 0, initial: null };
  const checked = validateRun({ ...run, config, actions: [{ at: 1, action }] });
  return checked.ok ? success(checked.value.actions[0].action) : checked;
}

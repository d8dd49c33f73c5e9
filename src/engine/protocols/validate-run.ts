/** Validates an untrusted run of a non-Raft protocol. */

import { runLinkErrorMessage } from '../share/link-errors';
import { RUN_LIMITS } from '../share/run-limits';
import { validateRunWithBookmarks } from '../share/validate-bookmarks';
import { validateAction } from '../share/validate-run';
import { type AnyRun, defaultRunConfig, WORLD_ACTION_TYPES } from '../sim';
import { errorResult, isRecord, okResult, type Result } from '../utils';
import { findProtocolKit } from './kit-registry';
import type { ProtocolId } from './protocol-registry';

/** Validates the run. The settings that all protocols share have the same limits as in a Raft run. */
export function validateNonRaftRun(run: {
  readonly version: 1;
  readonly protocol: Exclude<ProtocolId, 'raft'>;
  readonly seed: unknown;
  readonly config: unknown;
  readonly actions: unknown;
  readonly bookmarks?: unknown;
}): Result<AnyRun> {
  const { protocol, seed, config, actions, bookmarks } = run;
  if (!isRecord(config)) return errorResult('config must be an object');
  const { servers, network, disk, clients, timing, options } = config;
  const { patience, repeat } = isRecord(timing) ? timing : { patience: null, repeat: null };
  const { min, max } = isRecord(patience) ? patience : { min: null, max: null };
  const isTimedRefusal = (timed: unknown) =>
    isRecord(timed) && Number.isFinite(timed.at) && isRefusal(timed.action, Number(servers));
  const alike = validateRunWithBookmarks({
    version: 1,
    seed,
    config: {
      ...defaultRunConfig(Number(servers)),
      servers,
      network,
      disk,
      clients: isRecord(clients) ? { ...clients, reads: 'log' } : clients,
      timing: { electionMin: min, electionMax: max, heartbeat: repeat },
    },
    actions: Array.isArray(actions) ? actions.filter((timed) => !isTimedRefusal(timed)) : actions,
    ...(bookmarks === undefined ? {} : { bookmarks }),
  });
  if (!alike.ok) return alike;
  const known = findProtocolKit(protocol);
  if (known === null) return errorResult(runLinkErrorMessage('newer'));
  const hasCode = typeof config.code === 'string' && config.code.length <= RUN_LIMITS.code;
  if (hasCode !== (protocol === 'own')) return errorResult(runLinkErrorMessage('damaged'));
  const { off, mode } = isRecord(options) ? options : { off: null, mode: null };
  const areKnown = Array.isArray(off) && off.every((rule) => known.switches.includes(rule));
  if (!areKnown || !(mode === null || known.modes.includes(String(mode))))
    return errorResult(runLinkErrorMessage('newer'));
  const foreign = alike.value.actions.find(({ action: { type } }) => !WORLD_ACTION_TYPES.includes(type));
  if (foreign !== undefined) return errorResult(`${foreign.action.type} is for runs of Raft`);
  return okResult(run as unknown as AnyRun);
}

/** Like `validateAction`, for the actions of all protocols. */
export const validateAnyAction = (action: unknown, servers: number): Result<unknown> =>
  isRefusal(action, servers) ? okResult(action) : validateAction(action, servers);

/** Whether this is a valid `refuse` action, which is the only action that Raft doesn't have. */
function isRefusal(action: unknown, servers: number): boolean {
  if (!isRecord(action) || action.type !== 'refuse') return false;
  const { server, refuses } = action;
  return Number.isInteger(server) && Number(server) >= 1 && Number(server) <= servers && typeof refuses === 'boolean';
}

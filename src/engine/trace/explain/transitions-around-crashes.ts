import type { AnyTransition } from '../../sim';
import { causalChain, transitionsBetween } from '../trace-operations';
import type { Trace } from '../trace-types';
import { findRecoveryFromFault, TIMEOUT_CAUSE_LOOKBACK } from './timeout-causes';

/**
 * The context that a chain of causes omits after crashes, with the most informative first. That's what the server of
 * the newest transition had decided and how, the crashes and restarts, and each restarted server's last step before its
 * crash.
 *
 * @param chain the chain of causes, newest first
 * @param isTold whether a step has a caption
 */
export function transitionsAroundCrashes(
  trace: Trace,
  chain: readonly AnyTransition[],
  isTold: (step: AnyTransition) => boolean,
): readonly AnyTransition[] {
  const [last] = chain;
  if (last === undefined) return [];
  // Earlier failures matter only if the chain includes a timeout or restart.
  const hasWaited = chain.some(({ kind, action }) => kind.endsWith('Timeout') || action?.type === 'restart');
  const since = hasWaited ? last.at - TIMEOUT_CAUSE_LOOKBACK : chain[chain.length - 1].at;
  const recent = transitionsBetween(trace, since, last.at).filter(({ seq }) => seq < last.seq);
  const crashes = recent.filter(({ action }) => action?.type === 'crash').reverse();
  if (crashes.length === 0) return [];
  const decided = recent.findLast(
    ({ server, events }) => server === last.server && events.some(({ type }) => type === 'decide'),
  );
  const known = decided === undefined ? [] : causalChain(trace, decided.seq).filter(isTold).slice(0, 2);
  const restarts = crashes.map((crash) => findRecoveryFromFault(trace, crash, last.seq));
  const lastDone = crashes
    .filter((_, i) => restarts[i] !== null)
    .map((crash) => recent.findLast((step) => step.seq < crash.seq && step.server === crash.server && isTold(step)));
  return [...known, ...crashes.flatMap((crash, i) => [crash, restarts[i]]), ...lastDone].filter((step) => step != null);
}

/** Narrates what happens to the reader's latest read. */

import type { Microseconds } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { missedValue } from '../../engine/trace/missed-value';
import { ableLeaderOf, isUp, reachesMajority } from '../../engine/trace/reach';
import { transitionAt, transitionByNumber, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { Situation } from '../../i18n/situation-text-params';
import { frameBefore } from './per-action';
import { latestRequest } from './writes';

/**
 * The read's result, if it arrived at or after `since`. It's stale if it misses a write that was applied before the
 * read began.
 */
export function readResult(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  const latest = latestRequest(trace, frame);
  if (latest?.write !== null || !latest.isLastAction) return null;
  const { request, operation, done } = latest;
  if (done?.status !== 'ok' || done.finishedAt < since) return null;
  let answered = transitionByNumber(trace, transitionAt(trace, done.finishedAt)?.cause ?? 0);
  if (answered?.kind === 'diskWrite') answered = transitionByNumber(trace, answered.cause);
  const answer = { server: done.target, key: operation.key, value: done.value, decidedAt: answered?.at };
  const newer = missedValue(frameBefore(trace, request), operation.key, done);
  if (newer !== undefined) return { type: 'staleRead', ...answer, newer };
  const fired = (rule: string) => answered?.rules.includes(rule as never);
  if (operation.type === 'get') return { type: 'read', ...answer, how: 'log' };
  const isConfirmed = fired('serveRead') || fired('followerRead');
  return { type: 'read', ...answer, how: isConfirmed ? 'confirmed' : fired('readByLease') ? 'lease' : 'unchecked' };
}

/** The rules by which a server answers a read without writing to its log, apart from `followerRead`. */
export const ANSWERING_RULES = ['serveRead', 'readByLease', 'readStale'] as const;

export function readUnderWay(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  const latest = latestRequest(trace, frame);
  if (latest?.write !== null || latest.open === undefined || !latest.isLastAction) return null;
  const { operation, request, open } = latest;
  const receiver = frame.servers[open.target - 1];
  const { id: server, role } = receiver;
  const mode = operation.type === 'read' ? operation.mode : 'log';
  if (!isUp(receiver) || (role !== 'leader' && mode !== 'stale')) return null;
  const isByRules = frame.options.off.length === 0;
  const isChecked = isByRules && (mode === 'log' || mode === 'readIndex');
  const reading = (isChecked: boolean): Situation => {
    const answered = transitionsBetween(trace, request.at, frame.time).find(
      (one) => one.server === server && ANSWERING_RULES.some((rule) => one.rules.includes(rule)),
    );
    return { type: 'reading', server, isChecked, decidedAt: answered?.at };
  };
  if (isChecked && receiver === ableLeaderOf(frame)) return reading(true);
  if (request.at < since) return null;
  const { hasLease, readsWaiting = 0 } = receiver.leaderActivity ?? {};
  const lacksLease = isByRules && mode === 'lease' && !hasLease && readsWaiting > 0;
  const waits = (isChecked || lacksLease) && !reachesMajority(frame, receiver);
  return waits ? { type: 'readWaits', server } : reading(false);
}

/** What becomes of the reader's latest read. */
import type { Microseconds } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { ableLeaderOf, isUp, reachesMajority } from '../../engine/trace/reach';
import type { Trace } from '../../engine/trace/trace-types';
import type { Situation } from '../../i18n/situation-text-params';
import { frameBefore } from './per-action';
import { latestRequest } from './writes';

/** The answer, if it came since an instant. It is stale if it lacks a write that was applied before the read began. */
export function readResult(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  const latest = latestRequest(trace, frame);
  if (latest?.write !== null || !latest.isLastAction) return null;
  const { request, operation, done } = latest;
  if (done?.status !== 'ok' || done.finishedAt < since) return null;
  const answer = { server: done.target, key: operation.key, value: done.value };
  const newest = frameBefore(trace, request).servers.reduce((a, b) => (b.lastApplied > a.lastApplied ? b : a));
  const newer = newest.values.get(operation.key);
  if (newest.lastApplied > done.index && newer !== undefined && newer !== done.value)
    return { type: 'staleRead', ...answer, newer };
  return { type: 'read', ...answer, how: wayOfRead(frame, latest.operation) };
}

function wayOfRead({ options }: Frame, operation: { readonly type: string; readonly mode?: string }) {
  if (operation.type === 'get') return 'log';
  if (operation.mode === 'stale' || options.off.includes('readLocal')) return 'unchecked';
  return operation.mode === 'lease' ? 'lease' : 'confirmed';
}

export function readUnderWay(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  const latest = latestRequest(trace, frame);
  if (latest?.write !== null || latest.open === undefined || !latest.isLastAction) return null;
  const receiver = frame.servers[latest.open.target - 1];
  const how = wayOfRead(frame, latest.operation);
  if (!isUp(receiver)) return null;
  const server = receiver.id;
  if (how === 'unchecked' || how === 'lease') {
    const isUnderWay = frame.time - latest.request.at <= 2 * frame.network.quality.latency.max;
    if (isUnderWay) return { type: 'reading', server, isChecked: false };
  }
  if (receiver.role !== 'leader' || how === 'unchecked') return null;
  if (receiver === ableLeaderOf(frame)) return { type: 'reading', server, isChecked: true };
  return latest.request.at >= since && !reachesMajority(frame, receiver) ? { type: 'readWaits', server } : null;
}

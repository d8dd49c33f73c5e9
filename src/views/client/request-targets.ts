import type { ServerId } from '../../engine/cluster-model';
import type { Frame } from '../../engine/trace/frame-types';
import type { Trace } from '../../engine/trace/trace-types';
import { CLIENT_TEXTS, useTexts } from '../../i18n';
import type { ClientTexts } from '../../i18n/text-bundles';
import { defaultRequestReceiver, useAppState, useFrameSelector } from '../../store';
import { shallowEqual } from '../../store/shallow-equal';

/** The automatic target, which means that the reader hasn't chosen a server. */
export const AUTOMATIC_REQUEST_TARGET = '0';

export const requestTargetOf = (value: string): ServerId | null =>
  value === AUTOMATIC_REQUEST_TARGET ? null : Number(value);

/**
 * Says which server the client will try next, if that's known. The client's idea of the leader may be stale after an
 * election.
 */
function expectedReceiverText(trace: Trace, frame: Frame, client: number, words: ClientTexts): string {
  const leader = defaultRequestReceiver(trace, frame, client);
  if (leader !== null) return words.toLeader(leader);
  const last = frame.clients[client - 1]?.leader ?? null;
  if (last === null) return words.toAnybody;
  const { status, role } = frame.servers[last - 1];
  if (status === 'crashed') return words.toCrashed(last);
  return role === 'leader' ? words.toLast(last) : words.toAnybody;
}

/** The labels of the automatic target and of each server. */
export function targetLabels(trace: Trace, frame: Frame, client: number, words: ClientTexts): string[] {
  const leaders = frame.servers.filter(({ role, status }) => role === 'leader' && status !== 'crashed');
  const servers = frame.servers.map((one) => {
    if (!leaders.includes(one)) return words.toServer(one.id);
    if (leaders.some(({ term }) => term > one.term)) return words.toOldLeader(one.id);
    return leaders.some(({ term }) => term < one.term) ? words.toNewLeader(one.id) : words.toServer(one.id);
  });
  return [expectedReceiverText(trace, frame, client, words), ...servers];
}

export function useRequestTargets() {
  const texts = useTexts(CLIENT_TEXTS);
  const client = useAppState(({ session }) => session.client);
  const trace = useAppState(({ session }) => session.trace);
  const labels = useFrameSelector((frame) => targetLabels(trace, frame, client, texts), shallowEqual);
  return labels.map((label, id) => ({ value: String(id), label }));
}

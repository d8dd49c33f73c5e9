/** The targets of a client request: automatic, or a specific server. */
import { useCallback } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import type { Frame } from '../../engine/trace/frame-types';
import { CLIENT_TEXTS, useTexts } from '../../i18n';
import type { ClientTexts } from '../../i18n/text-bundles';
import { defaultRequestReceiver, useAppState, useFrameSelector } from '../../store';

/** The automatic target, which means that the reader hasn't chosen a server. */
export const AUTOMATIC_REQUEST_TARGET = '0';

export const requestTargetOf = (value: string): ServerId | null =>
  value === AUTOMATIC_REQUEST_TARGET ? null : Number(value);

/**
 * Says which server the client will try next, if that's known. The client's idea of the leader may be stale after an
 * election.
 */
export function expectedReceiverText(frame: Frame, client: number, words: ClientTexts): string {
  const leader = defaultRequestReceiver(frame, client);
  if (leader !== null) return words.toLeader(leader);
  const last = frame.clients[client - 1]?.leader ?? null;
  if (last === null) return words.toAnybody;
  const { status, role } = frame.servers[last - 1];
  if (status === 'crashed') return words.toCrashed(last);
  return role === 'leader' ? words.toLast(last) : words.toAnybody;
}

export function useRequestTargets() {
  const texts = useTexts(CLIENT_TEXTS);
  const client = useAppState(({ session }) => session.client);
  const free = useFrameSelector(
    useCallback((frame: Frame) => expectedReceiverText(frame, client, texts), [client, texts]),
  );
  const count = useFrameSelector(useCallback((frame: Frame) => frame.servers.length, []));
  return [
    { value: AUTOMATIC_REQUEST_TARGET, label: free },
    ...Array.from({ length: count }, (_, i) => ({ value: String(i + 1), label: texts.toServer(i + 1) })),
  ];
}

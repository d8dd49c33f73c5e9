/** The moves that direct a cluster by hand: their labels and their actions. */
import { talkKindOf, termOfTalk } from '../../engine/board/board-move';
import { isMember, type ServerId } from '../../engine/cluster-model';
import type { Action, ServerHost } from '../../engine/sim';
import { refusalInTrace } from '../../engine/trace/action-refusal';
import type { Frame } from '../../engine/trace/frame-types';
import { protocolSupportsAction } from '../../engine/trace/supported-actions';
import { clusterAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { Texts } from '../../i18n';
import { putX, unusedNumber } from '../../steps/requests-by-hand';

export const refusalAt = (trace: Trace, { time }: Frame, action: Action) =>
  refusalInTrace(trace, clusterAt(trace, time), action);

/** Says what a drag will do, or why it can't. `to` is null until the drag reaches another server. */
export function labelOfTalk(
  trace: Trace,
  frame: Frame,
  server: ServerId,
  to: ServerId | null,
  { app }: Texts,
): string | null {
  const { byHand } = app;
  const reason = refusalAt(trace, frame, { type: 'talk', server, to });
  if (reason === 'recorded') return byHand.recorded;
  if (!protocolSupportsAction(trace.kit, 'talk')) return byHand.unsupported;
  if (reason === 'crashed' || reason === 'paused') return byHand.down(server);
  const host = clusterAt(trace, frame.time).hosts[server - 1] as ServerHost;
  if (reason === 'noSay')
    return isMember(host.server.configuration, server) ? byHand.noPriority(server) : byHand.notVoter(server, server);
  if (reason === 'notVoter' && to !== null) return byHand.notVoter(to, server);
  return to === null || reason !== null ? null : byHand[talkKindOf(host, to)](to, termOfTalk(host, to));
}

/** Appends a word that the run hasn't written yet, so that every entry looks different. */
export function freshWrite(server: ServerId, used: readonly string[], { stage }: Texts): Action {
  const value = stage.moves.words.find((word) => !used.includes(word)) ?? unusedNumber(used, 1);
  return { type: 'submit', server, operation: putX(value) };
}

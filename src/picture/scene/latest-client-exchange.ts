/** What a client asks or hears, for the ring and the logs. */
import type { ServerId } from '../../engine/cluster-model';
import type { Microseconds } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import type { DecisionCardTexts } from '../../i18n/en/core/decision-cards';
import { type Box, estimateTextWidth, type QuadraticCurve, type Size } from './geometry';
import { logCommandLabel } from './logs/entry-labels';

export interface LatestClientExchange {
  readonly server: ServerId;
  /** "Client: x←1", or "Client: ask S1". */
  readonly text: string;
  readonly isReply: boolean;
}

export interface PlacedClient extends LatestClientExchange {
  readonly font: number;
  readonly box: Box;
  /** From the client to the server. */
  readonly way: QuadraticCurve;
}

interface ClientTrafficFilter {
  /** Looks at this server alone. */
  readonly server?: ServerId;
  /** Only requests made since then, and no replies. */
  readonly since?: Microseconds;
}

/** How long a client still shows the answer that it got. */
const ANSWER_SHOWN_US = 15_000;

/** The latest reply on its way to a client, else the latest request that waits for one, else a fresh answer, or null. */
export function latestClientExchange(
  { replies, clients, time }: Frame,
  texts: DecisionCardTexts,
  { server, since }: ClientTrafficFilter = {},
): LatestClientExchange | null {
  const isMeant = (id: ServerId) => server === undefined || id === server;
  const reply = since === undefined ? replies.findLast(({ from }) => isMeant(from)) : undefined;
  if (reply !== undefined) {
    const { answer, from } = reply;
    const heard = answer.type === 'redirect' ? texts.clientRedirect(answer.leader) : texts.clientDone;
    return { server: from, text: texts.withReason(texts.client, heard), isReply: true };
  }
  const [latest] = clients
    .flatMap(({ id, pending }) => pending.map((one) => ({ ...one, client: id })))
    .filter(({ target, invokedAt }) => isMeant(target) && invokedAt >= (since ?? 0))
    .sort((a, b) => b.invokedAt - a.invokedAt);
  if (latest === undefined) {
    const done = clients
      .flatMap(({ recent }) => recent.at(-1) ?? [])
      .find(
        ({ target, status, finishedAt }) => isMeant(target) && status === 'ok' && time - finishedAt <= ANSWER_SHOWN_US,
      );
    if (done === undefined || since !== undefined) return null;
    return { server: done.target, text: texts.withReason(texts.client, texts.clientDone), isReply: true };
  }
  const { target, client, serial, operation } = latest;
  const asked = logCommandLabel({ type: 'client', client, serial, oldest: serial, operation }, texts.noop);
  return { server: target, text: texts.withReason(texts.client, asked), isReply: false };
}

export const clientMarkSize = ({ text }: LatestClientExchange, font: number): Size => ({
  width: estimateTextWidth(text, font) + 14,
  height: font + 10,
});

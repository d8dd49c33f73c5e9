import type { PollBallot } from './class-messages';

/** How long the first request may take. Each later one gets that much longer, in case the network is only slow. */
const VOTE_TIMEOUT_MS = 5000;
const MAX_VOTE_TIMEOUT_MS = 20_000;
const RESEND_AFTER_MS = 1000;

interface Vote {
  readonly phone: string;
  readonly ballot: PollBallot;
  /** The `pollRoundKey` of the question, so that a late vote can't count for another one. */
  readonly round: string;
}

interface VoteListeners {
  /** Called when the server confirms the vote, even if resending has been stopped by then. */
  readonly onDelivered: () => void;
  /** Called when the server rejects the vote, which it also does if it thinks that the phone has left. */
  readonly onRejected?: () => void;
}

/** Sends a vote until the server confirms it. Returns a function that stops resending. */
export function deliverVote(address: string, vote: Vote, { onDelivered, onRejected }: VoteListeners): () => void {
  let timer: ReturnType<typeof setTimeout>;
  let isWanted = true;
  let timeout = 0;
  const send = async () => {
    timeout = Math.min(timeout + VOTE_TIMEOUT_MS, MAX_VOTE_TIMEOUT_MS);
    const request = { method: 'POST', body: JSON.stringify(vote), signal: AbortSignal.timeout(timeout) };
    const response = await fetch(address, request).catch(() => null);
    if (response?.ok) onDelivered();
    else if (isWanted) {
      if (response?.status === 409) onRejected?.();
      timer = setTimeout(send, RESEND_AFTER_MS);
    }
  };
  send();
  return () => {
    isWanted = false;
    clearTimeout(timer);
  };
}

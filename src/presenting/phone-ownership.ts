/** Decides which of the instructor's windows the phones follow, so that opening a second one doesn't disturb a poll. */
import { useCallback, useEffect, useRef, useState } from 'react';

const LOCK = 'raftarium phones';

/**
 * How long to wait for a window that's just letting go. Waiting longer would hand the phones to a background tab
 * whenever the projector reloads.
 */
const WAIT_MS = 1500;

export interface PhoneOwnership {
  /** The window that the phones follow, or null if this one doesn't need to know or doesn't know yet. */
  readonly owner: 'here' | 'elsewhere' | null;
  readonly take: () => void;
}

/**
 * Holds the phones while they're wanted, unless another window already does.
 *
 * @param activity changes when the instructor uses this window, which then checks whether the other one has closed
 */
export function usePhoneOwnership(isWanted: boolean, activity?: unknown): PhoneOwnership {
  const [owner, setOwner] = useState<PhoneOwnership['owner']>(null);
  /** The latest request for the lock, from when it's made until it's refused or the lock is lost. */
  const latest = useRef<AbortController | null>(null);
  const request = useCallback((how: 'ask' | 'steal' | 'reclaim' | 'watch') => {
    // Browsers have locks only on localhost and with HTTPS.
    if (!navigator.locks) return setOwner('here');
    if (latest.current !== null && how !== 'steal') return;
    latest.current?.abort();
    const own = new AbortController();
    latest.current = own;
    let hasHeld = false;
    const hold = () => {
      if (own.signal.aborted) return;
      // The other window has closed. A background tab isn't the projector, so it waits until it's used again.
      if (how === 'watch' || (how === 'reclaim' && document.hidden)) {
        latest.current = null;
        return setOwner(null);
      }
      hasHeld = true;
      setOwner('here');
      return new Promise((release) => own.signal.addEventListener('abort', release));
    };
    const waiting = new AbortController();
    // A busy window can get the timeout before the lock, so it gives up only if a request really is still pending.
    const giveUp = async () =>
      (await navigator.locks.query()).pending?.some(({ name }) => name === LOCK) && waiting.abort();
    if (how === 'ask') setTimeout(giveUp, WAIT_MS);
    const options = how === 'steal' ? { steal: true } : { signal: (how === 'ask' ? waiting : own).signal };
    navigator.locks.request(LOCK, options, hold).catch(() => {
      if (latest.current !== own) return;
      latest.current = null;
      setOwner('elsewhere');
      // The phones come back when the window that took them closes.
      request(hasHeld ? 'reclaim' : 'watch');
    });
  }, []);
  useEffect(() => {
    if (!isWanted) return;
    const retry = () => request('ask');
    window.addEventListener('focus', retry);
    return () => {
      window.removeEventListener('focus', retry);
      latest.current?.abort();
      latest.current = null;
      setOwner(null);
    };
  }, [isWanted, request]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each activity is a reason to try again.
  useEffect(() => {
    if (isWanted) request('ask');
  }, [isWanted, activity, request]);
  return { owner, take: useCallback(() => request('steal'), [request]) };
}

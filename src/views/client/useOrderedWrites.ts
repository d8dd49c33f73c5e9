import { useEffect, useState } from 'react';
import type { Operation } from '../../engine/cluster-model';
import { allMessagesInFlight } from '../../engine/sim';
import { type AppStore, hasRunningLeader, protocolSupportsAction, useAppStore } from '../../store';
import { sendByHand } from '../../store/commands/send-by-hand';

/** Whether a request by hand still looks for a leader, and there is none to send the next to. */
function isBlocked(store: AppStore): boolean {
  const { session, view } = store.getState();
  const frame = store.frame();
  const { pending = [], interval } = frame.clients[view.client - 1] ?? {};
  const seeks = interval === 0 && pending.some(({ once, pinned }) => !once && !pinned);
  return seeks && !hasRunningLeader(frame) && protocolSupportsAction(session.trace.kit, 'retryRequest');
}

const isSending = (store: AppStore): boolean =>
  allMessagesInFlight(store.cluster()).some(({ packet }) => packet.type === 'ClientRequest');

/**
 * Sends operations to whoever leads. Each open request retries on its own timer, so several would reach a new leader in
 * any order. Those behind the first are held here, and follow it one by one.
 */
export function useOrderedWrites(): readonly [held: readonly Operation[], send: (operation: Operation) => boolean] {
  const store = useAppStore();
  const [held, setHeld] = useState<readonly Operation[]>([]);
  useEffect(() => {
    if (held.length === 0) return;
    const actions = () => store.getState().session.run.actions;
    const ahead = actions().findLast(({ action }) => action.type === 'clientRequest');
    let isOpen = true;
    const sendNext = () => {
      // Undo, or another cluster, has taken away what they waited behind.
      if (isOpen && !actions().some((one) => one === ahead)) return setHeld([]);
      // Acting in the past would replace what the reader has done since.
      if (!isOpen || (actions().at(-1)?.at ?? 0) > store.time() || isBlocked(store) || isSending(store)) return;
      isOpen = false;
      sendByHand(store, held[0]);
      setHeld((all) => all.slice(1));
    };
    const stop = store.subscribeTransition(() => queueMicrotask(sendNext));
    return () => {
      isOpen = false;
      stop();
    };
  }, [store, held]);
  const send = (operation: Operation) => {
    if (held.length === 0 && !isBlocked(store)) return sendByHand(store, operation);
    setHeld([...held, operation]);
    return true;
  };
  return [held, send];
}

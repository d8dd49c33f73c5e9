/**
 * A phone's connection to the class. It receives what the instructor shows and, while the vote is open, resends an
 * answer until the server confirms it.
 */
import { useEffect, useRef, useState } from 'react';
import {
  isFromEarlierSitting,
  type PhoneDisplayState,
  type PollBallot,
  parsePhoneDisplayState,
  pollRoundKey,
} from '../../presenting/sync/class-messages';
import { deliverVote } from '../../presenting/sync/deliver-vote';
import type { DisconnectReason, Subscription } from '../../presenting/sync/long-polling';
import { subscribeAcrossTabs } from '../../presenting/sync/shared-subscription';
import { useEventListener } from '../../ui/useEventListener';
import { usePhoneStorage } from './usePhoneStorage';

export type PhoneConnection = ReturnType<typeof usePhoneConnection>;

const addressOf = (code: string, route: string): string => new URL(`./class/${code}/${route}`, document.baseURI).href;

export function usePhoneConnection(code: string) {
  const [{ name, server, answer }, remember] = usePhoneStorage(code);
  const [steering, setSteering] = useState<PhoneDisplayState | null>(null);
  const [connection, setConnection] = useState<'connecting' | 'connected' | DisconnectReason>('connecting');
  const stream = useRef<Subscription | null>(null);
  useEffect(() => {
    const onMessage = (message: unknown) => {
      setSteering(parsePhoneDisplayState(message));
      setConnection('connected');
    };
    const events = subscribeAcrossTabs(
      addressOf(code, `steering?phone=${name}&server=${server}`),
      onMessage,
      setConnection,
    );
    stream.current = events;
    return () => events.close();
  }, [code, name, server]);
  // A phone that slept may have a dead connection that looks alive.
  useEventListener('document', 'visibilitychange', () => document.hidden || stream.current?.reconnect());

  const question = steering?.question ?? null;
  const round = pollRoundKey(question);
  const current = answer?.round === round ? answer : null;
  const unsent = question?.isOpen && current?.isDelivered === false ? current : null;
  useEffect(() => {
    if (unsent === null) return;
    return deliverVote(
      addressOf(code, 'vote'),
      { phone: name, ballot: unsent.ballot, round: unsent.round },
      {
        // Mark the answer as delivered even if the vote has ended, unless a newer answer has replaced it.
        onDelivered: () =>
          remember((memory) => (memory.answer === unsent ? { answer: { ...unsent, isDelivered: true } } : {})),
        // The class server may think that this phone has left, because another of its tabs was closed.
        onRejected: () => stream.current?.reconnect(),
      },
    );
  }, [code, name, unsent, remember]);

  return {
    steering,
    connection,
    /** The Raft server that this phone plays, or 0 if it has none. */
    server,
    chooseServer: (chosen: number) => remember(() => ({ server: chosen })),
    /** This phone's answer to the question, even if it was given in another tab or before a reload. */
    given: current?.ballot ?? null,
    isDelivered: current?.isDelivered ?? false,
    /** Whether this phone answered the open question before the instructor started a new class, and hasn't since. */
    isSetAside: question?.isOpen === true && current === null && isFromEarlierSitting(answer?.round, question),
    answer: (ballot: PollBallot) => {
      if (round !== null && question?.isOpen) remember(() => ({ answer: { round, ballot, isDelivered: false } }));
    },
  };
}

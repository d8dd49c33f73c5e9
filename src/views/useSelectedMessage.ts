import { useCallback } from 'react';
import type { TransitionNumber } from '../engine/sim';
import type { Frame, MessageView } from '../engine/trace/frame-types';
import { useAppState, useFrameSelector } from '../store';

export interface SelectedMessage extends Pick<MessageView, 'key' | 'message' | 'sentAt'> {
  /** The transition in which the message was lost, or null while it's in flight. */
  readonly lostIn: TransitionNumber | null;
}

/** The selected message, or null if none is selected or it's no longer visible. */
export function useSelectedMessage(): SelectedMessage | null {
  const key = useAppState(({ view: { selection } }) => (selection?.type === 'message' ? selection.key : 0));
  return useFrameSelector(
    useCallback((frame: Frame) => (key === 0 ? null : findMessage(frame, key)), [key]),
    isSame,
  );
}

function findMessage({ messages, eventHighlights }: Frame, key: number): SelectedMessage | null {
  const flying = messages.find((one) => one.key === key);
  if (flying !== undefined) return { ...flying, lostIn: null };
  const lost = eventHighlights.find((echo) => echo.type === 'lost' && echo.message.key === key);
  return lost?.type === 'lost' ? { ...lost.message, lostIn: lost.seq } : null;
}

const isSame = (a: SelectedMessage | null, b: SelectedMessage | null): boolean =>
  a?.key === b?.key && a?.lostIn === b?.lostIn;

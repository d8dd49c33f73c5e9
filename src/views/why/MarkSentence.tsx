import { type ReactNode, useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import type { StagePart } from '../../engine/trace/step-subject';
import { EXPLANATION_TEXTS, POINTER_TEXTS, useTexts } from '../../i18n';
import type { PointedMark } from '../../picture/stage/pointer/pointed-mark';
import { useAppState, useFrameSelector } from '../../store';
import { useNarrator } from '../explain/load-narrator';
import { factsOfMark } from '../raft/mark-facts';

/** The sentence that explains a mark, or null if the mark is gone or has nothing to explain. */
export function useMarkSentence(mark: PointedMark | null, without?: readonly StagePart[]): string | null {
  const { marks } = useTexts(POINTER_TEXTS);
  const { pane } = useTexts(EXPLANATION_TEXTS);
  const narrator = useNarrator();
  const trace = useAppState(({ session }) => session.trace);
  const tell = useCallback(
    (frame: Frame) => {
      if (mark?.type === 'message') {
        const sent = frame.messages.find(({ key }) => key === mark.key);
        return sent ? pane.before(narrator.message(trace, { ...sent, lostIn: null }).question).trim() : null;
      }
      const facts = mark && factsOfMark(trace, frame, mark, without);
      return facts && marks[facts.type](facts as never);
    },
    [trace, mark, without, marks, pane, narrator],
  );
  return useFrameSelector(tell);
}

export interface MarkSentenceProps {
  readonly mark: PointedMark;
  readonly without?: readonly StagePart[];
  /** What to show when there's no mark to explain. */
  readonly usual: ReactNode;
}

export function MarkSentence({ mark, without, usual }: MarkSentenceProps) {
  return useMarkSentence(mark, without) ?? usual;
}

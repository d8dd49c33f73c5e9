import { useCallback, useRef } from 'react';
import { isNarratedInRounds } from '../../engine/trace/explain/protocol-rounds';
import type { Frame } from '../../engine/trace/frame-types';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { type SituationText, situationText } from '../../i18n/situation-text-params';
import { useAppState, useFrameSelector } from '../../store';
import { withoutWordKey } from '../../store/texts/operation-text';
import { usePanelMotion } from '../../ui';
import { situationAt } from '../raft/situation';

/** Names what the reader has brought about, above the sentence about the last event. */
export function SituationCaption({ inWords = false }: { readonly inWords?: boolean }) {
  const { situations } = useTexts(EXPLANATION_TEXTS);
  const trace = useAppState(({ session }) => session.trace);
  const isOwn = useAppState(({ session }) => session.scenario === null || session.undoable);
  const select = useCallback(
    (frame: Frame) => {
      const situation = isNarratedInRounds(trace.kit) ? null : situationAt(trace, frame);
      return situation && situationText(situations, situation, isOwn);
    },
    [trace, situations, isOwn],
  );
  const text = useFrameSelector(select, isSameText);
  return text === null ? null : <Sentence key={text[0]} text={inWords ? [withoutWordKey(text[0]), text[1]] : text} />;
}

const isSameText = (a: SituationText | null, b: SituationText | null): boolean => String(a) === String(b);

function Sentence({ text: [name, rest] }: { readonly text: SituationText }) {
  const sentence = useRef<HTMLParagraphElement>(null);
  usePanelMotion(sentence);
  return (
    <p ref={sentence} className="why__situation">
      <b>{name}</b>
      {/[。：]$/.test(name) ? '' : ' '}
      {rest}
    </p>
  );
}

import { useCallback } from 'react';
import { isNarratedInRounds } from '../../engine/trace/explain/protocol-rounds';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { transitionAt } from '../../engine/trace/trace-operations';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { situationText, troubleText } from '../../i18n/situation-text-params';
import { troubleOrSituationAt } from '../../steps/narration/lasting-trouble';
import { type ToldSituation, withWord } from '../../steps/narration/told-situation';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { useNarrator } from '../explain/load-narrator';

/**
 * What is going on, in words. Null for recordings and other protocols, which are told event by event.
 *
 * @param inWords the stage shows words without their key, and so does the sentence
 */
export function useSituation(inWords = false): ToldSituation | null {
  const store = useAppStore();
  const { situations, troubles, pane } = useTexts(EXPLANATION_TEXTS);
  const narrator = useNarrator();
  const trace = useAppState(({ session }) => session.trace);
  const isOwn = useAppState(({ session }) => session.scenario === null || session.undoable);
  const select = useCallback(
    (frame: Frame): ToldSituation | null => {
      if (isNarratedInRounds(trace.kit) || trace.source.origin !== null) return null;
      const tell = (one: Frame): ToldSituation => {
        const situation = troubleOrSituationAt(trace, one, store.isMotionReduced());
        if (situation.type === 'event')
          return { situation, says: pane.sentence(narrator.step(trace, situation.transition)) };
        const { says, more, button } =
          situation.type === 'trouble'
            ? troubleText(troubles, situation)
            : situationText(situations, inWords ? withWord(situation) : situation, isOwn);
        const remedy = 'remedy' in situation ? situation.remedy : undefined;
        return { situation, says, more: one.options.off.length === 0 ? more : undefined, button, remedy };
      };
      const told = tell(frame);
      // When the reader steps through events, each gets its own sentence, unless it changes the situation.
      const event = store.isHeld() ? transitionAt(trace, frame.time) : null;
      if (event?.at !== frame.time || event.action !== null || tell(frameAt(trace, frame.time - 1)).says !== told.says)
        return told;
      return { ...told, says: pane.sentence(narrator.step(trace, event)) };
    },
    [store, trace, narrator, situations, troubles, pane, isOwn, inWords],
  );
  return useFrameSelector(select, isSame);
}

const asText = (told: ToldSituation | null): string =>
  JSON.stringify(told, (key, value) => (key === 'transition' ? value.seq : value));

const isSame = (a: ToldSituation | null, b: ToldSituation | null): boolean => asText(a) === asText(b);

/** Loads the narrator of a run, with the texts of its protocol. */

import { createContext, useContext, useMemo } from 'react';
import { isNarratedInRounds } from '../../engine/trace/explain/protocol-rounds';
import type { Trace } from '../../engine/trace/trace-types';
import { EXPLANATION_TEXTS, type ExplanationTexts, type Language, PROTOCOL_TEXTS, useTexts } from '../../i18n';
import { useAppState } from '../../store';
import { raftRuleNarrator } from '../raft/raft-rule-narrator';
import type { Narrator } from './narrator-types';
import { protocolRoundNarrator } from './protocol-round-narrator';

/** Whether the narration blames a departure from Raft on the reader's code instead of on a disabled rule. */
export const UserFunctionDecidesContext = createContext(false);

/** Suspends until the narrator's texts have loaded, so call it inside a `Suspense` boundary. */
export function useNarrator(): Narrator {
  const inRounds = useAppState(({ session }) => isNarratedInRounds(session.trace.kit));
  const words = useTexts<unknown>(inRounds ? PROTOCOL_TEXTS : EXPLANATION_TEXTS);
  const functionDecides = useContext(UserFunctionDecidesContext);
  return useMemo(() => {
    if (inRounds) return protocolRoundNarrator(words as never);
    const why = words as ExplanationTexts;
    return raftRuleNarrator(
      functionDecides ? { ...why, rules: { ...why.rules, overruled: why.overruledByFunction } } : why,
    );
  }, [inRounds, words, functionDecides]);
}

export async function loadNarrator({ kit }: Pick<Trace, 'kit'>, language: Language): Promise<Narrator> {
  return isNarratedInRounds(kit)
    ? protocolRoundNarrator(await PROTOCOL_TEXTS.load(language))
    : raftRuleNarrator(await EXPLANATION_TEXTS.load(language));
}

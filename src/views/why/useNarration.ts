import { use, useMemo } from 'react';
import { actionsOfType } from '../../engine/trace/actions-of-type';
import type { Trace } from '../../engine/trace/trace-types';
import { BOARD_TEXTS, createLazyCache, EXPLANATION_TEXTS, type Language, useTexts } from '../../i18n';
import { loadNarrator, useNarrator } from '../explain/load-narrator';
import type { NarrationOptions } from './narrate-situation';

const BY_HAND_NARRATOR = createLazyCache(async (language) => {
  const [code, board] = await Promise.all([
    import('../../steps/narration/by-hand'),
    BOARD_TEXTS.load(language as Language),
  ]);
  return { byHandAt: code.byHandAt, byHandSentence: code.byHandSentence, board };
});

const hasMovesByHand = ({ run }: Trace): boolean =>
  actionsOfType(run, 'talk').length + actionsOfType(run, 'submit').length > 0;

/** What `narrateSituation` needs for this trace. Suspends until that has loaded. */
export function useNarration(trace: Trace): Pick<NarrationOptions, 'texts' | 'narrator' | 'byHand'> {
  const { language } = useTexts();
  const texts = useTexts(EXPLANATION_TEXTS);
  const narrator = useNarrator();
  const byHand = hasMovesByHand(trace) ? use(BY_HAND_NARRATOR.wait(language)) : undefined;
  return useMemo(() => ({ texts, narrator, byHand }), [texts, narrator, byHand]);
}

export async function loadNarration(trace: Trace, language: Language): Promise<ReturnType<typeof useNarration>> {
  const [texts, narrator, byHand] = await Promise.all([
    EXPLANATION_TEXTS.load(language),
    loadNarrator(trace, language),
    hasMovesByHand(trace) ? BY_HAND_NARRATOR.load(language) : undefined,
  ]);
  return { texts, narrator, byHand };
}

import { useScenarioClimaxTexts } from '../i18n';
import { isClimaxTaskPending, useAppState } from '../store';

interface MomentWords {
  /** Describes what the picture shows. Null once playback has moved on or the reader has acted. */
  readonly sees: string | null;
  /** Suggests what the reader should try next. */
  readonly tries: string;
}

/** The texts about a scenario's key moment (its climax), or null if there are none or they don't apply now. */
export function useCurrentClimaxTexts(): MomentWords | null {
  const words = useScenarioClimaxTexts(useAppState((state) => state.session.scenario));
  const shown = useAppState(({ playback: { climax, time }, session: { run } }) => {
    // The texts are shown only while the action that they suggest is pending.
    if (climax === null || !isClimaxTaskPending(climax, time)) return 'nothing';
    // A bookmark has its own caption.
    if (run.bookmarks?.some(({ at, caption }) => caption !== '' && (at === climax.at || at === time))) return 'nothing';
    return climax.hasTriedSuggestion || time > climax.at ? 'question' : 'all';
  });
  if (words === null || shown === 'nothing') return null;
  return { sees: shown === 'all' ? words.sees : null, tries: words.tries };
}

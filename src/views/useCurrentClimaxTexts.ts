import { useScenarioClimaxTexts } from '../i18n';
import { isClimaxTaskPending, useAppState } from '../store';

interface MomentWords {
  /** What the picture shows; null once playback has moved on. */
  readonly sees: string | null;
  /** What to do, until that has been answered. */
  readonly tries: string;
  /** The reader has begun to do it. */
  readonly isTried: boolean;
}

/** The texts about a scenario's moment, while they still apply. */
export function useCurrentClimaxTexts(): MomentWords | null {
  const words = useScenarioClimaxTexts(useAppState((state) => state.session.scenario));
  const shown = useAppState(({ playback: { climax, time }, session: { run } }) => {
    // The caption shows only at the moment itself, until the task is done.
    if (climax === null || !isClimaxTaskPending(climax, time)) return 'nothing';
    // A bookmark has its own caption.
    if (run.bookmarks?.some(({ at, caption }) => caption !== '' && (at === climax.at || at === time))) return 'nothing';
    if (climax.hasTriedSuggestion) return 'tried';
    return time > climax.at ? 'question' : 'all';
  });
  if (words === null || shown === 'nothing') return null;
  return { sees: shown === 'all' ? words.sees : null, tries: words.tries, isTried: shown === 'tried' };
}

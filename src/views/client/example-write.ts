/** The example operations that the Write button sends when the reader hasn't typed anything. */
import type { ServerId } from '../../engine/cluster-model';
import { CLIENT_TEXTS, useTexts } from '../../i18n';
import { type AppState, unusedNumber, useAppState, useAppStore } from '../../store';
import { sendByHand, valuesByHand } from '../../store/commands/send-by-hand';
import { parseOperation } from '../../store/texts/operation-text';

/** Shuffled, so that example values look random. */
const DIGITS = [...'8359271460'];

/**
 * Returns a function that picks a value that the reader hasn't written yet. It prefers a word if an earlier value was
 * one.
 */
function useExampleIn(): (state: AppState) => string {
  const { suggestions } = useTexts().pages.hero;
  const { placeholder } = useTexts(CLIENT_TEXTS);
  return (state) => {
    const used = valuesByHand(state);
    const isInWords = used.some((value) => /^\p{L}{2,}$/u.test(value));
    const word = isInWords ? suggestions.find((one) => !used.includes(one)) : undefined;
    return word ?? placeholder.replace(/\d/, DIGITS.find((digit) => !used.includes(digit)) ?? unusedNumber(used, 10));
  };
}

/** The next example, as the reader would type it. */
export const useExample = (): string => useAppState(useExampleIn());

/** Returns a function that writes the next example to the given server, or to the leader by default. */
export function useExampleWrite(): (to?: ServerId) => void {
  const store = useAppStore();
  const exampleIn = useExampleIn();
  return (to) => {
    const operation = parseOperation(exampleIn(store.getState()));
    if (operation !== null) sendByHand(store, operation, to);
  };
}

/** Lists the slides of a static deck, which can't play animations. */
import { stepsInTurn } from '../../steps/turns';
import { keyStepsOf, type SlideStep, slideNumberOf } from '../plan/lecture-plan';
import { readerAddressOf } from '../qr/step-address';

/**
 * Expands each question with playable options into the question, the outcome of each wrong option, and the answer.
 * `among` holds the steps around a slide. `number` is its number in the lecture and the handout, which don't have the
 * outcomes, so those get “24a” and so on.
 */
export function deckStepsOf(steps: readonly SlideStep[], isWhole: boolean) {
  const all = isWhole ? steps : keyStepsOf(steps);
  return all.flatMap((step, index) => {
    const wrong = index + 1 < all.length ? Object.keys(step.question?.turn?.detours ?? {}).map(Number) : [];
    const number = String(slideNumberOf(step, steps));
    const harms = wrong.map((detour, i) => {
      const among = stepsInTurn(all, { index, phase: 'first', tried: [detour], isMissed: true, detour });
      return { step: among[index + 1], among, number: number + String.fromCharCode(97 + i) };
    });
    return [{ step, among: all, number }, ...harms];
  });
}

/** Office limits a link to about this many characters. */
const LONGEST_URL = 2000;

/**
 * The URL of a slide's interactive version. An opening slide links to its part's first step, as does a rule without
 * code.
 */
export function liveUrlOf(step: SlideStep, all: readonly SlideStep[], site: string): string | null {
  if (step.ruleCode) return site + step.ruleCode[0].link.address;
  const shown = step.origin ? step : step.inPart && all.find(({ inPart, origin }) => origin && inPart === step.inPart);
  const address = shown ? readerAddressOf(shown, LONGEST_URL - site.length) : null;
  return address && site + address;
}

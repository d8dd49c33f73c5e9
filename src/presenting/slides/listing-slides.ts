/** The pseudocode at the end of a ready-made lecture's handout and slide decks, for students to use in a lab. */
import type { ListingTexts } from '../../i18n';
import { plainSentence } from '../../steps/step';
import { indentedTextOf, listingBlocks, withoutMarkup } from '../../tools/algorithm/listing-rows';
import { type LecturePlan, type SlideStep, textSlideOf } from '../plan/lecture-plan';

const LINES_PER_SLIDE = 14;
const CONVENTIONS_PER_SLIDE = 3;

/** Whether the lecture ends with the pseudocode, as the ready-made lectures and their copies do. */
export const endsWithListing = ({ steps }: LecturePlan): boolean => steps.some(({ isSummarized }) => isSummarized);

const slideOf = (id: string, heading: string, lines: readonly string[]): SlideStep => ({
  ...textSlideOf(id, heading),
  sentence: plainSentence(withoutMarkup(lines.join('\n'))),
});

export function listingSlidesOf(plan: LecturePlan, texts: ListingTexts): SlideStep[] {
  if (!endsWithListing(plan)) return [];
  const pages: string[][] = [];
  for (const rows of listingBlocks(texts)) {
    const lines = rows.map(indentedTextOf);
    const page = pages.at(-1);
    if (page && page.length + lines.length <= LINES_PER_SLIDE) page.push(...lines);
    else pages.push(lines);
  }
  const notation = [texts.choice, ...texts.conventions];
  return [
    ...pages.map((lines, i): SlideStep => ({ ...slideOf(`listing-${i + 1}`, texts.title, lines), isCode: true })),
    ...Array.from({ length: Math.ceil(notation.length / CONVENTIONS_PER_SLIDE) }, (_, i): SlideStep => {
      const lines = notation.slice(i * CONVENTIONS_PER_SLIDE, (i + 1) * CONVENTIONS_PER_SLIDE);
      return { ...slideOf(`notation-${i + 1}`, texts.notation, lines), isList: true, isCode: true };
    }),
  ];
}

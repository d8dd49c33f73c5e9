/** Where the primary button leads at the end of a part or story. */

import { type CoursePart, findPart, partEndingAt, placeAfter } from '../../content/course';
import { isFailureStory } from '../../content/tours/catalog';
import type { ChapterListTexts, Texts } from '../../i18n';
import type { tourTexts } from '../../i18n/en/site/tour';
import type { Story } from '../../steps/step';
import {
  algorithmToReturnTo,
  parseRoute,
  placeAddress,
  practiceAddress,
  puzzleAddress,
  type Route,
  ruleOfOrigin,
  SELF_TEST_ADDRESS,
  stepAddress,
} from '../../store/route';
import { CHAPTER_SUBJECTS } from '../../store/texts/listed-chapters';
import { titleOfPart } from '../../store/texts/part-title';

export interface WayOn {
  readonly label: string;
  readonly address: string;
}

interface Words extends Pick<Texts, 'language' | 'pages'> {
  readonly texts: typeof tourTexts;
  readonly contents: ChapterListTexts;
}

/** @param place `summary`, a story, or `STORY/STEP` */
function titleAt(place: string, { language, pages, contents }: Words): string | undefined {
  const part = findPart(place) ?? partEndingAt(place);
  if (part !== undefined) return titleOfPart(part, language);
  const [story] = place.split('/');
  return place === 'summary' ? pages.summary : Object.hasOwn(contents, story) ? contents[story].title : undefined;
}

/** Links to the part's puzzle, with an option to skip it. Without one, continues to the next part or to the test. */
export function waysAfterPart(part: CoursePart, words: Words): { readonly end: WayOn; readonly skip?: WayOn } {
  const { texts } = words;
  const from = placeAfter(part);
  if (from === undefined) return { end: { label: texts.test, address: SELF_TEST_ADDRESS } };
  const [title, address] = [titleAt(from, words) ?? '', placeAddress(from)];
  const puzzle = part.exercises.at(0)?.split('/')[1];
  if (puzzle === undefined) return { end: { label: texts.nextPart(title), address } };
  return {
    end: { label: texts.breakIt, address: puzzleAddress({ puzzle, from }) },
    skip: { label: texts.skipTo(title), address },
  };
}

/** Links back to the step or list that the reader came from; undefined if there isn't one. */
export function wayBackTo(from: string | undefined, words: Words): WayOn | undefined {
  const rule = ruleOfOrigin(from);
  if (rule || from === 'failures')
    return { label: words.pages.backToList, address: practiceAddress(rule ? { rule } : { kind: 'story' }) };
  const title = from && titleAt(from, words);
  return title ? { label: words.texts.backTo(title), address: placeAddress(from) } : undefined;
}

/** The pages that send a reader to look up a step, and the label of the link back to each. */
const LOOKUP_ORIGINS: Partial<Record<Route['page'], (words: Words) => string>> = {
  puzzle: ({ pages }) => pages.backToChallenges,
  round: ({ texts, pages }) => texts.backTo(pages.practice),
  quiz: ({ texts }) => texts.backToQuiz,
  summary: ({ texts, pages }) => texts.backTo(pages.summary),
};

export const isLookupOrigin = ({ page }: Route): boolean => page in LOOKUP_ORIGINS;

/** Links back to the page where the reader looked up a step. */
export function wayBackFromLookup(address: string, words: Words): WayOn | undefined {
  const route = parseRoute(address);
  const label = route && LOOKUP_ORIGINS[route.page]?.(words);
  return label ? { label, address } : undefined;
}

/** Links to this chapter's replacement, or else to the next reference chapter, or else back to the reference page. */
export function wayAfterChapter({ id, replacement }: Story, words: Words): WayOn {
  const inOrder: readonly (string | null)[] = [...CHAPTER_SUBJECTS.running, ...CHAPTER_SUBJECTS.protocols];
  const next = replacement ?? (inOrder.includes(id) ? inOrder.at(inOrder.indexOf(id) + 1) : undefined);
  if (!next) return { label: words.texts.backTo(words.pages.reference), address: '#reference' };
  return { label: words.texts.nextPart(titleAt(next, words) ?? ''), address: stepAddress(next) };
}

/** A failure story links back to the run that it was opened from. Other lessons have no link, so they start over. */
export const wayAfterLesson = (id: string | null, { texts }: Words): WayOn | undefined =>
  isFailureStory(id)
    ? {
        label: algorithmToReturnTo.address.includes('algorithm') ? texts.backToAlgorithm : texts.backToSandbox,
        address: algorithmToReturnTo.address,
      }
    : undefined;

/** Where the dark button leads where a part or a story ends. */

import { type BookPart, findPart, partEndingAt, placeAfter } from '../../content/book';
import type { ChapterListTexts, Texts } from '../../i18n';
import type { tourTexts } from '../../i18n/en/site/tour';
import { explainAddress, placeAddress, puzzleAddress, stepAddress } from '../../store/route';
import { titleOfPart } from '../../store/texts/part-title';
import { CHAPTER_SUBJECTS, REPLACED_CHAPTERS } from '../../store/texts/syllabus';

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

/** To the part's exercise, which she may skip, or else on through the book. */
export function waysAfterPart(part: BookPart, words: Words): { readonly end: WayOn; readonly skip?: WayOn } {
  const { texts } = words;
  const from = placeAfter(part);
  const [title, address] = [titleAt(from, words) ?? '', placeAddress(from)];
  const [kind, id] = part.exercises.at(0)?.split('/') ?? [];
  if (kind === undefined) return { end: { label: texts.nextPart(title), address } };
  const end =
    kind === 'puzzle'
      ? { label: texts.breakIt, address: puzzleAddress({ puzzle: id, from }) }
      : { label: texts.explainIt, address: explainAddress(part.key, from) };
  return { end, skip: { label: texts.skipTo(title), address } };
}

/** To the step from which she came; undefined if there is none. */
export function wayBackTo(from: string | undefined, words: Words): WayOn | undefined {
  const title = from && titleAt(from, words);
  return title ? { label: words.texts.backTo(title), address: placeAddress(from) } : undefined;
}

/** To the next chapter of the reference, or to the part that has replaced this one. */
export function wayAfterChapter(id: string, words: Words): WayOn {
  const inOrder: readonly string[] = [...CHAPTER_SUBJECTS.running, ...CHAPTER_SUBJECTS.protocols];
  const next = REPLACED_CHAPTERS[id] ?? (inOrder.includes(id) ? inOrder.at(inOrder.indexOf(id) + 1) : undefined);
  if (next === undefined) return { label: words.texts.backTo(words.pages.reference), address: '#reference' };
  return { label: words.texts.nextPart(titleAt(next, words) ?? ''), address: stepAddress(next) };
}

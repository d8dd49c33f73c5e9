/** All chapters in the order in which they are read. */

import { CHAPTERS, type ChapterCatalogueEntry } from '../../content/chapters/catalogue';
import { STEP_COUNTS } from '../../content/step-counts';
import { isTour, TOURS } from '../../content/tours/catalogue';
import type { ChapterListTexts } from '../../i18n';

/** Retired chapters, each with its replacement. Their links still work, but they are not listed. */
const REPLACED: Readonly<Record<string, string>> = { 'where-raft-stands': 'two-phase-commit' };

export type SyllabusChapter = Pick<ChapterCatalogueEntry, 'id' | 'together'>;

export const CHAPTER_SYLLABUS: readonly SyllabusChapter[] = CHAPTERS.filter(({ id }) => !(id in REPLACED));

/** All that can be presented or embedded. */
export const TOUR_AND_CHAPTERS: readonly SyllabusChapter[] = [...TOURS, ...CHAPTER_SYLLABUS];

/** What everybody needs of Raft: the chapters up to network partitions. */
export const CORE_CHAPTERS: readonly SyllabusChapter[] = CHAPTER_SYLLABUS.slice(
  0,
  CHAPTER_SYLLABUS.findIndex(({ id }) => id === 'partition') + 1,
);

export const endsCore = (id: string): boolean => id === CORE_CHAPTERS[CORE_CHAPTERS.length - 1].id;

/** An estimate: to watch a step, read its caption, and think about it. */
const SECONDS_A_STEP = 25;
/** Steps of tours take less time, since each is a single clause. Those of the first tour are the easiest. */
const secondsAStepOf = (id: string): number => (id === TOURS[0].id ? 9 : isTour(id) ? 14 : SECONDS_A_STEP);

/** The time to decide in a turn, besides reading its two steps. */
const SECONDS_A_TURN = 10;

export function readingMinutesOf({ id }: SyllabusChapter): number {
  const { steps, turns = 0 } = STEP_COUNTS[id];
  return Math.ceil((steps * secondsAStepOf(id) + turns * SECONDS_A_TURN) / 60);
}

function neighbourOf(id: string, by: -1 | 1): string | undefined {
  const all = isTour(id) ? TOURS : CHAPTER_SYLLABUS;
  return all[all.findIndex((one) => one.id === id) + by]?.id;
}

/** The chapter after a chapter, or the tour after a tour, or null. */
export function nextChapterOf(id: string): string | null {
  if (id in REPLACED) return REPLACED[id];
  return neighbourOf(id, 1) ?? null;
}

/** What comes before and after this chapter in a lecture. */
export function adjacentChapters(id: string, contents: ChapterListTexts) {
  const next = nextChapterOf(id);
  return {
    before: neighbourOf(id, -1),
    next: next === null ? undefined : { id: next, title: contents[next].title },
  };
}

/** Its number in the list, from 1; 0 if it is not listed. */
export const chapterNumberOf = (id: string): number => CHAPTER_SYLLABUS.findIndex((chapter) => chapter.id === id) + 1;

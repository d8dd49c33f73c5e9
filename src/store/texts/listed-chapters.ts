/** The chapters that the site lists, and the replacements for the unlisted ones. */

import { CHAPTERS, type ChapterCatalogEntry } from '../../content/chapters/catalog';
import { COURSE, type PartKey } from '../../content/course';
import { isTour, TOURS } from '../../content/tours/catalog';
import type { ChapterListTexts } from '../../i18n';
import { type ChapterLink, chapterAddress, LOOKUP, stepAddress } from '../route';

/**
 * Chapters that only repeat a part of the course or another chapter. Their URLs still work, but they aren't listed
 * anywhere.
 */
export const REPLACED_CHAPTERS: Readonly<Record<string, PartKey | 'two-phase-commit' | undefined>> = {
  'replicated-state': 'tour/server',
  'log-replication': 'tour/ready',
  majorities: 'tour/five',
  'terms-and-roles': 'tour/raft',
  'leader-election': 'tour/raft',
  'split-votes': 'tour/what-if',
  partition: 'tour/five',
  'consistency-check': 'tour-2/append',
  'election-timeouts': 'tour-3/timeouts',
  'where-raft-stands': 'two-phase-commit',
};

/** The reference chapters, grouped by subject. The groups after `deeper` are meant to be read in order. */
export const CHAPTER_SUBJECTS = {
  deeper: COURSE.flatMap(({ deeper }) => deeper?.[0] ?? []).filter((id) => !(id in REPLACED_CHAPTERS)),
  running: [
    'cluster-size',
    'what-clients-do',
    'staying-calm',
    'slow-disks',
    'replacing-servers',
    'lost-quorum',
    'many-groups',
  ],
  protocols: ['two-phase-commit', 'paxos', 'zab', 'viewstamped-replication', 'same-trouble'],
} as const satisfies Record<string, readonly string[]>;

/** The URL hash of a step, or of the replacement for its chapter. */
export function listedAddressOf(link: ChapterLink): string {
  const replacement = REPLACED_CHAPTERS[link.chapter];
  const from = isTour(replacement?.split('/')[0] ?? link.chapter) ? LOOKUP : undefined;
  return replacement === undefined ? chapterAddress({ ...link, from }) : stepAddress(replacement, from);
}

export type ListedChapter = Pick<ChapterCatalogEntry, 'id' | 'together'>;

const isListed = ({ id }: ListedChapter) => REPLACED_CHAPTERS[id] === undefined;

export const LISTED_CHAPTERS: readonly ListedChapter[] = CHAPTERS.filter(isListed);

/** The tours and the listed chapters, which authors choose from when they build a lecture or an embed. */
export const TOUR_AND_CHAPTERS: readonly ListedChapter[] = [...TOURS, ...LISTED_CHAPTERS];

/** What comes before and after this tour or chapter in a lecture. */
export function adjacentChapters(id: string, contents: ChapterListTexts) {
  const all = isTour(id) ? TOURS : CHAPTERS;
  const place = all.findIndex((one) => one.id === id);
  const next = place < 0 ? undefined : all.slice(place + 1).find(isListed)?.id;
  return {
    before: all.slice(0, Math.max(0, place)).findLast(isListed)?.id,
    next: next === undefined ? undefined : { id: next, title: contents[next].title },
  };
}

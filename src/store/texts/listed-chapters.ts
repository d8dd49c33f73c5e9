/** How the site lists its chapters. */

import { CHAPTERS, type ChapterCatalogEntry } from '../../content/chapters/catalog';
import { COURSE } from '../../content/course';
import { isTour, TOURS } from '../../content/tours/catalog';
import type { ChapterListTexts } from '../../i18n';
import { type ChapterLink, chapterAddress, LOOKUP } from '../route';

/** The reference chapters, grouped by subject. The groups after `deeper` are meant to be read in order. */
export const CHAPTER_SUBJECTS = {
  deeper: COURSE.flatMap(({ deeper }) => deeper?.[0] ?? []),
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

/** The URL hash of a step to look up, which doesn't move the reader's place in a tour. */
export const lookupAddress = (link: ChapterLink): string =>
  chapterAddress({ ...link, from: isTour(link.chapter) ? LOOKUP : undefined });

/** The tours and the chapters, which authors choose from when they build a lecture or an embed. */
export const TOUR_AND_CHAPTERS: readonly Pick<ChapterCatalogEntry, 'id' | 'together'>[] = [...TOURS, ...CHAPTERS];

/** What comes before and after this tour or chapter in a lecture. */
export function adjacentChapters(id: string, contents: ChapterListTexts) {
  const ids: readonly string[] = (isTour(id) ? TOURS : CHAPTERS).map((one) => one.id);
  const place = ids.indexOf(id);
  const next = place < 0 ? undefined : ids.at(place + 1);
  return {
    before: place > 0 ? ids[place - 1] : undefined,
    next: next === undefined ? undefined : { id: next, title: contents[next].title },
  };
}

import { numbered } from '../activities/editor/scenario-names';
import { type ReadyLectureId, readyLectureOf } from '../content/tours/catalog';
import { LECTURE_LIMITS, type Lecture } from '../engine/share/lecture-file';
import type { LectureEditorTexts } from '../i18n';
import { backupLabelsAmong, type SavedLecture } from './saved-lectures';

export const latestFirst = (all: readonly SavedLecture[]): readonly SavedLecture[] =>
  all.toSorted((a, b) => (b.changed ?? 0) - (a.changed ?? 0));

/**
 * The latest copy of any edition of a ready-made lecture. Only a copy of the full edition has its optional slides. One
 * from a backup never takes the place of this browser's own, however recently it changed.
 */
export function latestCopyOf(
  id: ReadyLectureId,
  all: readonly SavedLecture[],
  needsOptional = false,
): SavedLecture | undefined {
  const copies = latestFirst(all).filter(({ origin }) => (needsOptional ? origin : readyLectureOf(origin)) === id);
  return copies.find(({ isFromBackup }) => !isFromBackup) ?? copies.at(0);
}

/** Distinct names for the saved lectures, in their order. One from a backup never takes the name of another. */
export function listedNames(
  all: readonly SavedLecture[],
  { fromBackup }: Pick<LectureEditorTexts, 'fromBackup'>,
): readonly string[] {
  const isLabeled = backupLabelsAmong(all);
  const names = all.map((one) => (isLabeled(one) ? fromBackup(one.lecture.name) : one.lecture.name));
  // New lectures come first, so numbering from the end keeps an older one's name as it was.
  return numbered(names.toReversed()).toReversed();
}

/** One lecture's name as the list shows it, or undefined if it isn't saved. */
export const nameOfLecture = (
  id: string | undefined,
  all: readonly SavedLecture[],
  texts: Pick<LectureEditorTexts, 'fromBackup'>,
): string | undefined => listedNames(all, texts)[all.findIndex((one) => one.id === id)];

/** A copy whose name differs from the original's and from every saved lecture's. */
export function namedCopyOf(
  original: Lecture,
  all: readonly SavedLecture[],
  { copyOf }: Pick<LectureEditorTexts, 'copyOf'>,
): Lecture {
  for (let number = 1; ; number++) {
    const name = copyOf(original.name.slice(0, LECTURE_LIMITS.name - copyOf('', number).length), number);
    if (all.every(({ lecture }) => lecture.name !== name)) return { ...original, name };
  }
}

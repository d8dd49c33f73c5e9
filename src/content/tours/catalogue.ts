/** A tour is the file `ID.LANGUAGE.raft` in this folder. Its title in lists is in `stories/contents.ts`. */
export interface Tour {
  readonly id: string;
}

/** In the order in which they are read. */
export const TOURS: readonly Tour[] = [{ id: 'tour' }, { id: 'tour-2' }, { id: 'tour-3' }];

export const isTour = (id: string | null): boolean => TOURS.some((tour) => tour.id === id);

/** Whether the ID names a lesson in this folder. Answers and the article can show steps from these lessons. */
export const isBuiltInLesson = (id: string): boolean => isTour(id) || id === 'bugs' || id === 'article';

/** Lessons that are assembled from the tours, following the outlines in `ready-lectures.ts`. */
export const READY_LECTURES = ['45-minutes', 'second-lecture'] as const;

export type ReadyLectureId = (typeof READY_LECTURES)[number];

/** The short edition gets a suffix, because existing copies and embeds use the plain ID for the full lecture. */
export const shortEditionOf = (id: ReadyLectureId): string => `${id}-short`;

export const LECTURE_EDITIONS = READY_LECTURES.flatMap((id) => [id, shortEditionOf(id)]);

export const readyLectureOf = (edition: string | null): ReadyLectureId | undefined =>
  READY_LECTURES.find((id) => id === edition || shortEditionOf(id) === edition);

export const isReadyLecture = (id: string | null): boolean => readyLectureOf(id) !== undefined;

export const isFailureStory = (id: string | null): boolean => id?.startsWith('failure-') === true;

/** The ID of the story that shows what goes wrong without a rule, such as `failure-vote-twice` for `voteTwice`. */
export const failureStoryId = (rule: string): string =>
  `failure-${rule.replace(/[A-Z]/g, (capital) => `-${capital.toLowerCase()}`)}`;

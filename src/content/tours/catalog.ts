/** A tour is the file `ID.LANGUAGE.raft` in this folder. Its title in lists is in `stories/contents.ts`. */
export interface Tour {
  readonly id: string;
}

export const TOURS: readonly Tour[] = [{ id: 'tour' }, { id: 'tour-2' }, { id: 'tour-3' }];

export const isTour = (id: string | null): boolean => TOURS.some((tour) => tour.id === id);

/**
 * Whether the ID names a tour, or the lesson `bugs` or `article`. Answers and the article can show steps from these
 * lessons.
 */
export const isBuiltInLesson = (id: string): boolean => isTour(id) || id === 'bugs' || id === 'article';

/** Lessons that are assembled from the tours, following the outlines in `ready-lectures.ts`. */
export const READY_LECTURES = ['45-minutes', 'second-lecture'] as const;

export type ReadyLectureId = (typeof READY_LECTURES)[number];

/**
 * Each lecture's editions, from the default to the full one, which has the plain ID. Saved copies refer to an edition's
 * sections, so a default with different slides needs a new ID, and the previous default stays here for its copies.
 */
const EDITIONS = {
  '45-minutes': ['45-minutes-core', '45-minutes-short', '45-minutes'],
  'second-lecture': ['second-lecture-core-2', 'second-lecture-core', 'second-lecture-short', 'second-lecture'],
} as const satisfies Record<ReadyLectureId, readonly string[]>;

export type LectureEdition = (typeof EDITIONS)[ReadyLectureId][number];

export const editionsOf = (id: ReadyLectureId): readonly LectureEdition[] => EDITIONS[id];

export const defaultEditionOf = (id: ReadyLectureId): LectureEdition => EDITIONS[id][0];

/** A core edition has one sentence on each slide, and a script for the instructor to say. */
export const isCoreEdition = (edition: LectureEdition): boolean => edition.includes('-core');

export const LECTURE_EDITIONS = READY_LECTURES.flatMap(editionsOf);

export const readyLectureOf = (edition: string | null): ReadyLectureId | undefined =>
  READY_LECTURES.find((id) => editionsOf(id).some((one) => one === edition));

export const isReadyLecture = (id: string | null): id is LectureEdition => readyLectureOf(id) !== undefined;

export const isFailureStory = (id: string | null): boolean => id?.startsWith('failure-') === true;

/** The exercise key of a failure story, such as `story/voteTwice` for `failure-vote-twice`. */
export const failureKeyOf = (id: string): string =>
  id.replace('failure-', 'story/').replace(/-(.)/g, (_, first: string) => first.toUpperCase());

/** The ID of the story that shows what goes wrong without a rule, such as `failure-vote-twice` for `voteTwice`. */
export const failureStoryId = (rule: string): string =>
  `failure-${rule.replace(/[A-Z]/g, (capital) => `-${capital.toLowerCase()}`)}`;

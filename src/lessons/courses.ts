/** Courses to copy: chapters, challenges, tasks for the sandbox and quizzes in order. */
export interface CourseItem {
  readonly kind: 'chapter' | 'challenge' | 'task' | 'quiz';
  /** For a quiz: its questions, in the format of `serializeWorksheet`. */
  readonly id: string;
  /** Minutes of a lecture, or the day of a self-study. */
  readonly when: number;
}

const chapter = (id: string, when: number): CourseItem => ({ kind: 'chapter', id, when });
const challenge = (id: string, when: number): CourseItem => ({ kind: 'challenge', id, when });
const task = (id: string, when: number): CourseItem => ({ kind: 'task', id, when });
const quiz = (id: string, when: number): CourseItem => ({ kind: 'quiz', id, when });

export const COURSES = {
  lecture: [
    chapter('replicated-state', 10),
    chapter('leader-election', 15),
    challenge('first-candidate', 5),
    chapter('log-replication', 15),
    chapter('election-restriction', 10),
    task('two-leaders', 10),
    chapter('earlier-terms', 10),
    quiz('near-tie.1,short-log.1,whose-answer.1,healing.1,figure-8.1', 15),
  ],
  weeks: [
    chapter('replicated-state', 1),
    chapter('majorities', 1),
    challenge('four-or-five', 1),
    chapter('terms-and-roles', 2),
    chapter('leader-election', 2),
    challenge('first-candidate', 2),
    chapter('split-votes', 3),
    challenge('near-tie', 3),
    chapter('log-replication', 4),
    challenge('whose-answer', 4),
    chapter('consistency-check', 5),
    chapter('repairing-logs', 5),
    challenge('possible-followers', 5),
    quiz('first-candidate.5,near-tie.5,forgotten-vote.5,whose-answer.5,legal-logs.5', 5),
    chapter('election-restriction', 6),
    challenge('short-log', 6),
    chapter('earlier-terms', 7),
    challenge('figure-8', 7),
    task('overwritten', 7),
    chapter('partition', 8),
    task('two-leaders', 8),
    chapter('leader-crashes', 8),
    chapter('reads', 9),
    challenge('stale-read', 9),
    chapter('snapshots', 9),
    chapter('members', 10),
    challenge('joint-majority', 10),
    quiz('short-log.5,figure-8.5,healing.5,stale-read.5,snapshot-gap.5,joint-majority.5', 10),
  ],
} as const satisfies Readonly<Record<string, readonly CourseItem[]>>;

/** The URL fragment of an item. A task links to the list of challenges: its own link needs an encoded run. */
export function courseItemAddress({ kind, id }: CourseItem): string {
  if (kind === 'task') return '#challenges';
  if (kind === 'quiz') return `#quiz=${id}`;
  return kind === 'chapter' ? `#story=${id}` : `#challenge=${id}&v=1`;
}

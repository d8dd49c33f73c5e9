/** One item of a sample syllabus for instructors to copy, such as a tour part, a challenge, or a quiz. */
export interface SyllabusItem {
  readonly kind: 'part' | 'challenge' | 'puzzle' | 'quiz';
  /** For a part, its tour and first step. For a quiz, its questions, in the format of `serializeWorksheet`. */
  readonly id: string;
  /** In a lecture, the item's length in minutes (by default, the tour part's length). Otherwise, its scheduled day. */
  readonly when?: number;
}

const parts = (tour: string, ids: string, when?: number): SyllabusItem[] =>
  ids.split(' ').map((id) => ({ kind: 'part', id: `${tour}/${id}`, when }));
const challenge = (id: string, when: number): SyllabusItem => ({ kind: 'challenge', id, when });
const puzzle = (id: string, when: number): SyllabusItem => ({ kind: 'puzzle', id, when });
const quiz = (id: string, when: number): SyllabusItem => ({ kind: 'quiz', id, when });

export const SYLLABI = {
  lecture: [
    ...parts('tour', 'server raft ready what-if lacks five kept'),
    ...parts('tour-2', 'entries append repair longest on-majority completeness disk'),
    quiz('short-log.1,figure-8.1', 3),
  ],
  weeks: [
    ...parts('tour', 'server raft', 1),
    puzzle('two-votes', 1),
    ...parts('tour', 'ready what-if lacks', 2),
    challenge('first-candidate', 2),
    challenge('near-tie', 2),
    ...parts('tour', 'five kept', 3),
    challenge('four-or-five', 3),
    ...parts('tour-2', 'entries append', 4),
    challenge('whose-answer', 4),
    ...parts('tour-2', 'repair longest', 5),
    challenge('short-log', 5),
    ...parts('tour-2', 'on-majority', 6),
    challenge('figure-8', 6),
    puzzle('figure-8', 6),
    quiz('first-candidate.5,near-tie.5,whose-answer.5,legal-logs.5,short-log.5', 6),
    ...parts('tour-2', 'completeness disk', 7),
    challenge('forgotten-vote', 7),
    ...parts('tour-3', 'no-answer read', 8),
    challenge('stale-read', 8),
    ...parts('tour-3', 'timeouts grows', 9),
    ...parts('tour-3', 'swap', 10),
    challenge('joint-majority', 10),
    quiz('forgotten-vote.5,figure-8.5,healing.5,safe-read.5,snapshot-gap.5,joint-majority.5', 10),
  ],
} as const satisfies Readonly<Record<string, readonly SyllabusItem[]>>;

export function syllabusItemAddress({ kind, id }: SyllabusItem): string {
  if (kind === 'puzzle') return `#puzzle=${id}`;
  if (kind === 'quiz') return `#quiz=${id}`;
  return kind === 'challenge' ? `#challenge=${id}&v=1` : `#story=${id.replace('/', '&cue=')}`;
}
